package org.actornas.worker.program;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.SearchSpace.Decision;

/**
 * A command in whose arguments {@code {lr}} stands for the value of the decision {@code lr}, and
 * {@code {--amp}} for that flag if the decision {@code amp} is true. {@code {{lr}}} gives {@code
 * {lr}}. All other braces stay.
 */
public final class CommandTemplate {
  private static final Pattern BRACES =
      Pattern.compile("(?<![$\\\\])(?:\\{\\{(?<escaped>[^{}]++)}}|\\{(?<name>[^{}]++)})");

  /** Also matches, and thereby skips, the f-strings of Python code in a shell text. */
  private static final Pattern BRACES_IN_SHELL =
      Pattern.compile("(?<=[\\s(,=+\\[])f([\"']|\\\\\").*?\\1|" + BRACES.pattern());

  private static final Pattern OPTION = Pattern.compile("--?[A-Za-z][\\w.-]*");
  private static final Pattern OPTION_AS_CHOICE = Pattern.compile("(\\[\\s*\")?--?[A-Za-z]");
  private static final Pattern ALONE = Pattern.compile("(?<key>[\\w.+/@-]+=)?\\{(?<name>[^{}]+)}");

  private final List<String> command;
  private final List<ArgumentRole> roles;
  private final Set<String> names = new HashSet<>();

  /** The decision of each flag, such as {@code use_bn} for {@code --use-bn}. */
  private final Map<String, String> flags = new HashMap<>();

  /** The placeholders whose values are options themselves, and belong to no earlier option. */
  private final Set<String> options = new HashSet<>();

  /**
   * @param decisions empty for a command without placeholders
   */
  public CommandTemplate(List<String> command, List<Decision> decisions) {
    this.command = List.copyOf(command);
    this.roles = ArgumentRole.allOf(command);
    for (Decision decision : decisions) {
      String name = decision.name();
      names.add(name);
      if (decision.choices().stream()
          .allMatch(choice -> choice.toString().matches("(?i)true|false"))) {
        flags.put("--" + name, name);
        flags.putIfAbsent("--" + name.replace('_', '-'), name);
      } else if (decision.choices().stream()
          .anyMatch(choice -> OPTION_AS_CHOICE.matcher(choice.toString()).lookingAt())) {
        options.add(name);
      }
    }
    names.addAll(flags.keySet());
    options.addAll(flags.keySet());
  }

  /** The texts in braces that stay although they are outside of code. */
  public List<String> unknown() {
    return inBraces(false).filter(name -> !names.contains(name)).toList();
  }

  /** The names in braces that occur only in code, where they stay. */
  public List<String> onlyInCode() {
    return inBraces(true)
        .filter(name -> names.contains(name) && inBraces(false).noneMatch(name::equals))
        .toList();
  }

  private Stream<String> inBraces(boolean inCode) {
    Set<String> all = new LinkedHashSet<>();
    for (int i = 0; i < command.size(); i++) {
      Matcher found =
          (roles.get(i) == ArgumentRole.SHELL ? BRACES_IN_SHELL : BRACES).matcher(command.get(i));
      while ((roles.get(i) == ArgumentRole.CODE) == inCode && found.find()) {
        Optional.ofNullable(found.group("name")).ifPresent(all::add);
      }
    }
    return all.stream();
  }

  /**
   * Returns the command for an architecture.
   *
   * @param variables the environment of the program, to which a shell text may add
   */
  List<String> filled(String architectureJson, Map<String, String> variables) {
    if (names.isEmpty()) {
      return command;
    }
    Map<String, ArgumentValue> values = values(architectureJson);
    boolean[] omitted = omitted(command, values);
    List<String> filled = new ArrayList<>();
    for (int i = 0; i < command.size(); i++) {
      String word = command.get(i);
      if (roles.get(i) != ArgumentRole.DATA) {
        filled.add(roles.get(i) == ArgumentRole.SHELL ? shell(word, values, variables) : word);
      } else if (!omitted[i]) {
        filled.addAll(
            whole(word, values)
                .orElseGet(() -> List.of(replaced(BRACES, word, values, (at, text) -> text))));
      }
    }
    return filled;
  }

