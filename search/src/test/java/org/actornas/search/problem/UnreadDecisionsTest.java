package org.actornas.search.problem;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.actornas.search.config.ConfigSources;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnreadDecisionsTest {
  @TempDir private Path start;

  private void check(String command, String script) throws Exception {
    Files.writeString(start.resolve("p.py"), script);
    Files.writeString(start.resolve("helper.py"), "import actornas");
    Path config =
        Files.writeString(
            start.resolve("s.conf"),
            """
            nas.evaluation { kind = command, command = "%s" }
            nas.search-space.decisions = [
              { name = seed, choices = [1] }
              { name = regular, choices = [yes, no] }
              { name = rate, min = 0.0, max = 1.0, when = { regular = yes } }
              { name = bn, choices = [true, false] }
            ]
            """
                .formatted(command));
    UnreadDecisions.reject(new ConfigSources().file(config).resolve().settings(), start);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          python3 p.py                  | pass                            | [rate, bn]
          python3 p.py {rate} {b_n}     | pass                            | [bn]
          sh -c 'echo {bn} ${rate}'     | pass                            | [rate]
          python3 p.py {rate} --bn {bn} | add_argument('--bn', type=bool) | type=bool
          """)
  void a_decision_without_an_effect_is_rejected(String command, String script, String named) {
    assertThatThrownBy(() -> check(command, script)).hasMessageContaining(named);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          python3 p.py {rate} {--bn}     | pass
          python3 p.py {rate}            | open("architecture.json")
          python3 p.py                   | import helper
          python3 p.py architecture.json | pass
          python3 -m installed           | pass
          java -jar train.jar            | pass
          """)
  void a_program_that_may_read_each_decision_is_accepted(String command, String script) {
    assertThatCode(() -> check(command, script)).doesNotThrowAnyException();
  }
}
