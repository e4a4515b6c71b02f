package org.actornas.programs.supernet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.actornas.analysis.evidence.ResultTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChoiceTablesTest {

  @TempDir private Path run;

  private List<String> lines(String yardstick) throws IOException {
    Files.createDirectories(run.resolve("best"));
    Files.writeString(
        run.resolve("best/finals.json"),
        """
        {"minibatches": 1200, "yardstick": %s,
         "winner": {"loss": 0.25, "flops": 1500, "latency_ms": 0.5, "test_loss": 0.3}}
        """
            .formatted(yardstick));
    Files.writeString(
        run.resolve("best/choices.json"),
        """
        {"latency_rows": 8, "places": [
          {"path": "body", "decision": "body", "chosen": "1 block", "first": "0 blocks"},
          {"path": "body.0", "decision": "kernel", "chosen": "5x5", "first": ""}]}
        """);
    List<String> lines = new ArrayList<>();
    for (ResultTable table : ChoiceTables.read(run, List.of())) {
      lines.add(String.join(" | ", table.head()));
      table.rows().forEach(row -> lines.add(String.join(" | ", row)));
      lines.add(table.caption());
    }
    return lines;
  }

  @Test
  void the_chosen_model_stands_beside_the_baseline_model() throws IOException {
    assertThat(lines("{\"loss\": 0.5, \"flops\": 6000, \"latency_ms\": 1}"))
        .startsWith(
            "model | loss | test_loss | FLOPs | latency, ms | folder",
            "baseline model | 0.5000 | - | 6k (100%) | 1 (100%) | best/yardstick/",
            "chosen model | 0.2500 | 0.3000 | 1.5k (25%) | 0.5 (50%) | best/",
            "Trained for 1,200 minibatches. FLOPs are per row. Latency is for a batch of 8.",
            "place | decision | chosen model | baseline model",
            "body | body | 1 block | 0 blocks",
            "body.0 | kernel | 5x5 | -");
  }

  @Test
  void without_a_baseline_the_chosen_model_stands_alone() throws IOException {
    assertThat(lines("{}").get(1)).startsWith("chosen model | 0.2500");
  }

  @Test
  void a_running_search_has_no_tables() throws IOException {
    assertThat(ChoiceTables.read(run, List.of())).isEmpty();
  }

  @Test
  void the_latency_that_the_call_has_measured_is_shown() throws IOException {
    Files.writeString(
        Files.createDirectories(run.resolve("best")).resolve("latency.json"),
        "{\"rows\": 8, \"original_ms\": 8, \"ms\": 2}");

    assertThat(String.join("\n", lines("{\"loss\": 0.5}")))
        .contains("8 (100%) | best/yardstick/", "2 (25%) | best/");
  }
}
