package org.actornas.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.actornas.checkpoint.FileChanges.Content;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckpointFolderTest {
  private static final float[] SHARED = {1.5f, -0f, Float.NaN};

  @TempDir private Path dir;

  private CheckpointFolder folder() {
    return new CheckpointFolder(dir, 7);
  }

  /** Returns the parts of a checkpoint that is identified by {@code number}. */
  private static Map<String, Content> parts(int number) {
    return Map.of(
        "text",
        Content.of(("number " + number).getBytes(UTF_8)),
        "weights",
        Content.of(List.of(SHARED, new float[0], SHARED)));
  }

  private static Path save(CheckpointFolder folder, int number) throws IOException {
    return folder.save(parts(number), FileChanges.unfenced()).manifest();
  }

  private static CheckpointFolder.Restored<String> restored(CheckpointFolder folder)
      throws IOException {
    return folder
        .restore(
            parts -> {
              assertThat(parts.floats("weights", List.of(3, 0, 3)))
                  .containsExactly(SHARED, new float[0], SHARED);
              return new String(parts.bytes("text"), UTF_8);
            })
        .orElseThrow();
  }

  private List<Path> files(String pattern) throws IOException {
    try (Stream<Path> files = Files.list(dir)) {
      return files.filter(file -> file.getFileName().toString().matches(pattern)).sorted().toList();
    }
  }

  private static void flipByte(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }

  @Test
  void an_empty_folder_has_no_checkpoint() throws IOException {
    assertThat(new CheckpointFolder(dir.resolve("none"), 7).restore(p -> p)).isEmpty();
  }

  @Test
  void a_reader_can_ask_whether_a_part_exists() throws IOException {
    save(folder(), 1);

    SavedParts parts = folder().restore(saved -> saved).orElseThrow().value();

    assertThat(parts.has("weights")).isTrue();
    assertThat(parts.has("momentum")).isFalse();
    assertThatThrownBy(() -> parts.bytes("momentum")).hasMessageContaining("no part 'momentum'");
  }

  @Test
  void the_last_checkpoint_is_restored_exactly() throws IOException {
    CheckpointFolder folder = folder();
    save(folder, 1);
    Path newest = save(folder, 2);

    assertThat(restored(folder()).value()).isEqualTo("number 2");
    assertThat(restored(folder()).newest()).isEqualTo(newest);
    assertThat(restored(folder()).damaged()).isEmpty();
  }

  @Test
  void the_two_newest_checkpoints_remain_and_share_parts_that_did_not_change() throws IOException {
    CheckpointFolder folder = folder();
    for (int number = 1; number <= 5; number++) {
      save(folder, number);
    }

    assertThat(files("checkpoint-00000[45]-.*")).hasSize(2);
    assertThat(files(".*")).hasSize(2 + 3);
  }

  @Test
  void a_damaged_checkpoint_is_reported_and_the_previous_one_is_restored() throws IOException {
    for (boolean manifest : new boolean[] {true, false}) {
      for (boolean cut : new boolean[] {true, false}) {
        CheckpointFolder folder = folder();
        save(folder, 1);
        List<Path> before = files(".*");
        Path newest = save(folder, 2);
        Path victim =
            manifest
                ? newest
                : files(".*bin").stream()
                    .filter(f -> !before.contains(f))
                    .findFirst()
                    .orElseThrow();
        if (cut) {
          byte[] bytes = Files.readAllBytes(victim);
          Files.write(victim, Arrays.copyOf(bytes, bytes.length - 1));
        } else {
          flipByte(victim);
        }

        CheckpointFolder.Restored<String> restored = restored(folder());

        assertThat(restored.value()).isEqualTo("number 1");
        assertThat(restored.damaged())
            .singleElement()
            .satisfies(e -> assertThat(e).hasMessageStartingWith(victim + " is damaged: its "));
        for (Path file : files(".*")) {
          Files.delete(file);
        }
      }
    }
  }

  @Test
  void if_all_checkpoints_are_damaged_the_newest_is_reported() throws IOException {
    CheckpointFolder folder = folder();
    flipByte(save(folder, 1));
    Path newest = save(folder, 2);
    flipByte(newest);

    assertThatThrownBy(() -> restored(folder()))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining(newest.toString())
        .satisfies(e -> assertThat(e.getSuppressed()).hasSize(1));
  }

  @Test
  void after_a_damaged_checkpoint_the_restored_one_and_the_next_are_kept() throws IOException {
    CheckpointFolder before = folder();
    save(before, 1);
    flipByte(save(before, 2));
    CheckpointFolder folder = folder();
    restored(folder);

    Path third = save(folder, 3);

    assertThat(files("checkpoint-.*"))
        .extracting(file -> file.getFileName().toString().substring(0, 17))
        .containsExactly("checkpoint-000001", "checkpoint-000003");
    flipByte(third);
    assertThat(restored(folder()).value()).isEqualTo("number 1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_failed_save_leaves_the_previous_checkpoints_and_nothing_else(boolean isFirst)
      throws IOException {
    if (!isFirst) {
      save(folder(), 1);
    }
    List<Path> before = files(".*");
    int[] left = {0};
    Disk full =
        new Disk() {
          @Override
          public void move(Path from, Path to) throws IOException {
            if (left[0]-- == 0) {
              throw new IOException("No space left on device");
            }
            super.move(from, to);
          }
        };
    for (int moves = 0; moves < 3; moves++) {
      CheckpointFolder folder = folder();
      folder.restore(parts -> parts);
      left[0] = moves;

      assertThatThrownBy(() -> folder.save(parts(2), FileChanges.unfenced(full)))
          .hasMessage("No space left on device");

      assertThat(files(".*")).isEqualTo(before);
    }
  }

  @Test
  void a_process_deletes_nothing_before_it_has_read_or_saved_a_checkpoint() throws IOException {
    save(folder(), 1);
    Disk readOnly =
        new Disk() {
          @Override
          public OpenFile create(Path file) throws IOException {
            throw new IOException("Read-only file system");
          }
        };

    assertThatThrownBy(() -> folder().save(parts(2), FileChanges.unfenced(readOnly)))
        .hasMessage("Read-only file system");

    assertThat(restored(folder()).value()).isEqualTo("number 1");
  }

  @Test
  void a_manifest_or_a_part_that_is_null_is_damaged() throws IOException {
    byte[] nothing = "null".getBytes(UTF_8);
    SavedParts parts = folder().save(Map.of("text", Content.of(nothing)), FileChanges.unfenced());
    Files.write(dir.resolve("checkpoint-000002-" + Sha256.of(nothing) + ".json"), nothing);

    assertThat(folder().restore(any -> "read").orElseThrow().damaged()).hasSize(1);
    assertThatThrownBy(() -> parts.json("text", new JsonMapper(), Map.class))
        .isInstanceOf(DamagedFileException.class);
  }

  @Test
  void a_checkpoint_does_not_bring_back_the_folder_of_a_run_that_is_gone() {
    CheckpointFolder folder = new CheckpointFolder(dir.resolve("gone/checkpoints"), 7);

    assertThatThrownBy(() -> save(folder, 1)).isInstanceOf(IOException.class);
    assertThat(dir).isEmptyDirectory();
  }

  @Test
  void a_checkpoint_of_another_format_is_rejected() throws IOException {
    save(folder(), 1);

    assertThatThrownBy(() -> new CheckpointFolder(dir, 8).restore(parts -> parts))
        .isInstanceOf(UnfitFilesException.class)
        .hasMessageEndingWith("has format 7, but this version of the program reads format 8");
  }

  @Test
  void parts_that_are_read_together_keep_their_order_and_are_checked(@TempDir Path other)
      throws IOException {
    SavedParts saved =
        new CheckpointFolder(other, 1)
            .save(
                Map.of(
                    "a",
                    Content.of(List.of(new float[] {1, 2})),
                    "b",
                    Content.of(List.of(new float[] {3}))),
                FileChanges.unfenced());
    Map<String, List<Integer>> lengths = new TreeMap<>(Map.of("a", List.of(1, 1), "b", List.of(1)));

    assertThat(saved.floats(lengths))
        .containsExactly(new float[] {1}, new float[] {2}, new float[] {3});

    Files.write(other.resolve(saved.hash("b") + ".bin"), new byte[Float.BYTES]);
    assertThatThrownBy(() -> saved.floats(lengths))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining(saved.hash("b"));
  }
}
