package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Requirements;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.search.text.Printable;

/** Warns of settings that are valid, but mean something else than their author expects. */
final class Typos {
  private static final Pattern OTHER_QUOTES = Pattern.compile("(?s)'.*'|([\\w-]+=)?[‘’‚“”„«»].*");

  /** The values of Python that are texts in HOCON. */
  private static final Pattern PYTHON = Pattern.compile("True|False|None|-?\\.\\d.*|\\(.*");

  private static final int MOST_WARNINGS = 10;

  private Typos() {}

  /** Passes the place and a warning for each value that has become a text by mistake. */
  static void unintendedTexts(Config values, BiConsumer<String, String> warnings) {
    if (!(values.root().get("nas") instanceof ConfigObject nas)) {
      return;
    }
    warn(
        nas,
        leaf -> OTHER_QUOTES.matcher(WrittenValue.text(leaf)).matches(),
        "has single or curly quotes, which count as letters. Write straight double quotes",
        warnings);
    warn(
        nas.withOnlyKey("search-space"),
        leaf -> WrittenValue.isUnquoted(leaf) && PYTHON.matcher(WrittenValue.text(leaf)).matches(),
        "reaches the program as a text. Write it as in JSON, such as false, null, 0.5 or [1, 2]",
        warnings);
  }

  private static void warn(
      ConfigValue root,
      Predicate<ConfigValue> isWrong,
      String advice,
      BiConsumer<String, String> warnings) {
    for (ConfigValue leaf : leaves(root).filter(isWrong).limit(MOST_WARNINGS).toList()) {
      String sentence = "%.60s %s".formatted(WrittenValue.text(leaf), advice);
      warnings.accept(ConfigProblem.place(leaf.origin()), Printable.of(sentence));
    }
  }

  private static Stream<ConfigValue> leaves(ConfigValue value) {
    return switch (value) {
      case ConfigList list -> list.stream().flatMap(Typos::leaves);
      case ConfigObject group -> group.values().stream().flatMap(Typos::leaves);
      default -> Stream.of(value);
    };
  }

  /** Returns a warning for each decision whose conditions contradict each other. */
  static List<Diagnostic> neverActive(SearchSpace space, String place) {
    return space.decisions().stream()
        .filter(each -> each.conditions().size() > 1)
        .filter(each -> !Requirements.of(space.decisions(), each.conditions()).canBeMet())
        .map(
            each ->
                Diagnostic.warning(
                        "decision-inactive",
                        "the decision '%s' is never active, because its conditions can't all hold. For alternatives, write when = [{ a = 1 }, { b = 2 }]"
                            .formatted(Printable.of(each.name())))
                    .about(place))
        .toList();
  }
}
