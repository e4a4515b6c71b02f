package org.actornas.search.recorder;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Identity;
import org.actornas.controller.Cells;
import org.actornas.controller.RecorderProtocol;
import org.actornas.controller.schedule.ScriptedSearch;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.strategies.CellSpace;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunRecorderTest {
  private static final Trial LINE =
      new Trial(
          new Trial.Position(Phase.CONTROLLER, 1, 0),
          Cells.cell(0),
          Objective.PERPLEXITY.report(50, 1.6),
          new Trial.Origin(3, "w", 0, 0));

  @TempDir Path folder;
  private final ActorTestKit kit = ActorTestKit.create();
  private final TestProbe<RecorderProtocol.SaveEnded> answers = kit.createTestProbe();

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  private RunStorage storage() throws IOException {
    return storage(Disk.local());
  }

  private RunStorage storage(Disk disk) throws IOException {
    return RunStorage.open(
        folder,
        new Identity("a", Map.of()),
        (keys, checkpoint) -> {},
        CellSpace.of(3),
        Objectives.PERPLEXITY,
        Map.of(),
        "host",
        InstantSource.system(),
        disk,
        cell -> Optional.empty());
  }

  private RecorderProtocol.Save save(CompletableFuture<PolicySnapshot> policy) {
    return new RecorderProtocol.Save(
        ScriptedSearch.of(0, false, 1).snapshot(),
        policy,
        CompletableFuture.completedFuture(BufferSnapshot.EMPTY),
        CompletableFuture.completedFuture(new WeightsSnapshot(0, List.of(), Map.of())),
        false,
        answers.ref());
  }

  @Test
  void a_checkpoint_has_what_was_recorded_before_it() throws IOException {
    ActorRef<RecorderProtocol> recorder =
        kit.spawn(RunRecorder.create(storage(), System::nanoTime));

    recorder.tell(new RecorderProtocol.RecordHistory(List.of(LINE, LINE)));
    recorder.tell(save(CompletableFuture.completedFuture(new PolicySnapshot(0, Map.of()))));
    recorder.tell(new RecorderProtocol.RecordHistory(List.of(LINE)));
    answers.expectMessage(new RecorderProtocol.SaveEnded(Optional.empty()));
    recorder.tell(save(CompletableFuture.failedFuture(new IllegalStateException("no memory"))));
    assertThat(answers.receiveMessage().failure()).as("the line before was recorded").isPresent();
    kit.stop(recorder);

    assertThat(Files.readAllLines(folder.resolve("history.jsonl"))).hasSize(3);
    try (RunStorage storage = storage()) {
      assertThat(storage.takeSaved()).isPresent();
    }
    assertThat(Files.readAllLines(folder.resolve("history.jsonl"))).hasSize(2);
  }

  @Test
  void a_failed_snapshot_fails_the_checkpoint_but_not_the_recorder() throws IOException {
    ActorRef<RecorderProtocol> recorder =
        kit.spawn(RunRecorder.create(storage(), System::nanoTime));

    recorder.tell(save(CompletableFuture.failedFuture(new IllegalStateException("no memory"))));
    assertThat(answers.receiveMessage().failure().orElseThrow()).contains("no memory");

    recorder.tell(save(CompletableFuture.completedFuture(new PolicySnapshot(0, Map.of()))));
    answers.expectMessage(new RecorderProtocol.SaveEnded(Optional.empty()));
  }

  @Test
  void the_recorder_of_a_former_leader_ends() throws IOException {
    ActorRef<RecorderProtocol> recorder =
        kit.spawn(RunRecorder.create(storage(), System::nanoTime));
    storage().close();

    recorder.tell(save(CompletableFuture.completedFuture(new PolicySnapshot(0, Map.of()))));

    answers.expectTerminated(recorder);
  }

  @Test
  void each_failed_write_sync_or_rename_is_reported_and_the_next_checkpoint_loses_nothing()
      throws IOException {
    FlakyDisk disk = new FlakyDisk();
    ActorRef<RecorderProtocol> recorder =
        kit.spawn(RunRecorder.create(storage(disk), System::nanoTime));
    RecorderProtocol.Save save =
        save(CompletableFuture.completedFuture(new PolicySnapshot(0, Map.of())));
    int lines = 0;
    Optional<String> failure;
    do {
      disk.operationsLeft.set(lines++);
      recorder.tell(new RecorderProtocol.RecordHistory(List.of(LINE)));
      recorder.tell(save);
      failure = answers.receiveMessage().failure();
      assertThat(failure.isPresent()).isEqualTo(disk.operationsLeft.get() < 0);
      failure.ifPresent(reason -> assertThat(reason).contains("Input/output error"));

      disk.operationsLeft.set(Integer.MAX_VALUE);
      recorder.tell(save);
      answers.expectMessage(new RecorderProtocol.SaveEnded(Optional.empty()));
    } while (failure.isPresent());
    kit.stop(recorder);

    storage().close(); // verifies the checkpoint, and truncates the history to it
    assertThat(lines).isGreaterThan(10);
    assertThat(Files.readAllLines(folder.resolve("history.jsonl"))).hasSize(lines);
  }

  /** A disk that fails with EIO after a given number of operations. */
  private static final class FlakyDisk extends Disk {
    final AtomicInteger operationsLeft = new AtomicInteger(Integer.MAX_VALUE);

    private void count() throws IOException {
      if (operationsLeft.getAndDecrement() <= 0) {
        throw new IOException("Input/output error");
      }
    }

    @Override
    public OpenFile create(Path file) throws IOException {
      count();
      OpenFile open = super.create(file);
      return new OpenFile() {
        @Override
        public void write(ByteBuffer bytes, long position) throws IOException {
          count();
          open.write(bytes, position);
        }

        @Override
        public void force() throws IOException {
          count();
          open.force();
        }

        @Override
        public void close() throws IOException {
          open.close();
        }
      };
    }

    @Override
    public void move(Path from, Path to) throws IOException {
      // The fence also renames the files that it deletes. Failed deletions are not reported.
      if (!from.resolveSibling("").endsWith("checkpoints")) {
        count();
      }
      super.move(from, to);
    }

    @Override
    public void forceNames(Path folder) throws IOException {
      count();
      super.forceNames(folder);
    }
  }
}
