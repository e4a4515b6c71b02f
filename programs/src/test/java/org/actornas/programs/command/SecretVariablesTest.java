package org.actornas.programs.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SecretVariablesTest {
  private static final Map<String, String> ENVIRONMENT =
      Map.of(
          "HF_TOKEN", "made$up-1",
          "WANDB_API_KEY", "made$up-12",
          "DATABASE", "postgres://anna:hunter22@db/rows",
          "NAS_TOKEN", "the-clusters",
          "MODEL", "bert-base",
          "SORT_KEY", "loss",
          "TOKENIZERS_PARALLELISM", "disabled",
          "TOKEN_FOLDER", "/usr/bin");

  @Test
  void a_secret_is_stored_by_its_name_and_the_program_gets_its_value() {
    String given = "a=made$up-1 b=made$up-12 postgres://anna:hunter22@db/rows";

    String stored = SecretVariables.hidden(given, ENVIRONMENT);

    assertThat(stored).isEqualTo("a=${env:HF_TOKEN} b=${env:WANDB_API_KEY} ${env:DATABASE}");
    assertThat(SecretVariables.filled(List.of(stored), ENVIRONMENT)).containsExactly(given);
  }

  @Test
  void settings_from_the_environment_keep_their_values() {
    String given = "bert-base loss disabled /usr/bin";
    assertThat(SecretVariables.hidden(given, ENVIRONMENT)).isEqualTo(given);
  }

  @Test
  void a_variable_that_is_missing_or_ours_is_named() {
    for (String name : List.of("OTHER_TOKEN", "NAS_TOKEN")) {
      assertThatThrownBy(() -> SecretVariables.filled(List.of("${env:" + name + "}"), ENVIRONMENT))
          .isInstanceOf(ProgramMissingException.class)
          .hasMessageContaining(name);
    }
  }
}
