package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ResumedConfigTest {
  @TempDir private Path run;

  private ResumedConfig resume(String assignment) throws Exception {
    return ResumedConfig.read(
        run, CommandLine.populateCommand(new ConfigOptions(), "--set", assignment));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          search-space.decisions | [{name=a,choices=[1,2]}] | [{name=a,choices=[1.0,2.0]}]
          evaluation.command     | [echo, 3.1]              | [echo, 3.10]
          """)
  void the_digits_that_a_program_gets_cannot_change(String key, String same, String other)
      throws Exception {
    Files.writeString(
        run.resolve("config.conf"),
        """
        nas.search-space.decisions = [{ name = a, choices = [1, 2] }]
        nas.evaluation { kind = command, command = [echo, 3.1] }
        """);

    assertThat(resume(key + "=" + same).isChanged()).isFalse();
    assertThatThrownBy(() -> resume(key + "=" + other))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("nas." + key + " cannot change");
  }
}
