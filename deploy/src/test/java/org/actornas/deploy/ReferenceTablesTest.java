package org.actornas.deploy;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.cluster.metrics.MetricCatalogue;
import org.actornas.deploy.command.Nas;
import org.actornas.protocol.log.LogEvent;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/**
 * Generates the reference tables of the documentation from the code, and compares them with the
 * pages. With {@code -Ddocs.write=true}, it first writes them to the pages.
 */
class ReferenceTablesTest {
  private static final Path DOCS = Path.of("..", "docs");
  private static final String END = "<!-- end of generated table -->";
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{env:\\w+:-(.*)}");

  @Test
  void the_table_of_commands_is_current() throws IOException {
    check(
        "cli.md",
        "commands",
        List.of("command", "effect"),
        commands().stream()
            .map(
                command ->
                    List.of(
                        code(command.names().stream().map(name -> "nas " + name).toList()),
                        Manual.shortened(text(command.usageMessage().description()), ""))));
  }

  @Test
  void the_table_of_options_is_current() throws IOException {
    Map<List<String>, List<String>> commandsByOption = new LinkedHashMap<>();
    for (CommandSpec command : commands()) {
      for (ArgSpec argument : command.args()) {
        if (!argument.hidden() && !isHelp(argument)) {
          commandsByOption
              .computeIfAbsent(
                  List.of(usage(argument), text(argument.description())), key -> new ArrayList<>())
              .add(command.name());
        }
      }
    }
    check(
        "cli.md",
        "options",
        List.of("option or argument", "commands", "meaning"),
        commandsByOption.entrySet().stream()
            .map(
                option ->
                    List.of(
                        option.getKey().get(0),
                        String.join(", ", option.getValue()),
                        option.getKey().get(1))));
  }

  @Test
  void the_table_of_events_is_current() throws IOException {
    check(
        "logs.md",
        "events",
        List.of("event", "level", "keys", "meaning"),
        Stream.of(LogEvent.values())
            .map(
                event ->
                    List.of(
                        code(List.of(event.label())),
                        event.level().name().toLowerCase(Locale.ROOT),
                        code(event.keys()),
                        Manual.shortened(event.meaning(), ".*`.*"))));
  }

  @Test
  void the_table_of_metrics_is_current(@TempDir Path folder) throws IOException {
    check(
        "logs.md",
        "metrics",
        List.of("metric", "type", "labels", "meaning"),
        MetricCatalogue.collect(folder).stream()
            .map(
                metric ->
                    List.of(
                        code(List.of(metric.name())),
                        metric.type(),
                        code(metric.labels()),
                        metric.help())));
  }

  @Test
  void the_tables_of_configuration_keys_are_current() throws IOException {
    check(
        "configuration.md",
        "keys",
        KeyTables.read().stream()
            .map(
                section ->
                    "\n### %s\n\n%s\n\n%s"
                        .formatted(
                            section.title(),
                            section.description(),
                            table(List.of("key", "default", "meaning"), section.rows().stream())))
            .collect(joining("", "", "\n")));
  }

  private static List<CommandSpec> commands() {
    CommandLine nas = Nas.commandLine();
    nas.setDefaultValueProvider(ReferenceTablesTest::defaultWithoutEnvironment);
    return nas.getSubcommands().values().stream()
        .distinct() // an alias has an entry of its own
        .map(CommandLine::getCommandSpec)
        .filter(command -> !command.helpCommand())
        .toList();
  }

  /** Keeps variables such as NAS_CORE out of the table. Null selects the option's usual default. */
  private static @Nullable String defaultWithoutEnvironment(ArgSpec argument) {
    if (argument.isOption() && argument.userObject() instanceof Field field) {
      Matcher variable = VARIABLE.matcher(field.getAnnotation(Option.class).defaultValue());
      return variable.matches() ? variable.group(1) : null;
    }
    return null;
  }

  private static boolean isHelp(ArgSpec argument) {
    return argument instanceof OptionSpec option && (option.usageHelp() || option.versionHelp());
  }

  private static String usage(ArgSpec argument) {
    if (argument instanceof OptionSpec option) {
      String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
      String more = option.splitRegex().isEmpty() ? "" : ",...";
      return code(Stream.of(option.names()).map(name -> name + value + more).toList());
    }
    String label = argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
    return code(List.of(argument.arity().min() == 0 ? "[" + label + "]" : label));
  }

  private static String code(Collection<String> words) {
    return words.stream().map(word -> "`" + word + "`").collect(joining(", "));
  }

  /** Converts the lines of a help text to Markdown. */
  private static String text(String[] lines) {
    return String.join(" ", lines).replace("<", "\\<").replace("|", "\\|").replaceAll("\\s+", " ");
  }

  private static String row(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }

  private static String table(List<String> header, Stream<List<String>> rows) {
    return row(header)
        + "|---".repeat(header.size())
        + "|\n"
        + rows.map(ReferenceTablesTest::row).collect(joining());
  }

  private static void check(
      String page, String name, List<String> header, Stream<List<String>> rows) throws IOException {
    check(page, name, table(header, rows));
  }

  /** Synchronized, because two tables can share a page. */
  private static synchronized void check(String page, String name, String table)
      throws IOException {
    Path file = DOCS.resolve(page);
    String begin = "<!-- generated table: " + name + " -->\n";
    String text = Files.readString(file);
    assertThat(text).as(page).containsSubsequence(begin, END);
    int from = text.indexOf(begin) + begin.length();
    String expected = text.substring(0, from) + table + text.substring(text.indexOf(END, from));
    if (Boolean.getBoolean("docs.write")) {
      Files.writeString(file, expected);
    }
    assertThat(file)
        .as("the table of %s; to update it, run this test with -Ddocs.write=true", name)
        .usingCharset(StandardCharsets.UTF_8)
        .hasContent(expected);
  }
}
