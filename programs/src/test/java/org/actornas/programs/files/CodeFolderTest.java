package org.actornas.programs.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.actornas.programs.Project;
import org.actornas.protocol.transfer.FolderArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CodeFolderTest {
  @TempDir private Path dir;
  private Project node;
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
    copy.unpack(user.archive());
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
    assertThat(FolderArchive.files(dir.resolve("lab"))).hasSize(5);
  }

  @Test
  void an_archive_cannot_write_outside_its_folder() throws IOException {
    for (String name : List.of("../../../../escaped", dir.resolve("escaped").toString())) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
        zip.putNextEntry(new ZipEntry(name));
      }
      assertThatThrownBy(() -> copy.unpack(bytes.toByteArray())).hasMessageContaining("outside");
      assertThat(dir.resolve("escaped")).doesNotExist();
      assertThat(copy.isUnpacked()).isFalse();
    }
  }
}
