package org.actornas.benchmarks.supernet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.List;
import org.actornas.benchmarks.harness.Result;
import org.junit.jupiter.api.Test;

class SupernetOverheadTest {
  @Test
  void the_time_between_requests_counts_for_nas_and_the_turns_of_the_plain_loop_do_not()
      throws IOException {
    JsonNode[] requests =
        new JsonMapper()
            .readValue(
                """
        [{"received": 106, "paused": 12, "answered": 128, "plain_start_up": 2, "plain_seconds": 10},
         {"received": 130, "paused": 10, "answered": 150, "plain_start_up": 0, "plain_seconds": 10}]
        """,
                JsonNode[].class);

    assertThat(Result.markdown(SupernetOverhead.times(List.of(requests), 100, 55)))
        .contains(
            "start-up, s | 6 | 2 | 3 |",
            "winner, s | 22 | 20 | 1.1 |",
            "command, s | 33 | 22 | 1.5 |");
  }
}