  private Map<String, ArgumentValue> values(String architectureJson) {
    Map<String, ArgumentValue> values = ArgumentValue.allOf(architectureJson);
    values
        .entrySet()
        .removeIf(one -> options.contains(one.getKey()) && one.getValue().text().isEmpty());
    flags.forEach(
        (flag, name) -> {
          if (Boolean.parseBoolean(value(name, values).text())) {
            values.put(flag, ArgumentValue.of(flag));
          }
        });
    return values;
  }

  private static ArgumentValue value(String name, Map<String, ArgumentValue> values) {
    return values.getOrDefault(name, ArgumentValue.of(""));
  }

  /**
   * Finds the arguments without a value, and their options. A positional argument stays as an empty
   * one if another follows, which would otherwise take its place.
   */
  private boolean[] omitted(List<String> words, Map<String, ArgumentValue> values) {
    boolean[] omitted = new boolean[words.size()];
    boolean isFollowed = false;
    for (int i = words.size() - 1; i > 0; i--) {
      Matcher alone = ALONE.matcher(words.get(i));
      if (alone.matches()
          && names.contains(alone.group("name"))
          && !values.containsKey(alone.group("name"))) {
        boolean isComplete = alone.group("key") != null || options.contains(alone.group("name"));
        omitted[i - 1] = !isComplete && OPTION.matcher(words.get(i - 1)).matches();
        omitted[i] = isComplete || omitted[i - 1] || !isFollowed;
      }
      if (!omitted[i]) {
        isFollowed = !words.get(i).startsWith("--");
      }
    }
    return omitted;
  }

  /** Returns the arguments for a word that is just one placeholder. */
  private Optional<List<String>> whole(String word, Map<String, ArgumentValue> values) {
    Matcher alone = ALONE.matcher(word);
    return alone.matches() && alone.group("key") == null && names.contains(alone.group("name"))
        ? Optional.of(value(alone.group("name"), values).words())
        : Optional.empty();
  }

  private String replaced(
      Pattern braces,
      String word,
      Map<String, ArgumentValue> values,
      BiFunction<Integer, String, String> insertion) {
    StringBuilder result = new StringBuilder();
    Matcher found = braces.matcher(word);
    while (found.find()) {
      if (names.contains(found.group("escaped"))) {
        found.appendReplacement(result, "{${escaped}}");
      } else if (names.contains(found.group("name"))) {
        found.appendReplacement(result, "");
        result.append(insertion.apply(found.start(), value(found.group("name"), values).text()));
      }
    }
    return found.appendTail(result).toString();
  }

  private String shell(
      String text, Map<String, ArgumentValue> values, Map<String, String> variables) {
    ShellText shell = new ShellText(text);
    StringBuilder result = new StringBuilder();
    int copied = 0;
    for (List<ShellText.Span> spans : shell.commands()) {
      List<String> words = spans.stream().map(shell::unquoted).toList();
      // a test such as [ -n "{momentum}" ] needs all of its words
      boolean isTest = !words.isEmpty() && List.of("[", "[[", "test").contains(words.get(0));
      boolean[] omitted = isTest ? new boolean[words.size()] : omitted(words, values);
      for (int i = 0; i < spans.size(); i++) {
        int start = spans.get(i).start();
        result.append(text, copied, start);
        copied = spans.get(i).end();
        String word = text.substring(start, copied);
        BiFunction<Integer, String, String> insertion =
            (at, value) -> shell.insertion(start + at, value, variables);
        if (!omitted[i]) {
          result.append(
              whole(word, values)
                  .map(
                      all ->
                          all.stream()
                              .map(one -> insertion.apply(0, one))
                              .collect(Collectors.joining(" ")))
                  .orElseGet(() -> replaced(BRACES_IN_SHELL, word, values, insertion)));
        }
      }
    }
    return result.append(text, copied, text.length()).toString();
  }
}
