package org.actornas.programs.supernet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.runs.results.RunAnswer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShrinkTablesTest {
  @TempDir private Path run;

  private void write(String file, String json) throws IOException {
    Files.createDirectories(run.resolve(file).resolveSibling(""));
    Files.writeString(run.resolve(file), json);
  }

  private static String layers(double flops, int parameters, int width) {
    return """
        {"bounds": [0.25, 0.5], "flops": %s, "parameters": %d, "layers": {"stem": [64, 32], "block": [128, %d]},
         "original": {"numbers": {"loss": 0.5, "test_loss": 0.75, "flops": 3.3e6, "parameters": 999600}}}
        """
        .formatted(flops, parameters, width);
  }

  @BeforeEach
  void writeFinals() throws IOException {
    write(
        "best/finals.json",
        """
        {"winner": {}, "yardstick": {}, "entrants": [
          {"name": "fewer blocks", "bracket": 1, "folder": "best/front-2", "numbers": {"loss": 0.7, "flops_share": 0.24}},
          {"name": "uniform pruning", "bracket": 0, "folder": "", "numbers": {"loss": 0.9},
           "minibatches": 62, "leader": 0.85},
          {"name": "", "bracket": 0, "folder": "best", "numbers": {"loss": 0.6, "test_loss": 0.8, "flops_share": 0.46}}]}
        """);
  }

  @Test
  void the_answer_has_the_size_the_speed_and_the_score_before_and_after() throws IOException {
    write("best/layers.json", layers(1.534e6, 77_800, 96));
    write(
        "best/front-2/layers.json",
        layers(825e3, 499_800, 0)
            .replace("\"original\": {", "\"original\": {\"name\": \"a/bert\", "));
    write("best/front-2/latency.json", "{\"rows\": 8, \"original_ms\": 10.0, \"ms\": 4.0}");
    write(
        "best/front-2/quality.json",
        """
        {"original": {"distance": 0, "agreement": 1, "test_accuracy": 0.91},
         "numbers": {"loss": 0.1, "distance": 0.1, "agreement": 0.95, "test_accuracy": 0.89},
         "intervals": {"agreement": [0.93, 0.97]}, "fault": "It misses its goal.",
         "tables": [{"name": "quality", "title": "", "caption": "Of 200 rows.", "head": [], "rows": []},
                    {"name": "by-class", "title": "", "caption": "", "head": [], "rows": [], "summary": "It keeps 80%."}]}
        """);

    RunAnswer answer = ShrinkAnswer.read(run).orElseThrow();

    assertThat(answer.title()).isEqualTo("A smaller a/bert");
    assertThat(answer.fault()).isEqualTo("It misses its goal.");
    assertThat(ShrinkTables.read(run).getFirst().caption()).startsWith(answer.fault());
    assertThat(answer.changes())
        .containsExactly(
            new RunAnswer.Change("parameters", "1M", "500k", "50 % of the original's"),
            new RunAnswer.Change("FLOPs", "3.3M", "825k", "25 % of the original's"),
            new RunAnswer.Change("ms for a batch of 8", "10", "4", "2.5 times as fast"),
            new RunAnswer.Change("test accuracy", "0.9100", "0.8900", ""),
            new RunAnswer.Change("agreement", "1", "0.9500", "0.9300 to 0.9700"));
    assertThat(answer.sentences())
        .containsExactly(
            "It keeps 80%.",
            "Of 200 rows.", "Of the run's models, this is the one within 0.25, in best/front-2/.");
  }

  @Test
  void each_bound_has_a_row_of_numbers_and_a_column_of_widths() throws IOException {
    write("best/layers.json", layers(1.534e6, 77_800, 96));
    write("best/latency.json", "{\"rows\": 8, \"original_ms\": 10.0, \"ms\": 0.75}");
    write("best/front-2/layers.json", layers(808e3, 950, 0));

    List<ResultTable> tables = ShrinkTables.read(run);

    assertThat(tables.get(0).rows())
        .map(row -> String.join(" | ", row))
        .containsExactly(
            "original | 0.5000 | 0.7500 | 3.3M (100%) | 1M (100%) | 10 (100%) | -",
            "within 0.5, searched | 0.6000 | 0.8000 | 1.53M (46%) | 77.8k (8%) | 0.75 (8%) | best/",
            "within 0.25, fewer blocks | 0.7000 | - | 808k (24%) | 950 (0%) | - | best/front-2/");
    assertThat(tables.get(0).charts().get(0).groups())
        .flatMap(FinalsTable.Group::dots)
        .containsExactly(
            new FinalsTable.Dot(1, 0.5, "original"),
            new FinalsTable.Dot(0.46, 0.6, "within 0.5"),
            new FinalsTable.Dot(0.24, 0.7, "within 0.25"));
    assertThat(tables).map(ResultTable::bars).containsExactly(false, true, false);
    assertThat(tables.get(1).head())
        .containsExactly("layer", "original", "within 0.5", "within 0.25");
    assertThat(tables.get(1).rows())
        .containsExactly(
            List.of("stem", "64", "32", "32"), List.of("block", "128", "96", "skipped"));
    assertThat(tables.get(2).rows())
        .containsExactly(List.of("within 0.5, uniform pruning", "62", "0.9000", "0.8500"));
  }

  @Test
  void a_run_for_a_quality_names_it_and_has_the_latency_of_the_returned_model() throws IOException {
    for (String folder : List.of("best", "best/front-2")) {
      write(
          folder + "/layers.json",
          layers(1e6, 900, 9).replace("{\"bounds", "{\"at_least\": {\"f1\": 0.9}, \"bounds"));
    }
    write("best/front-2/latency.json", "{\"rows\": 8, \"original_ms\": 10.0, \"ms\": 2}");

    ResultTable table = ShrinkTables.read(run).get(0);

    assertThat(table.caption()).contains("at least f1 0.9000");
    assertThat(table.rows()).map(row -> row.get(5)).containsExactly("10 (100%)", "-", "2 (20%)");
  }

  @Test
  void a_latency_from_evaluate_stands_beside_the_measured_one() throws IOException {
    for (String folder : List.of("best", "best/front-2")) {
      write(folder + "/layers.json", layers(1e6, 900, 9).replace("test_loss", "latency_ms"));
    }

    assertThat(ShrinkTables.read(run).get(0).head()).contains("latency_ms", "latency, ms");
  }

  @Test
  void a_run_whose_files_have_only_the_groups_has_no_tables() throws IOException {
    write("best/layers.json", "{\"size\": 0.5, \"widths\": {\"0\": 12}, \"skipped\": []}");

    assertThat(ShrinkTables.read(run)).isEmpty();
  }
}
