package org.actornas.search.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.transfer.FolderArchive;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkFoldersTest {
  @TempDir private Path runs;

  @ParameterizedTest
  @CsvSource({"QUEUED, 4", "STOPPED, 4", "FINISHED, 3", "NONE, 0"})
  void a_node_keeps_only_what_can_be_resumed_or_exists_nowhere_else(SearchStage stage, int kept)
      throws IOException {
    WorkFolders folders = new WorkFolders(runs, "lab");
    for (String name :
        List.of("1/interrupted", "2/0/large", "2/0/left-on-node.txt", "program-1/stdout.txt")) {
      Path file = folders.of("r-1").resolve("evaluations").resolve(name);
      Files.createDirectories(file.getParent());
      Files.createFile(file);
    }
    assertThat(folders.review()).containsExactly("r-1");
    assertThat(new WorkFolders(runs, "another cluster").review()).isEmpty();
    folders.tidy("r-1", stage);
    assertThat(FolderArchive.files(runs)).hasSize(kept);
  }
}
