package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.SearchSpace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class WrittenValueTest {
  private static final List<String> CHOICES =
      List.of(
          "1",
          "1.0",
          "\"1\"",
          "1e-3",
          "3.10",
          "-0.0",
          "1E+5",
          "0.00001",
          "0.12345678901234567890123",
          "9007199254740993",
          "123456789012345678901234567890",
          "\"123456789012345678901234567890\"",
          "true",
          "\"true\"",
          "null",
          "\"null\"",
          "\"\"",
          "\"a \\\"b\\\" ${c} ü\"",
          "[]",
          "[64,1.50,[null]]",
          "{}",
          "{\"a.b\":1.0,\"c\":{\"d\":null}}");

  @TempDir Path folder;

  private static List<String> choices(SearchSpace space) {
    return IntStream.range(0, space.choices(0)).mapToObj(value -> space.json(0, value)).toList();
  }

  private void requireEverywhere(ResolvedConfig config, List<String> choices, List<String> command)
      throws Exception {
    for (SearchConfig settings : Configs.everywhere(folder, config)) {
      assertThat(choices(settings.space())).isEqualTo(choices);
      assertThat(settings.evaluation().program().command()).isEqualTo(command);
      assertThat(settings.searchOf("")).isEqualTo(config.settings().searchOf(""));
    }
  }

  @Test
  void choices_and_arguments_stay_as_written_in_every_form_of_a_search() throws Exception {
    String decisions = "{ name = x, choices = " + CHOICES + " }";
    String command = "[p, 3.10, 007, 1e-3, 1.0, 123456789012345678901234567890, null, true, \"\"]";
    List<String> words =
        List.of(
            "p",
            "3.10",
            "007",
            "1e-3",
            "1.0",
            "123456789012345678901234567890",
            "null",
            "true",
            "");

    ResolvedConfig ofFile = Configs.file(folder, Configs.text(decisions, command)).resolve();
    ResolvedConfig ofOptions =
        new ConfigSources()
            .assignment("search-space.decisions=[" + decisions + "]")
            .assignment("evaluation.kind=command")
            .assignment("evaluation.command=" + command)
            .resolve();

    requireEverywhere(ofFile, CHOICES, words);
    requireEverywhere(ofOptions, CHOICES, words);
    assertThat(ofFile.notes()).isEmpty();
    assertThat(ofFile.json()).contains(String.join(",", CHOICES));
  }

  @Test
  void a_stored_run_gives_its_program_the_numbers_of_its_own_file() throws Exception {
    String stored = Configs.text("{\"choices\":[1,1.0E-5,0.001],\"name\":\"x\"}", "[p]");
    String submitted = Configs.text("{ name = x, choices = [1.0, 0.00001, 1e-3] }", "[p]");
    Path file = Files.writeString(folder.resolve("config.conf"), stored);

    String completed =
        new ConfigSources().text(submitted, "submitted").continuing(file).searchAsWritten();

    for (ConfigSources run :
        List.of(new ConfigSources().run(file), new ConfigSources().text(completed, "submitted"))) {
      assertThat(choices(run.resolve().settings().space())).containsExactly("1", "1.0E-5", "0.001");
    }
  }

  static Stream<Arguments> commands() {
    return Stream.of(
        Arguments.of("sh p.sh", List.of("sh", "p.sh")),
        Arguments.of("sh,p.sh", List.of("sh", "p.sh")),
        Arguments.of("sh, -c, echo $A > b", List.of("sh", "-c", "echo $A > b")),
        Arguments.of("sh\u00A0p.sh \\\n\t--sizes 64,32", List.of("sh", "p.sh", "--sizes", "64,32")),
        Arguments.of("sh -c 'echo \"$A\" | cat'", List.of("sh", "-c", "echo \"$A\" | cat")),
        Arguments.of("p --a=\"b \\\"c\\\"\" '' d\\ e", List.of("p", "--a=b \"c\"", "", "d e")),
        Arguments.of("\"my tools/p\" 3.10", List.of("my tools/p", "3.10")));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void a_command_in_one_text_has_the_same_words_everywhere(String text, List<String> words)
      throws Exception {
    ResolvedConfig ofFile = Configs.withCommand(folder, "\"\"\"" + text + "\"\"\"");
    ResolvedConfig ofOption =
        Configs.file(folder, Configs.text("{ name = x, choices = [1] }", "[other]"))
            .assignment("evaluation.command=" + text)
            .resolve();

    requireEverywhere(ofFile, List.of("1"), words);
    requireEverywhere(ofOption, List.of("1"), words);
  }

  @Test
  void a_program_with_a_blank_in_its_path_may_precede_commas() throws Exception {
    Path program = Files.createFile(folder.resolve("my program"));

    requireEverywhere(
        Configs.withCommand(folder, "\"" + program + ",a b\""),
        List.of("1"),
        List.of(program.toString(), "a b"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cd a && sh p.sh", "sh p.sh > log", "A=1 sh p.sh", "p $HOME", "p ~/a"})
  void a_command_that_needs_a_shell_is_rejected_with_the_form_that_works(String text) {
    assertThatThrownBy(() -> Configs.withCommand(folder, "\"" + text + "\""))
        .hasMessageContainingAll("nas.evaluation.command", "needs a shell", "[sh, -c, ");
  }

  @Test
  void an_open_quote_and_a_list_among_the_arguments_are_rejected() {
    assertThatThrownBy(() -> Configs.withCommand(folder, "\"sh -c 'a\""))
        .hasMessageContaining("the quote ' is never closed");
    assertThatThrownBy(() -> Configs.withCommand(folder, "[p, [64, 32]]"))
        .hasMessageContaining("the argument [64,32] is no text");
  }

  @Test
  void versions_that_are_the_same_number_are_quoted_as_written() {
    assertThatThrownBy(() -> Configs.withDecisions(folder, "{ name = x, choices = [3.1, 3.10] }"))
        .hasMessageContainingAll("[3.1,3.10]", "in double quotes: \"3.1\", \"3.10\"");
  }
}
