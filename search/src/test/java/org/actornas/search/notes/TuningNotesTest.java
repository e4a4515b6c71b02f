package org.actornas.search.notes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
          1.0 | p {lr} {epoch}-{lr}         | remove that field
          1.0 | sh -c 'p ${lr}'             | is a variable
          1.0 | p {nas.trial-directory}     | []
          1.0 | p {nas.trial_dir}/model     | Did you mean {nas.trial-directory}?
          1.0 | perl -e {nas.trial-directory} | read the variable NAS_TRIAL_DIRECTORY
          1.0},{name=m,choices=[null,1] | p {lr} clip={m} | null of {m} is not passed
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

  @ParameterizedTest
  @CsvSource({
    "keep-alive=true, actornas.directory()",
    "repeats=0, expected all",
    "keep-files=0, or all"
  })
  void a_setting_that_would_lose_the_winners_files_is_rejected(String setting, String expected) {
    assertThatThrownBy(
            () ->
                new ConfigSources()
                    .assignment("evaluation.kind=command")
                    .assignment("evaluation.command=p {nas.trial-directory}")
                    .assignment("evaluation.keep-files=1")
                    .assignment("evaluation." + setting)
                    .resolve())
        .hasMessageContaining(expected);
  }
}
