package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the studies in {@code examples/paper} with one seed and tiny sizes. */
@Tag("integration")
class PaperStudyTest {
  @ParameterizedTest
  @ValueSource(strings = {"laptop", "gpu"})
  void table_1_has_the_five_controllers_beside_the_papers(String file, @TempDir Path folder)
      throws IOException {
    Ended ended =
        SmallSearch.nas(
            folder,
            "study",
            "--config=../examples/paper/" + file + ".conf",
            "--set=workers.devices=cpu",
            "--set=study.retrained-cells=1",
            "--set=study.retrain-epochs=1",
            "--seeds=1",
            "--no-training",
            "--run-id=paper");

    assertThat(ended.code()).as(ended.err()).isZero();
    assertThat(ended.out()).containsPattern("Search finished .* enas-memory \\(nll\\), ");
    assertThat(Files.readAllLines(folder.resolve("paper/figures/table1.csv")))
        .map(row -> row.replace("paper, ", "").replace("\"", "").split(",")[0])
        .containsExactly(
            "Controller",
            "random",
            "enas",
            "enas-memory (softmax-ce x 1.0)",
            "enas-memory (nll x 1.0)",
            "enas-memory (recall x 1.0)",
            "PTB: random",
            "PTB: supervised",
            "PTB: unsupervised");
  }
}
