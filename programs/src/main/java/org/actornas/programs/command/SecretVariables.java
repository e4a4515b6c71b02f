package org.actornas.programs.command;

import java.io.File;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.runs.snapshots.Credentials;

/**
 * Keeps the secrets of the environment out of a run. A stored command has {@code ${env:HF_TOKEN}}
 * in the place of that variable's value, and each program gets the value of its own machine.
 */
public final class SecretVariables {
  /** The variables that hold secrets of nas itself. No program gets them. */
  public static final List<String> OURS = List.of("NAS_TOKEN", "NAS_API_KEY", "NAS_TLS_KEY");

  private static final Pattern NAME =
      Pattern.compile(
          "(?i)\\w*(TOKEN|SECRET|PASSWORD|PASSWD|PASSPHRASE|APIKEY|CREDENTIALS?)(_\\w+)?"
              + "|\\w+_(KEY(_ID)?|PASS|PWD|PAT|AUTH|CREDS)");

  /** A shorter value could be a part of any command by chance. */
  private static final int SHORTEST = 6;

  private static final Pattern REFERENCE = Pattern.compile("\\$\\{env:(\\w+)}");

  private SecretVariables() {}

  /** Returns a text with a reference in the place of each secret of the environment. */
  public static String hidden(String text, Map<String, String> environment) {
    List<Map.Entry<String, String>> longestFirst =
        environment.entrySet().stream()
            .filter(variable -> text.contains(variable.getValue()))
            .filter(variable -> isSecret(variable.getKey(), variable.getValue()))
            .sorted(
                Comparator.comparingInt((Map.Entry<String, String> one) -> -one.getValue().length())
                    .thenComparing(Map.Entry::getKey))
            .toList();
    String hidden = text;
    for (Map.Entry<String, String> variable : longestFirst) {
      hidden = hidden.replace(variable.getValue(), "${env:" + variable.getKey() + "}");
    }
    return hidden;
  }

  private static boolean isSecret(String name, String value) {
    boolean isSetting = value.length() < SHORTEST || new File(value).exists();
    return name.matches("\\w+")
        && !isSetting
        && (NAME.matcher(name).matches() || Credentials.KNOWN_FORM.matcher(value).find());
  }

  /**
   * Returns a command with the values of its variables.
   *
   * @throws ProgramMissingException if the environment lacks one
   */
  public static List<String> filled(List<String> command, Map<String, String> environment) {
    return command.stream()
        .map(
            word ->
                REFERENCE
                    .matcher(word)
                    .replaceAll(
                        found -> Matcher.quoteReplacement(value(found.group(1), environment))))
        .toList();
  }

  private static String value(String name, Map<String, String> environment) {
    if (OURS.contains(name)) {
      throw new ProgramMissingException(
          "the command has the value of %s, which no program gets. Remove it from the command"
              .formatted(name));
    }
    String value = environment.get(name);
    if (value == null) {
      throw new ProgramMissingException(
          "the command needs the variable %s, which is not set. A run stores only its name, so set it for each nas that runs trials"
              .formatted(name));
    }
    return value;
  }
}
