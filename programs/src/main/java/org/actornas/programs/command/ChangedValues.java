package org.actornas.programs.command;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.actornas.protocol.architecture.SearchSpace.Decision;

/** Finds the choices that a command drops, or passes in another form than the declared one. */
public final class ChangedValues {
  private static final JsonMapper JSON = new JsonMapper();

  /** Matches what other languages spell differently from JSON. */
  private static final Pattern JSON_SPELLING = Pattern.compile("\"|true|false|null");

  private final ProgramSettings program;
  private final CommandTemplate template;

  /**
   * A word of the command that has a placeholder.
   *
   * @param isWhole whether the word is just the placeholder
   * @param canVanish whether the word is left out if there is no value
   * @param isOption whether the choices are options themselves
   */
  record Use(boolean isWhole, boolean canVanish, boolean isOption) {}

  private record Change(String effect, String remedy) {}

  public ChangedValues(ProgramSettings program, CommandTemplate template) {
    this.program = program;
    this.template = template;
  }

  /** Returns a warning for each remedy, about the first choice that needs it. */
  public List<String> warnings(Decision decision) {
    if (decision.range().isPresent()) {
      return List.of();
    }
    Map<String, String> byRemedy = new LinkedHashMap<>();
    for (Use use : template.uses(decision.name())) {
      for (Object choice : decision.choices()) {
        String json = JSON.getNodeFactory().pojoNode(choice).toString();
        change(decision.name(), json, use)
            .ifPresent(
                change ->
                    byRemedy.putIfAbsent(
                        change.remedy(),
                        "the choice %.100s of {%s} %s. %s"
                            .formatted(json, decision.name(), change.effect(), change.remedy())));
      }
    }
    return List.copyOf(byRemedy.values());
  }

  private Optional<Change> change(String name, String json, Use use) {
    ArgumentValue value = ArgumentValue.allOf("{\"v\":" + json + "}").get("v");
    if (value == null) {
      return changeIf(
          true,
          use.canVanish()
              ? "is not passed, so the program uses its default or gets an empty argument"
              : "becomes an empty text",
          "To pass a word, write the one that the program expects in double quotes, such as \"null\" or \"None\"");
    }
    if (use.isOption() && use.isWhole() && (json.startsWith("[") || value.text().isEmpty())) {
      return Optional.empty(); // this is how a choice says "these options" or "no option"
    }
    return switch (json.charAt(0)) {
      case 't', 'f' ->
          changeIf(
              true,
              "arrives as the text %s. Python spells it differently, and argparse's type=bool takes even false for true"
                  .formatted(json),
              "For a flag, write {--%s}. Otherwise, write the words that the program expects in double quotes, such as \"False\" or \"false\""
                  .formatted(name));
      case '"' -> ofText(name, value.text(), use);
      case '[' -> use.isWhole() ? ofList(name, value) : ofJson(json);
      case '{' -> ofJson(json);
      default ->
          changeIf(
              !value.text().equals(json),
              "arrives as %.100s, because argparse would take it for an option"
                  .formatted(value.text()),
              "Write it without an exponent, or in double quotes to keep its spelling");
    };
  }

  private Optional<Change> ofText(String name, String text, Use use) {
    if (text.isEmpty()) {
      return changeIf(
          use.isOption() && use.canVanish(),
          "is left out with its whole argument, because other choices look like options",
          "To pass it, make the whole argument the choice, such as \"--key=\"");
    }
    ProgramSettings.Folders folders = program.folders();
    return changeIf(
        use.isWhole()
            && folders.working() == ProgramSettings.WorkingDirectory.TRIAL
            && program.command().contains("{" + name + "}")
            && !new CommandPaths(List.of("program", text), folders.start(), false)
                .shared()
                .isEmpty(),
        "arrives as an absolute path, because the start folder has a file of this name",
        "To keep the text, write --key={%s}, or set evaluation.working-directory = start"
            .formatted(name));
  }

  private static Optional<Change> ofList(String name, ArgumentValue list) {
    return Optional.of(
        list.words().isEmpty()
            ? new Change(
                "gives no argument, so the next one takes its place",
                "To pass the brackets, write \"[]\" in double quotes")
            : new Change(
                "arrives without brackets, as one argument for each element",
                "If the program expects one argument with JSON, write --key={%s}".formatted(name)));
  }

  private static Optional<Change> ofJson(String json) {
    return changeIf(
        JSON_SPELLING.matcher(json).find(),
        "arrives in this form, as JSON",
        "If the program expects another spelling, write the choice as a text");
  }

  private static Optional<Change> changeIf(boolean applies, String effect, String remedy) {
    return applies ? Optional.of(new Change(effect, remedy)) : Optional.empty();
  }
}
