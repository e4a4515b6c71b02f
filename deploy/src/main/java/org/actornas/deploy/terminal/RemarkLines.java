package org.actornas.deploy.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.protocol.work.Remarks;
import org.actornas.runs.RunSnapshot;
import org.actornas.search.text.Printable;
import org.actornas.search.text.Style;

/** Shows where the best trial's numbers were read, and the texts that it has recorded. */
public final class RemarkLines {
  private RemarkLines() {}

  /**
   * Returns a section for each, after an empty line. Nothing is wrapped, so that users can copy it.
   */
  public static List<String> of(RunSnapshot run, Style style) {
    List<String> lines = new ArrayList<>();
    run.best()
        .ifPresent(
            best -> {
              Remarks remarks = run.remarksOf(best);
              lines.addAll(
                  section(
                      style.bold("Read from the output of trial " + best.step()),
                      remarks.quotes()));
              lines.addAll(section(style.bold("Texts of trial " + best.step()), remarks.texts()));
            });
    return lines;
  }

  private static List<String> section(String title, List<Remarks.NamedText> texts) {
    return texts.isEmpty()
        ? List.of()
        : Stream.concat(
                Stream.of("", title),
                texts.stream()
                    .map(
                        one ->
                            "%-21s %s"
                                .formatted(Printable.of(one.name()), Printable.of(one.text()))))
            .toList();
  }
}
