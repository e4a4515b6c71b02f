package org.actornas.benchmarks.harness;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResultTest {
  private static final Result ONE =
      Result.of("Times", "one").with("s", 4, 1, 3, 2).with("n", 1234.5);

  @Test
  void quartiles_are_interpolated() {
    assertThat(ONE.values()).containsEntry("s", new Spread(2.5, 1.75, 3.25, 4));
  }

  @Test
  void a_table_has_a_row_for_each_result() {
    assertThat(Result.markdown(List.of(ONE, Result.of("Times", "two").with("s", 7).with("n", 0.5))))
        .isEqualTo(
            """

            ## Times

            | | s | n |
            |---|---|---|
            | one | 2.5 (1.75-3.25) | 1235 |
            | two | 7 | 0.5 |
            """);
  }

  @Test
  void a_forked_process_can_pass_results_as_json() throws Exception {
    ObjectMapper json = new ObjectMapper();

    assertThat(json.readValue(json.writeValueAsString(ONE), Result.class)).isEqualTo(ONE);
  }
}
