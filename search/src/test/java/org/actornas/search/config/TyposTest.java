package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.actornas.protocol.log.Diagnostic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TyposTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '`',
      textBlock =
          """
          [False, 1] => "False" => as in JSON
          [None, 1] => "None" => as in JSON
          [{ bias = True }] => {"bias":"True"} => as in JSON
          [.5, 1] => ".5" => as in JSON
          [-.5, 1] => "-.5" => as in JSON
          [(64, 32), (8,)] => "(64" => as in JSON
          ['adam', 1] => "'adam'" => single or curly quotes
          ['a b', 1] => "'a b'" => single or curly quotes
          [“adam”, 1] => "“adam”" => single or curly quotes
          """)
  void a_mistyped_choice_keeps_its_meaning_and_gets_a_warning(
      String choices, String first, String advice) throws Exception {
    ResolvedConfig config =
        Configs.withDecisions(folder, "{ name = x, choices = " + choices + " }");

    assertThat(config.settings().space().json(0, 0)).isEqualTo(first);
    assertThat(config.notes())
        .map(Diagnostic::line)
        .first()
        .asString()
        .startsWith("warning: " + folder.resolve("s.conf") + ":4: ")
        .contains(advice);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[\"False\", \"None\", \".5\", \"007\", \"a b\", \"1,2\", \"(1)\", \"it’s\"]",
        "[none, 3x3, 64-32, 1cycle, conv_3, -1, 0, 0.5, 1e-3, ../data, größe]",
        "[\n1 # True, [1 2\n2 // None\n]",
        "[[64], [64, 32], { a = 1, b { c = [1] } }]",
        "[\"only\"]"
      })
  void deliberate_texts_and_comments_get_no_warning(String choices) throws Exception {
    assertThat(Configs.withDecisions(folder, "{ name = x, choices = " + choices + " }").notes())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '`',
      textBlock =
          """
          ['python3', 'train.py'] => 'python3' has single or curly quotes
          "p --name=“a”" => --name=“a” has single or curly quotes
          "p “a b”" => “a has single or curly quotes
          """)
  void a_mistyped_command_gets_a_warning(String command, String advice) throws Exception {
    assertThat(Configs.withCommand(folder, command).notes()).first().asString().contains(advice);
  }

  @Test
  void an_option_gets_the_warnings_of_a_file() throws Exception {
    ResolvedConfig config =
        Configs.file(folder, Configs.text("", "[p]"))
            .assignment("search-space.decisions=[{ name = x, choices = [None, 1] }]")
            .resolve();

    assertThat(config.notes())
        .map(Diagnostic::line)
        .singleElement()
        .asString()
        .contains("--set search-space.decisions", "None reaches the program as a text");
  }

  @Test
  void an_error_comes_with_the_warnings_that_may_explain_it() {

    assertThatThrownBy(() -> Configs.file(folder, "nas.run.strategy = “random”").resolve())
        .hasMessageContaining("s.conf:1: “random” has single or curly quotes");
  }

  private ResolvedConfig withCommandLine(String line) throws Exception {
    return Configs.file(folder, Configs.text("{ name = x, choices = [1] }", "[p]"))
        .assignment("evaluation.command=" + line.replace("\\n", "\n"))
        .resolve();
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      quoteCharacter = '`',
      textBlock =
          """
          p --data "$HOME/d" => [p, --data, $HOME/d] => in double quotes
          p data/*.csv => [p, data/*.csv] => matches no files
          p a\\nq b => [p, a, q, b] => a line break
          p # fast => [p, #, fast] => begins no comment
          p t.py, --lr, 0.1 => [p, t.py,, --lr,, 0.1] => a comma stays
          """)
  void shell_syntax_in_a_command_is_passed_on_with_a_warning(
      String line, String words, String advice) throws Exception {
    ResolvedConfig config = withCommandLine(line);

    assertThat(config.settings().evaluation().program().command()).hasToString(words);
    assertThat(config.notes()).singleElement().asString().contains(advice);
  }

  @Test
  void quoted_shell_syntax_and_a_continued_line_get_no_warning() throws Exception {
    assertThat(withCommandLine("p '$A *' \"\\$B *, #\" \\* a#b 1,2 \\\n  c").notes()).isEmpty();
  }
}
