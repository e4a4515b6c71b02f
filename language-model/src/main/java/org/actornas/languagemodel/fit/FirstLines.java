package org.actornas.languagemodel.fit;

import java.util.List;
import java.util.stream.Stream;
import org.actornas.protocol.log.Diagnostic;

/**
 * What a new search tells the user before it begins.
 *
 * @param facts the lines that say what was chosen
 */
public record FirstLines(List<String> facts, List<Diagnostic> diagnostics) {
  public static final FirstLines NONE = new FirstLines(List.of(), List.of());

  /** Returns a copy that begins with further facts. */
  public FirstLines after(List<String> first) {
    return new FirstLines(Stream.concat(first.stream(), facts.stream()).toList(), diagnostics);
  }

  /** Returns a copy that ends with further diagnostics. */
  public FirstLines plus(List<Diagnostic> more) {
    return new FirstLines(facts, Stream.concat(diagnostics.stream(), more.stream()).toList());
  }

  public List<String> lines() {
    return lines(false);
  }

  /** Renders the facts and then the diagnostics, or else only the warnings. */
  public List<String> lines(boolean onlyWarnings) {
    return Stream.concat(
            facts.stream().filter(any -> !onlyWarnings),
            Diagnostic.lines(diagnostics, onlyWarnings).stream())
        .toList();
  }
}
