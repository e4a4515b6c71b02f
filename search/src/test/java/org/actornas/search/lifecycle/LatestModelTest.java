package org.actornas.search.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.UnfinishedModel;
import org.actornas.runs.json.JsonText;
import org.actornas.search.SmallRuns;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LatestModelTest {

  @TempDir private Path folder;

  @Test
  void a_stopped_search_exports_its_leader_once_and_replaces_an_older_export() throws Exception {
    Path run = SmallRuns.stoppedInFinals(folder);
    Path latest = Files.createDirectory(RunFile.LATEST.in(run));
    Files.writeString(
        latest.resolve(UnfinishedModel.FILE),
        JsonText.write(new UnfinishedModel("older", 1, 2, 3, 0)));

    assertThat(LatestModel.of(run).export()).contains(latest);

    UnfinishedModel model = UnfinishedModel.in(latest).orElseThrow();
    assertThat(model.minibatches()).isBetween(59L, 999_999L);
    assertThat(model.sentence()).endsWith("of 1,000,000 planned minibatches.");
    assertThat(latest.resolve(ExportedModel.GRAPH_FILE)).isNotEmptyFile();
    assertThat(RunFile.copies(run).resolve(model.state() + ".zip"))
        .as("what a resume reads")
        .exists();

    Path state = RunFile.copies(run).resolve(model.state() + ".zip");
    String earlier = model.state().replaceFirst("\\d+$", Long.toString(model.minibatches() - 1));
    Files.move(state, state.resolveSibling(earlier + ".zip"));
    assertThat(LatestModel.of(run).export()).as("with a lost state").contains(latest);
    assertThat(UnfinishedModel.in(latest).orElseThrow().state()).isEqualTo(earlier);

    Disk.deleteAll(folder.resolve("text"));
    assertThat(LatestModel.of(run).export()).contains(latest);
    Disk.deleteAll(latest);
    assertThatThrownBy(() -> LatestModel.of(run).export())
        .isInstanceOf(SearchFailedException.class)
        .hasMessageContaining(folder.resolve("text").toString());
  }
}
