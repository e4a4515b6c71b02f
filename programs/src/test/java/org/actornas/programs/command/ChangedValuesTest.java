package org.actornas.programs.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.JsonLiteral;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangedValuesTest {
  @TempDir private Path start;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          p;clip={x}        | null;1       | the choice null of {x} is not passed
          sh;-c;p --x "{x}" | null         | is not passed
          p;run-{x}         | null         | becomes an empty text
          p;--x={x}         | true;false   | write {--x}
          p;{x}             | -1e-3;-1e-4  | arrives as -0.001
          p;{x}             | [1,2];[3]    | one argument for each element
          p;{x}             | []           | gives no argument
          p;x={x}           | ["a"]        | as JSON
          p;{x}             | {"a":1}      | as JSON
          p;--flags={x}     | "-O2";""     | left out with its whole argument
          p;{x}             | "adam"       | absolute path
          p;--x={x}         | "adam";[1,2] |
          p;{x}             | 1e-3;3.10;"" |
          p;{x}             | "null";"False" |
          p;{x}             | "--fast";""  |
          p;{--x}           | true;false   |
          p;{{x}}           | null         |
          """)
  void only_a_choice_that_changes_gets_a_warning(
      String words, String choices, @Nullable String expected) throws IOException {
    Files.createFile(start.resolve("adam"));
    List<String> command = List.of(words.split(";"));
    Decision decision =
        new Decision(
            "x",
            Stream.of(choices.split(";"))
                .<Object>map(
                    json -> json.startsWith("\"") ? json.replace("\"", "") : new JsonLiteral(json))
                .toList());
    ProgramSettings program =
        new ProgramSettings(command, Duration.ZERO, 1, 1).startedIn(start, command);

    List<String> warnings =
        new ChangedValues(program, new CommandTemplate(command, List.of(decision)))
            .warnings(decision);

    if (expected == null) {
      assertThat(warnings).isEmpty();
    } else {
      assertThat(warnings).singleElement().asString().contains(expected);
    }
  }
}
