package org.actornas.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipOutputStream;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.weights.WeightsAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FolderCopierTest {
  private final ActorTestKit kit = ActorTestKit.create();

  @TempDir private Path dir;
  private WeightsServer server;
  private FolderCopier copier;

  @BeforeEach
  void listen() throws IOException {
    Duration patience = Duration.ofSeconds(20);
    TransferSettings settings =
        new TransferSettings(1 << 20, 1 << 20, patience, patience, patience, Optional.empty());
    server =
        WeightsServer.listen(
            kit.system(),
            kit.<WeightsProtocol>createTestProbe().ref(),
            new WeightsAddress("localhost", 0, Loopback.KEY),
            settings,
            new LeaderFolder() {
              @Override
              public Path copies() {
                return FolderCopierTest.this.copies();
              }

              @Override
              public void send(String kind, String node, Download download) throws IOException {
                Path file = dir.resolve("17/state.txt");
                Files.copy(
                    file, download.begin(Files.size(file) + (kind.equals("data") ? 1L << 32 : 0)));
              }

              @Override
              public Receipt receive(Delivery delivery, Arrival files) throws IOException {
                if (delivery.bytes() > 1) {
                  return Receipt.NO_ROOM;
                }
                files.unpack(dir.resolve(delivery.node()).resolve(delivery.evaluation()));
                return Receipt.TAKEN;
              }
            });
    copier = new FolderCopier(server.address(), settings, "node");
  }

  @AfterEach
  void close() throws IOException {
    server.close();
    kit.shutdownTestKit();
  }

  private Path copies() {
    return dir.resolve("leader").resolve("copies");
  }

  private Path folder(String text) throws IOException {
    Path folder = Files.createDirectories(dir.resolve("17"));
    Files.writeString(folder.resolve("state.txt"), text);
    return folder;
  }

  private Path loaded(String name) throws IOException {
    Path arrived = Files.createTempDirectory(dir, "").resolve("arrived");
    copier.load(name, arrived, () -> {});
    return arrived;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_state_is_on_its_way_while_it_is_written(boolean isRemote) throws IOException {
    FolderShelf shelf = isRemote ? copier : FolderShelf.in(copies());
    shelf.save("finals-0-5", folder("early"), () -> {});
    shelf.save("finals-0-1-7", folder("of another training"), () -> {});
    List<Long> found =
        new ArrayList<>(List.of(shelf.find("finals-0", 4), shelf.find("finals-0", 9)));
    FolderShelf.Content blocks =
        out -> {
          out.write('b');
          found.add(shelf.find("finals-0", 9));
        };

    shelf.save("finals-0-9", folder("late"), Map.of("blocks", blocks), () -> {});

    assertThat(found).containsExactly(0L, 5L, FolderShelf.ON_ITS_WAY);
    assertThat(shelf.find("finals-0", 9)).isEqualTo(9);
    assertThat(loaded("finals-0-9").resolve("blocks")).hasContent("b");
  }

  @Test
  void a_reader_that_damaged_bytes_confuse_reports_a_damaged_copy() throws IOException {
    copier.save("17", folder("unique"), () -> {});
    Path zip = copies().resolve("17.zip");
    Files.writeString(
        zip, Files.readString(zip, ISO_8859_1).replace("unique", "uniqux"), ISO_8859_1);
    FolderShelf.Reader confused =
        in -> {
          throw new IllegalArgumentException("no such block");
        };

    assertThatThrownBy(
            () -> copier.load("17", dir.resolve("to"), Map.of("state.txt", confused), () -> {}))
        .isInstanceOf(ZipException.class);
  }

  @Test
  void the_copy_of_a_killed_writer_is_not_awaited_for_ever() throws IOException {
    copier.save("finals-0-5", folder("early"), () -> {});
    Path incomplete = Files.createFile(copies().resolve("finals-0-9.zip.123"));
    Files.setLastModifiedTime(incomplete, FileTime.from(Instant.now().minusSeconds(31)));

    assertThat(copier.find("finals-0", 9)).isEqualTo(5);
  }

  @Test
  void another_node_gets_the_folder() throws IOException {
    Path folder = folder("step 3");
    byte[] large = new byte[3_000_000];
    new Random(1).nextBytes(large);
    Files.createDirectories(folder.resolve("a/b"));
    Files.write(folder.resolve("a/b/weights.bin"), large);
    Files.createFile(folder.resolve("empty"));
    Files.createSymbolicLink(folder.resolve("link"), Path.of("/etc/passwd"));

    copier.save("17", folder, () -> {});
    AtomicInteger signsOfLife = new AtomicInteger();
    Path arrived = dir.resolve("arrived");
    copier.load("17", arrived, signsOfLife::incrementAndGet);

    assertThat(signsOfLife).as("also within a large file").hasValueGreaterThan(3);
    assertThat(arrived.resolve("link")).doesNotExist();
    assertThat(arrived.resolve("state.txt")).hasContent("step 3");
    assertThat(arrived.resolve("empty")).isEmptyFile();
    assertThat(Arrays.equals(Files.readAllBytes(arrived.resolve("a/b/weights.bin")), large))
        .isTrue();
  }

  @Test
  void the_last_copy_of_an_evaluation_counts() throws IOException {
    copier.save("17", folder("step 3"), () -> {});
    copier.save("17/1", folder("another architecture"), () -> {});
    copier.save("17", folder("step 4"), () -> {});

    assertThat(loaded("17").resolve("state.txt")).hasContent("step 4");
    assertThat(loaded("17/1").resolve("state.txt")).hasContent("another architecture");
    assertThat(loaded("18")).doesNotExist();
    try (Stream<Path> files = Files.list(copies())) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrder("17.zip", "17-1.zip");
    }
  }

  @Test
  void an_incomplete_copy_does_not_replace_the_former_one() throws IOException {
    copier.save("17", folder("step 3"), () -> {});

    try (FrameChannel frames = copier.request(FolderCopies.SAVE, "17")) {
      OutputStream pieces = PieceStream.to(frames);
      pieces.write(new byte[1000]);
      pieces.flush();
    }

    kit.createTestProbe()
        .awaitAssert(
            () -> {
              assertThat(copies()).isDirectoryNotContaining("glob:**.zip?*");
              return null;
            });
    assertThat(loaded("17").resolve("state.txt")).hasContent("step 3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "..", "../17", "17/../../x", "/etc/passwd", "17/1/2", "a"})
  void only_evaluations_have_copies(String name) {
    assertThatThrownBy(() -> copier.save(name, folder("x"), () -> {}))
        .isInstanceOf(IOException.class);
    assertThat(dir.resolve("leader")).doesNotExist();
  }

  @Test
  void a_copy_may_use_a_tenth_of_the_free_space() throws IOException {
    Path file = dir.resolve("17.zip");
    FolderCopies.write(new ByteArrayInputStream(new byte[10]), file, 100, 10);

    assertThat(file).hasSize(10);
    assertThatThrownBy(
            () -> FolderCopies.write(new ByteArrayInputStream(new byte[11]), file, 100, 10))
        .hasMessageContaining("more than 10 % of the 100 free bytes");
  }

  @Test
  void a_copy_cannot_write_outside_its_folder() throws IOException {
    try (ZipOutputStream zip =
        new ZipOutputStream(
            Files.newOutputStream(Files.createDirectories(copies()).resolve("17.zip")))) {
      zip.putNextEntry(new ZipEntry("../../outside"));
    }

    assertThatThrownBy(() -> loaded("17")).hasMessageContaining("outside its folder");
    assertThat(dir.resolve("outside")).doesNotExist();
  }

  @Test
  void a_copy_that_is_cut_off_is_damaged_and_no_broken_connection() throws IOException {
    copier.save("17", folder("step".repeat(100)), () -> {});
    Path copy = copies().resolve("17.zip");
    Files.write(copy, Arrays.copyOf(Files.readAllBytes(copy), 200));

    assertThatThrownBy(() -> loaded("17")).isInstanceOf(ZipException.class);
  }

  @Test
  void a_node_gets_the_code_and_delivers_the_files_that_the_leader_takes() throws IOException {
    Path folder = folder("text");
    List<Path> files = FolderArchive.files(folder);
    byte[] code = copier.download("code", (bytes, content) -> content.readAllBytes());
    long announced = copier.download("data", (bytes, content) -> bytes);
    assertThat(code).asString().isEqualTo("text");
    assertThat(announced).isEqualTo((1L << 32) + 4);
    assertThat(copier.deliver(new LeaderFolder.Delivery("a", "3/1", 1), folder, files, () -> {}))
        .isEqualTo(LeaderFolder.Receipt.TAKEN);
    assertThat(copier.deliver(new LeaderFolder.Delivery("a", "4", 2), folder, files, () -> {}))
        .isEqualTo(LeaderFolder.Receipt.NO_ROOM);
    assertThatThrownBy(
            () ->
                copier.deliver(
                    new LeaderFolder.Delivery("a", "../a/5", 1), folder, files, () -> {}))
        .isInstanceOf(IOException.class);
    assertThat(FolderArchive.files(dir.resolve("a")))
        .containsExactly(dir.resolve("a/3/1/state.txt"));
  }

  @Test
  void an_archive_is_read_to_its_end_so_that_closing_resets_no_connection() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    FolderArchive.write(
        folder("text"), List.of(dir.resolve("17/state.txt")), Map.of(), bytes, () -> {});
    bytes.write(new byte[5000]);
    ByteArrayInputStream in = new ByteArrayInputStream(bytes.toByteArray());
    FolderArchive.read(in, dir.resolve("arrived"));
    assertThat(in.available()).isZero();
  }
}
