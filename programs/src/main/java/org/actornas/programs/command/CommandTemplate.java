package org.actornas.programs.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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

  /** Matches a field of Python's format strings, such as {@code {epoch:02d}}. */
  private static final Pattern FIELD =
      Pattern.compile(
          "(?<![$\\\\{])\\{(\\w[\\w/-]*+(?:\\.\\w++)*+(?:![rsa])?(?::[^{}\\s\"']*+)?)}");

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
    return inBraces(word -> !word.isCode())
        .filter(name -> !names.contains(name) && !name.equals(DirectoryPlaceholder.NAME))
        .toList();
  }

  /** The names in braces that occur only in code or format strings, where they stay. */
  public List<String> onlyInCode() {
    List<String> replaced = inBraces(this::isFilled).toList();
    return inBraces(word -> true)
        .filter(name -> names.contains(name) && !replaced.contains(name))
        .toList();
  }

  /** The decisions that the command passes, but whose braces stay in a format string. */
  public List<String> alsoInFormats() {
    return inBraces(word -> !word.isCode() && !isFilled(word)).filter(passed()::contains).toList();
  }

  /** Whether the command has a name as in {@code ${lr}}, outside of code. */
  public boolean isVariable(String name) {
    return allWords().anyMatch(word -> !word.isCode() && word.text().contains("${" + name + "}"));
  }

  /** The words in which the value of a decision is filled in. */
  List<ChangedValues.Use> uses(String name) {
    String placeholder = "{" + name + "}";
    return allWords()
        .filter(this::isFilled)
        .filter(
            word ->
                BRACES
                    .matcher(word.text())
                    .results()
                    .anyMatch(found -> name.equals(found.group(2))))
        .map(
            word ->
                new ChangedValues.Use(
                    word.text().equals(placeholder),
                    ALONE.matcher(word.text().replaceAll("[\"']", "")).matches(),
                    options.contains(name)))
        .distinct()
        .toList();
  }

  /** The decisions whose values the command passes. */
  public List<String> passed() {
    return inBraces(this::isFilled)
        .filter(names::contains)
        .map(name -> flags.getOrDefault(name, name))
        .distinct()
        .toList();
  }

  /** An argument, or a word of a shell text. */
  record Word(String text, boolean isCode) {}

  static List<Word> words(ShellText shell, List<ShellText.Span> spans) {
    List<String> texts = spans.stream().map(shell::unquoted).toList();
    List<ArgumentRole> inner = ArgumentRole.allOf(texts);
    return IntStream.range(0, texts.size())
        .mapToObj(
            i -> new Word(shell.written(spans.get(i)), i > 0 && inner.get(i) != ArgumentRole.DATA))
        .toList();
  }

  private Stream<ShellText> shellTexts() {
    return IntStream.range(0, command.size())
        .filter(i -> roles.get(i) == ArgumentRole.SHELL)
        .mapToObj(i -> new ShellText(command.get(i)));
  }

  private Stream<Word> allWords() {
    return Stream.concat(
        IntStream.range(0, command.size())
            .filter(i -> roles.get(i) != ArgumentRole.SHELL)
            .mapToObj(i -> new Word(command.get(i), roles.get(i) != ArgumentRole.DATA)),
        shellTexts()
            .flatMap(
                shell -> shell.commands().stream().flatMap(spans -> words(shell, spans).stream())));
  }

  private Stream<String> inBraces(Predicate<Word> counts) {
    return allWords()
        .filter(counts)
        .flatMap(word -> BRACES.matcher(word.text()).results())
        .flatMap(found -> Stream.ofNullable(found.group(2)))
        .distinct();
  }

  /** A word with a field that is no decision is a format string, which the program fills in. */
  private boolean isFilled(Word word) {
    return !word.isCode()
        && FIELD.matcher(word.text()).results().allMatch(field -> names.contains(field.group(1)));
  }

  /** Returns a warning for each option that may or may not belong to a missing value. */
  public List<String> doubts(String architectureJson) {
    List<String> doubts = new ArrayList<>();
    if (!names.isEmpty()) {
      Map<String, ArgumentValue> values = values(architectureJson);
      Stream.concat(
              Stream.of(command),
              shellTexts()
                  .flatMap(
                      shell ->
                          shell.commands().stream()
                              .map(spans -> spans.stream().map(shell::unquoted).toList())))
          .forEach(
              words -> {
                var _ = omitted(words, values, doubts::add);
              });
    }
    return doubts;
  }

  /**
   * Returns the command for an architecture.
   *
   * @param variables the environment of the program, to which a shell text may add
   */
  public List<String> filled(String architectureJson, Map<String, String> variables) {
    if (names.isEmpty()) {
      return command;
    }
    Map<String, ArgumentValue> values = values(architectureJson);
    boolean[] omitted = omitted(command, values, doubt -> {});
    List<String> filled = new ArrayList<>();
    for (int i = 0; i < command.size(); i++) {
      String word = command.get(i);
      if (roles.get(i) != ArgumentRole.DATA) {
        filled.add(roles.get(i) == ArgumentRole.SHELL ? shell(word, values, variables) : word);
      } else if (!isFilled(new Word(word, false))) {
        filled.add(word);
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
  private boolean[] omitted(
      List<String> words, Map<String, ArgumentValue> values, Consumer<String> doubts) {
    boolean[] omitted = new boolean[words.size()];
    if (!words.isEmpty() && List.of("[", "[[", "test").contains(words.get(0))) {
      return omitted; // a test such as [ -n "{momentum}" ] needs all of its words
    }
    boolean isFollowed = false;
    for (int i = words.size() - 1; i > 0; i--) {
      Matcher alone = ALONE.matcher(words.get(i));
      if (alone.matches()
          && names.contains(alone.group("name"))
          && !values.containsKey(alone.group("name"))) {
        boolean isComplete = alone.group("key") != null || options.contains(alone.group("name"));
        omitted[i - 1] = !isComplete && OPTION.matcher(words.get(i - 1)).matches();
        if (omitted[i - 1] && !letters(words.get(i - 1)).equals(letters(alone.group("name")))) {
          // in --betas {b1} {b2}, the option also belongs to the next value
          omitted[i - 1] = !isFollowed || omitted[i + 1] || words.get(i + 1).contains("=");
          doubts.accept(
              "%1$s has no value, so %2$s %3$s. If it is the only value of this option, write %2$s=%1$s. If the option takes no value, move it to the end"
                  .formatted(
                      words.get(i),
                      words.get(i - 1),
                      omitted[i - 1] ? "is left out too" : "is followed by an empty argument"));
        }
        omitted[i] = isComplete || omitted[i - 1] || !isFollowed;
      }
      if (!omitted[i]) {
        isFollowed = !isOption(words.get(i));
      }
    }
    return omitted;
  }

  private boolean isOption(String word) {
    return word.startsWith("--")
        || OPTION.matcher(word).lookingAt()
        || options.contains(word.replaceAll("[{}]", ""));
  }

  /** Returns what the spellings of a name have in common. */
  public static String letters(String name) {
    return name.replaceAll("[-_. ]", "").toLowerCase(Locale.ROOT);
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
      List<Word> written = words(shell, spans);
      boolean[] omitted = omitted(words, values, doubt -> {});
      for (int i = 0; i < spans.size(); i++) {
        int start = spans.get(i).start();
        result.append(text, copied, start);
        copied = spans.get(i).end();
        String word = text.substring(start, copied);
        BiFunction<Integer, String, String> insertion =
            (at, value) -> shell.insertion(start + at, value, variables);
        if (!isFilled(written.get(i))) {
          result.append(word);
        } else if (!omitted[i]) {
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
