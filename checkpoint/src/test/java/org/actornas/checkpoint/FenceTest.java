package org.actornas.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FenceTest {
  @TempDir private Path run;
  private Path file;

  @BeforeEach
  void nameFile() {
    file = run.resolve("weights.json");
  }

  private Fence take() throws IOException {
    return Fence.take(run, Disk.local());
  }

  @Test
  void a_symbolic_link_in_place_of_a_leader_s_folder_is_rejected() throws IOException {
    Path documents = Files.createDirectory(run.resolve("documents"));
    Path letter = Files.writeString(documents.resolve("letter"), "Dear");
    Files.createDirectory(run.resolve("leader"));
    Files.createSymbolicLink(run.resolve("leader").resolve("1"), documents);

    assertThatThrownBy(() -> Fence.take(run, Disk.local()))
        .isInstanceOf(UnfitFilesException.class)
        .hasMessageContaining("symbolic link");

    assertThat(letter).exists();
  }

  @Test
  void each_leader_has_a_higher_term() throws IOException {
    assertThat(take().term()).isEqualTo(1);
    assertThat(take().term()).isEqualTo(2);
    Files.createDirectory(run.resolve("leader/11"));
    Files.writeString(run.resolve("leader/11/4"), "unfinished");
    assertThat(take().term()).isEqualTo(12);
    assertThat(run.resolve("leader").toFile().list()).containsExactly("12");
  }

  @Test
  void a_former_leader_can_change_nothing() throws IOException {
    Fence old = take();
    old.write(file, bytes("old"));
    take();

    assertFenced(() -> old.write(file, bytes("late")));
    assertFenced(() -> old.delete(file));
    assertFenced(() -> old.write(run.resolve("other"), bytes("late")));
    assertFenced(old::require);

    assertThat(file).hasContent("old");
    assertThat(run.resolve("other")).doesNotExist();
    assertThat(run.resolve("leader").toFile().list()).containsExactly("2");
  }

  @Test
  void a_write_that_was_suspended_in_the_middle_changes_nothing() throws IOException {
    Fence old = take();
    old.write(file, bytes("old"));

    assertFenced(
        () ->
            old.create(
                run,
                () -> "weights.json",
                out -> {
                  out.write(bytes("late"));
                  // a new leader takes over while the old leader is in the middle of its write
                  take().write(file, bytes("new"));
                }));

    assertThat(file).hasContent("new");
  }

  @Test
  void a_former_leader_cannot_write_to_a_growing_file_that_the_next_one_has_created_again()
      throws IOException {
    try (GrowingFile old = take().create(run, () -> "history", out -> out.write(bytes("kept,")))) {
      old.write(bytes("and not kept"));
      old.flush();
      try (GrowingFile next =
          take().create(run, () -> "history", out -> out.write(bytes("kept,")))) {
        old.write(bytes(", late"));
        old.flush();
        next.write(bytes("and more"));
      }
    }

    assertThat(run.resolve("history")).hasContent("kept,and more");
  }

  @Test
  void only_the_last_leader_changes_files_when_many_take_and_write_at_random() throws IOException {
    Random random = new Random(5);
    Fence[] fences = new Fence[4];
    long last = 0;
    String expected = "";
    for (int step = 0; step < 2_000; step++) {
      int who = random.nextInt(fences.length);
      if (fences[who] == null || random.nextInt(10) == 0) {
        fences[who] = take();
        assertThat(fences[who].term()).isGreaterThan(last);
        last = fences[who].term();
        continue;
      }
      boolean leads = fences[who].term() == last;
      try {
        if (random.nextBoolean()) {
          fences[who].write(file, bytes("step " + step));
          expected = "step " + step;
        } else {
          fences[who].delete(file);
          expected = "";
        }
        assertThat(leads).isTrue();
      } catch (FencedOffException e) {
        assertThat(leads).isFalse();
      }
      assertThat(Files.exists(file) ? Files.readString(file) : "").isEqualTo(expected);
    }
  }

  private static void assertFenced(ThrowingCallable change) {
    assertThatThrownBy(change).isInstanceOf(FencedOffException.class);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  @Test
  void a_failed_deletion_means_a_new_leader_only_if_there_is_one(@TempDir Path shared)
      throws IOException {
    Disk stale =
        new Disk() {
          @Override
          public void move(Path from, Path to) throws IOException {
            throw new IOException("Stale file handle");
          }
        };
    Fence former = Fence.take(shared, stale);
    Path file = shared.resolve("part");
    assertThatThrownBy(() -> former.delete(file)).hasMessage("Stale file handle");

    Fence.take(shared, Disk.local());
    assertThatThrownBy(() -> former.delete(file)).isInstanceOf(FencedOffException.class);
  }

  @Test
  void an_unreadable_leader_folder_does_not_mean_a_new_leader(@TempDir Path shared)
      throws IOException {
    Fence leader = Fence.take(shared, Disk.local());
    Path own = leader.run().resolve("leader").resolve(Long.toString(leader.term()));
    Files.delete(own);
    Files.createFile(own);

    assertThatCode(leader::require).doesNotThrowAnyException();
  }
}
