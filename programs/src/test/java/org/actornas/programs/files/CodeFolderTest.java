package org.actornas.programs.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.actornas.programs.Project;
import org.actornas.transfer.FolderArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CodeFolderTest {
  @TempDir private Path dir;
  private Project node;
  private Project sent;
  private CodeFolder copy;

  @BeforeEach
  void unpack() throws IOException {
    Project user =
        new Project(dir.resolve("user")).with("run.sh", "model.py", "data/load.py", "mount/.keep");
    user.folder().resolve("run.sh").toFile().setExecutable(true);
    node =
        new Project(dir.resolve("lab/node"))
            .with("run.sh", "data/all.bin", "model/__init__.py", "data.py", "../corpus.txt");
    copy = new CodeFolder(dir.resolve("copy"), Path.of("/project"), List.of(node.folder()));
    sent = new Project(dir.resolve("sent")).with("data/images/1.png", "job.pickle");
    node.with("data/images/stale.png", "job.pickle");
    copy.unpack(
        Files.write(dir.resolve("code.zip"), user.archive()),
        Map.of(
            Path.of("data/images"), sent.folder().resolve("data/images"),
            Path.of("job.pickle"), sent.folder().resolve("job.pickle")));
    copy.link();
  }

  private Path at(String name) {
    return copy.project().resolve(name);
  }

  @Test
  void the_code_is_the_users_and_the_data_is_the_nodes() {
    assertThat(at("run.sh")).hasContent("user's run.sh").isExecutable();
    assertThat(at("data/all.bin")).hasContent("node's data/all.bin");
    assertThat(at("../corpus.txt")).exists();
    assertThat(
            Stream.of("run.sh", "data/all.bin", "none")
                .filter(name -> CodeFolder.has(copy.project(), at(name))))
        .containsExactly("run.sh");
  }

  @Test
  void no_file_of_the_node_hides_a_module() {
    assertThat(at("model")).doesNotExist();
    assertThat(at("data.py")).doesNotExist();
  }

  @Test
  void data_that_arrives_later_is_found() throws IOException {
    node.with("mount/late.bin");
    copy.link();
    assertThat(at("mount/late.bin")).exists();
  }

  @Test
  void freeing_spares_the_nodes_files_and_those_that_a_program_wrote() throws IOException {
    new Project(copy.project()).with("out/model.pt", "__pycache__/model.pyc");
    CodeFolder.free(dir.resolve("copy"));
    assertThat(copy.isUnpacked()).isFalse();
    assertThat(FolderArchive.files(dir.resolve("copy"))).containsExactly(at("out/model.pt"));
    assertThat(FolderArchive.files(dir.resolve("lab"))).hasSize(7);
  }

  @Test
  void sent_data_hides_the_files_of_the_node_but_not_their_neighbours() throws IOException {
    assertThat(at("data/images").toFile().list()).containsExactly("1.png");
    assertThat(at("job.pickle").toRealPath())
        .isEqualTo(sent.folder().resolve("job.pickle").toRealPath());
    assertThat(at("data/all.bin")).exists();
  }

  @Test
  void an_archive_cannot_write_outside_its_folder() throws IOException {
    for (String name : List.of("../../../../escaped", dir.resolve("escaped").toString())) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
        zip.putNextEntry(new ZipEntry(name));
      }
      assertThatThrownBy(
              () -> copy.unpack(Files.write(dir.resolve("bad.zip"), bytes.toByteArray()), Map.of()))
          .hasMessageContaining("outside");
      assertThat(dir.resolve("escaped")).doesNotExist();
      assertThat(copy.isUnpacked()).isFalse();
    }
  }
}
