package org.actornas.search.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlicedShrinkTest {
  @Test
  void unfinished_trainings_begin_anew_and_finished_ones_stay() throws IOException {
    JsonNode state = state("actornas.shrink_job", "{}, {}");

    SlicedShrink.prepareResume(state);

    assertThat(state.at("/weights/blocks")).isEmpty();
    assertThat(state.findValuesAsText("done")).containsExactly("600", "0", "0");
  }

  @ParameterizedTest
  @CsvSource({"actornas.shrink_job, {}", "net.py, '{}, {}'"})
  void separate_models_and_other_supernets_keep_their_state(String command, String blocks)
      throws IOException {
    JsonNode state = state(command, blocks);

    SlicedShrink.prepareResume(state);

    assertThat(state).isEqualTo(state(command, blocks));
  }

  private static JsonNode state(String command, String blocks) throws IOException {
    return new JsonMapper()
        .readTree(
            """
            {"identity": {"settings": {"nas.evaluation.command": "[python3,%s]"}},
             "weights": {"blocks": [%s]},
             "search": {"phases": {"finals": {
               "plan": {"rounds": [{"goal": 600, "total": 600}]},
               "all": [{"restarts": 0, "done": 600}, {"restarts": 0, "done": 300}],
               "open": [{"finalist": {"restarts": 0, "done": 300}}]}}}}
            """
                .formatted(command, blocks));
  }
}
