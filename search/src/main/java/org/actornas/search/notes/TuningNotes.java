package org.actornas.search.notes;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.actornas.programs.command.ChangedValues;
import org.actornas.programs.command.CommandTemplate;
import org.actornas.programs.command.DirectoryPlaceholder;
import org.actornas.protocol.architecture.NumberRange;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchProgram;
import org.actornas.search.text.Printable;

/** Finds ranges and placeholders that probably do not mean what their author expects. */
final class TuningNotes {
  private static final String COMMAND = "evaluation.command";

  private TuningNotes() {}

  static List<Diagnostic> of(SearchConfig config) {
    List<Diagnostic> notes = new ArrayList<>();
    for (SearchSpace.Decision decision : config.writtenSpace().decisions()) {
      decision
          .range()
          .map(NumberRange::bounds)
          .filter(
              bounds ->
                  bounds.integer()
                      && bounds.min().abs().max(bounds.max().abs()).compareTo(BigDecimal.ONE) == 0)
          .map(
              bounds ->
                  "'%s' takes only the integers from %2$s to %3$s. For real numbers, write min = %2$s.0, max = %3$s.0. For these integers, write choices"
                      .formatted(Printable.of(decision.name()), bounds.min(), bounds.max()))
          .ifPresent(reason -> notes.add(SettingNotes.warning("search-space.decisions", reason)));
    }
    if (DirectoryPlaceholder.staysIn(config.command())) {
      notes.add(
          SettingNotes.warning(
              COMMAND,
              DirectoryPlaceholder.TEXT
                  + " stays unchanged in code, after a $, and in a shell text that has a here-document. Pass it as a further argument, or read the variable NAS_TRIAL_DIRECTORY"));
    }
    List<SearchSpace.Decision> decisions = SearchProgram.placeholders(config);
    if (decisions.isEmpty()) {
      return notes;
    }
    List<String> command = config.evaluation().program().command();
    CommandTemplate template = new CommandTemplate(command, decisions);
    for (String text : template.unknown()) {
      advice(text, config.space().names(), command)
          .map(
              advice ->
                  Printable.of("{%s} reaches the program unchanged. %s".formatted(text, advice)))
          .ifPresent(reason -> notes.add(SettingNotes.warning(COMMAND, reason)));
    }
    for (String name : template.onlyInCode()) {
      notes.add(
          SettingNotes.warning(
              COMMAND,
              "{%s} stays unchanged in code, in an argument with a field that is no decision, and in a shell text that reads its choices itself or has a here-document. Pass it as a further argument. If the braces belong to the code, evaluation.placeholders = false avoids this warning"
                  .formatted(Printable.of(name))));
    }
    for (String name : template.alsoInFormats()) {
      notes.add(
          SettingNotes.warning(
              COMMAND,
              "{%s} stays unchanged in an argument with a field that is no decision. Unless the program fills in both, remove that field"
                  .formatted(Printable.of(name))));
    }
    ChangedValues changed = new ChangedValues(config.evaluation().program(), template);
    decisions.stream()
        .flatMap(decision -> changed.warnings(decision).stream())
        .distinct()
        .forEach(reason -> notes.add(SettingNotes.warning(COMMAND, Printable.of(reason))));
    List<String> passed = template.passed();
    List<String> others =
        decisions.stream()
            .map(SearchSpace.Decision::name)
            .filter(name -> !passed.contains(name))
            .distinct()
            .toList();
    others.stream()
        .filter(template::isVariable)
        .map(
            name ->
                "${%1$s} is a variable, which nas does not set. For the value of the decision, write {%1$s}"
                    .formatted(Printable.of(name)))
        .forEach(reason -> notes.add(SettingNotes.warning(COMMAND, reason)));
    if (!passed.isEmpty() && !others.isEmpty()) {
      notes.add(
          SettingNotes.warning(
              COMMAND,
              "nas fills in %.200s, but the command does not pass %.200s, which the program must read from architecture.json. If the program fills in the braces itself, set evaluation.placeholders = false"
                  .formatted(
                      Printable.of(String.join(", ", passed)),
                      Printable.of(String.join(", ", others)))));
    }
    return notes;
  }

  private static Optional<String> advice(String text, List<String> names, List<String> command) {
    if (text.matches("--[\\w.-]{2,}")) {
      return Optional.of("A flag needs a decision of its name with choices = [true, false]");
    }
    Optional<String> meant =
        names.stream()
            .filter(
                name ->
                    CommandTemplate.letters(name)
                        .equals(CommandTemplate.letters(text.replaceFirst(":[\\d.]*[defg]$", ""))))
            .findFirst();
    if (meant.isPresent()) {
      return meant.map(name -> "Did you mean {" + name + "}?");
    }
    if (text.startsWith("nas.")
        || CommandTemplate.letters(text).matches("(nas)?trialdir(ectory)?")) {
      return Optional.of("Did you mean " + DirectoryPlaceholder.TEXT + "?");
    }
    Pattern asValue = Pattern.compile("(^|[=\\s])" + Pattern.quote("{" + text + "}") + "($|\\s)");
    return text.matches("\\p{L}[\\w.-]*")
            && !text.contains("..")
            && command.stream().anyMatch(asValue.asPredicate())
        ? Optional.of(
            "No decision has this name. The names are %.200s".formatted(String.join(", ", names)))
        : Optional.empty();
  }
}
