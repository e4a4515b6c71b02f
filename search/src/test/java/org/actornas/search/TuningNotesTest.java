package org.actornas.search;

import static org.assertj.core.api.Assertions.assertThat;

import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.ResolvedConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TuningNotesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.0 | p --lr {lr} {} m-{epoch}.pt | []
          1   | p                           | min = 0.0, max = 1.0
          1.0 | p --lr={lr_}                | Did you mean {lr}?
          1.0 | p --lr {rate}               | The names are lr
          1.0 | p {epoch}-{lr}              | a field that is no decision
          1.0},{name=w,min=1,max=9 | p {lr} | does not pass w
          1.0 | p {--lr}                    | A flag needs
          1.0 | python3 -c print({lr})      | stays unchanged in code
          """)
  void a_likely_mistake_gets_a_note(String max, String command, String expected) throws Exception {
    ResolvedConfig config =
        new ConfigSources()
            .assignment("evaluation.kind=command")
            .assignment("evaluation.command=" + command)
            .assignment("search-space.decisions=[{name=lr,min=0,max=" + max + "}]")
            .resolve();
    assertThat(SettingNotes.ofEvaluation(config).toString()).contains(expected);
  }
}
