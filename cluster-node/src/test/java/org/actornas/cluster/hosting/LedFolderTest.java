package org.actornas.cluster.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Lease;
import org.actornas.runs.FailedAttempt;
import org.actornas.search.config.ConfigSources;
import org.actornas.transfer.FolderArchive;
import org.actornas.transfer.LeaderFolder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedFolderTest {
  @TempDir private Path run;
  private String holder = "gpu-1-2";
  private LedFolder folder;

  @BeforeEach
  void lead() throws Exception {
    folder =
        new LedFolder(
            run,
            new ConfigSources().resolve().settings(),
            new RunningDownloads(),
            () -> CompletableFuture.completedFuture(status()));
  }

  private LeaderFolder.Receipt deliver(String node, long bytes, String holderAfterwards)
      throws IOException {
    return folder.receive(
        new LeaderFolder.Delivery(node, "7/0", bytes),
        into -> {
          Files.createFile(into.resolve("of-" + node));
          holder = holderAfterwards;
        });
  }

  private ControllerProtocol.Status status() {
    WorkerStatus.HeldLease lease =
        new WorkerStatus.HeldLease(new Lease.LeaseId(7, 1, 1), "evaluate");
    return new ControllerProtocol.Status(
        new Standing(1, 1, "", 0, 0, 0, 0, Objectives.REWARD, List.of()),
        List.of(new WorkerStatus(holder, "cpu", Optional.of(lease), 0, "")),
        "",
        0,
        0,
        false);
  }

  @Test
  void only_the_node_with_the_lease_replaces_the_files_of_a_trial() throws IOException {
    assertThat(deliver("gpu-1", 1, holder)).isEqualTo(LeaderFolder.Receipt.TAKEN);
    assertThat(deliver("gpu-1", 1, "b-1")).isEqualTo(LeaderFolder.Receipt.NOT_LEASED);
    assertThat(deliver("b", Long.MAX_VALUE, holder)).isEqualTo(LeaderFolder.Receipt.NO_ROOM);
    assertThat(deliver("b", 1, holder)).isEqualTo(LeaderFolder.Receipt.TAKEN);
    assertThat(deliver("gpu-1", 1, holder)).isEqualTo(LeaderFolder.Receipt.NOT_LEASED);
    assertThat(FolderArchive.files(run)).containsExactly(run.resolve("evaluations/7/0/of-b"));
  }

  @Test
  void the_next_node_gets_no_checkpoint_of_a_failed_attempt_whose_output_stays()
      throws IOException {
    Files.createFile(Files.createDirectories(RunFile.copies(run)).resolve("7-0.zip"));
    folder.receive(
        new LeaderFolder.Delivery("gpu-1", "7/0", 0),
        into -> {
          for (String name : List.of(FailedAttempt.MARK, "stderr.txt", "checkpoint")) {
            Files.createFile(into.resolve(name));
          }
        });
    holder = "b-1";
    deliver("b", 1, holder);
    assertThat(FolderArchive.files(run))
        .containsExactlyInAnyOrder(
            run.resolve("evaluations/7/0/of-b"), run.resolve("evaluations/failed/7/0/stderr.txt"));
  }

  @Test
  void a_node_that_found_no_room_may_deliver_after_its_lease() throws IOException {
    assertThat(deliver("gpu-1", Long.MAX_VALUE, holder)).isEqualTo(LeaderFolder.Receipt.NO_ROOM);
    holder = "nobody-1";

    assertThat(deliver("b", 1, holder)).isEqualTo(LeaderFolder.Receipt.NOT_LEASED);
    assertThat(deliver("gpu-1", 1, holder)).isEqualTo(LeaderFolder.Receipt.TAKEN);
    folder.close();
    assertThat(FolderArchive.files(run)).containsExactly(run.resolve("evaluations/7/0/of-gpu-1"));
  }

  @Test
  void late_files_do_not_replace_those_of_the_next_holder() throws IOException {
    assertThat(deliver("gpu-1", Long.MAX_VALUE, holder)).isEqualTo(LeaderFolder.Receipt.NO_ROOM);
    holder = "b-1";

    assertThat(deliver("b", 1, holder)).isEqualTo(LeaderFolder.Receipt.TAKEN);
    assertThat(deliver("gpu-1", 1, holder)).isEqualTo(LeaderFolder.Receipt.NOT_LEASED);
  }

  @Test
  void files_that_never_arrive_leave_a_note_that_names_their_node() throws IOException {
    assertThat(deliver("gpu-1", Long.MAX_VALUE, holder)).isEqualTo(LeaderFolder.Receipt.NO_ROOM);

    folder.close();

    assertThat(run.resolve("evaluations/7/0/left-on-node.txt"))
        .content()
        .contains("the node gpu-1");
  }

  @Test
  void after_a_crash_the_next_leader_takes_the_refused_files_once() throws Exception {
    assertThat(deliver("gpu-1", Long.MAX_VALUE, holder)).isEqualTo(LeaderFolder.Receipt.NO_ROOM);
    holder = "nobody-1";
    lead();

    assertThat(deliver("b", 1, holder)).isEqualTo(LeaderFolder.Receipt.NOT_LEASED);
    assertThat(deliver("gpu-1", 1, holder)).isEqualTo(LeaderFolder.Receipt.TAKEN);
    assertThat(deliver("gpu-1", 1, holder)).isEqualTo(LeaderFolder.Receipt.NOT_LEASED);
  }

  @Test
  void a_note_that_cannot_be_written_is_written_later() throws IOException {
    Path obstacle = Files.createFile(run.resolve("evaluations"));
    assertThat(deliver("gpu-1", Long.MAX_VALUE, holder)).isEqualTo(LeaderFolder.Receipt.NO_ROOM);
    Files.delete(obstacle);

    folder.close();

    assertThat(run.resolve("evaluations/7/0/left-on-node.txt")).exists();
  }
}
