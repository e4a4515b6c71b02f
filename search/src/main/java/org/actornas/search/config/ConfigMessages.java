package org.actornas.search.config;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.actornas.protocol.log.Diagnostic;

/** Collects the mistakes and the notes about the sources of one configuration. */
final class ConfigMessages {
  private final HoconReader reader = new HoconReader();
  private final List<ConfigProblem> problems = new ArrayList<>();
  private final Set<Diagnostic> notes = new LinkedHashSet<>();

  /** The reader of the user's own sources, which adds its warnings. */
  HoconReader reader() {
    return reader;
  }

  /** The mistakes so far. Callers add to this list. */
  List<ConfigProblem> problems() {
    return problems;
  }

  void note(Diagnostic note) {
    notes.add(note);
  }

  /** The notes, and then the warnings of the reader. */
  List<Diagnostic> notes() {
    return Stream.concat(notes.stream(), reader.warnings().stream()).distinct().toList();
  }

  InvalidConfigException failure() {
    return new InvalidConfigException(problems, reader.warnings());
  }

  void requireNoMistake() throws InvalidConfigException {
    if (!problems.isEmpty()) {
      throw failure();
    }
  }

  /** Reports each of some keys that is wrong where it stands. */
  void reject(
      Set<Map.Entry<String, ConfigValue>> entries, Predicate<String> isWrong, String mistake) {
    entries.stream()
        .filter(entry -> isWrong.test(entry.getKey()))
        .sorted(Map.Entry.comparingByKey())
        .forEach(
            entry ->
                problems.add(
                    new ConfigProblem(
                        entry.getKey(),
                        "",
                        ConfigProblem.place(entry.getValue().origin()),
                        mistake)));
  }

  void report(String place, String mistake) {
    problems.add(new ConfigProblem("", "", place, mistake));
  }

  void report(String source, ConfigException e) {
    String message =
        String.valueOf(e.getMessage())
            // corrects Typesafe Config's misleading message for a missing brace
            .replace("expecting a close parentheses ')' here, not", "expected '}' here, not");
    if (e.origin() == null) {
      report(source, message);
    } else {
      report(ConfigProblem.place(e.origin()), message.replace(e.origin().description() + ": ", ""));
    }
  }
}
