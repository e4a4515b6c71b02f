package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextArgumentTest {
  @TempDir private static Path folder;

  @BeforeAll
  static void write() throws IOException {
    Random random = new Random(1);
    Files.writeString(
        Files.createDirectory(folder.resolve("books")).resolve("a.txt"),
        random
            .ints(30_000, 0, 2000)
            .mapToObj(word -> Integer.toString(word, 36) + (word % 9 == 0 ? ".\n" : " "))
            .collect(Collectors.joining()));
    Files.createDirectory(folder.resolve("run"));
    Files.writeString(folder.resolve("run/config.conf"), "");
    Files.writeString(folder.resolve("run/history.jsonl"), "");
  }

  private static String[] words(String line) {
    return Stream.of(line.split(" "))
        .map(word -> word.replace("~", folder.toString()))
        .toArray(String[]::new);
  }

  private static Ended nas(String line) {
    return SmallSearch.plain(words(line));
  }

  @ParameterizedTest
  @CsvSource({
    "~/books/a.txt, --text ~/books/a.txt --recipe one-stage",
    "~/books --parameters 50k, --text ~/books --parameters 50k --recipe one-stage",
    "~/books --recipe parts, --text ~/books --recipe parts",
    "--set run.recipe=fixed ~/books, --text ~/books --recipe fixed"
  })
  void the_short_form_has_the_configuration_of_the_long_one(String brief, String whole) {
    Ended ended = nas("validate " + brief);

    assertThat(ended.code()).as(ended.err()).isZero();
    assertThat(ended).isEqualTo(nas("validate " + whole));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          run a.txt --text b.txt      | USAGE  | a.txt and --text b.txt each
          submit a.txt --data b.txt   | USAGE  | a.txt and --data b.txt each
          run a.txt --resume first    | USAGE  | a.txt and --resume first each
          run a.txt b.txt             | USAGE  | found a.txt and b.txt. For several files
          validate a.txt b.txt c.txt  | USAGE  | found a.txt and 2 more
          run a.txt --tim 5m          | USAGE  | Did you mean --time?
          run a.txt tune.conf         | USAGE  | Did you mean --config tune.conf?
          submit tune.conf            | USAGE  | --config tune.conf? To train on it, use --text tune.conf
          run ~/run                   | USAGE  | is a run, not a text
          run missing.txt             | CORPUS | missing.txt' does not exist
          """)
  void an_error_names_what_the_user_has_typed(String line, ExitCode code, String message) {
    Ended ended = nas(line);

    assertThat(ended.err()).contains(message);
    assertThat(ended.code()).isEqualTo(code.code());
  }

  @Test
  void a_few_short_lines_follow_the_keys() {
    var terminal = new ByteArrayOutputStream();
    var both = new PrintStream(terminal, true, StandardCharsets.UTF_8);
    assertThat(
            Nas.execute(
                request -> {
                  throw new AssertionError();
                },
                both,
                both,
                words("validate ~/books/a.txt")))
        .isZero();

    assertThat(
            terminal
                .toString(StandardCharsets.UTF_8)
                .lines()
                .dropWhile(line -> !line.startsWith("recipe one-stage: ")))
        .hasSizeLessThan(7)
        .allMatch(line -> line.length() <= 100)
        .endsWith("The configuration is correct.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"validate", "run"})
  void a_quiet_command_prints_the_warnings_about_its_model(String command) {
    // the name is taken, so the command ends before the search
    assertThat(
            nas(command + " ~/books --quiet --time 2s --parameters 9M --out ~ --run-id run").err())
        .startsWith("warning: the search may take several times")
        .doesNotContain("note: ", "model: ");
  }
}
