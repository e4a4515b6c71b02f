package org.actornas.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.actornas.checkpoint.Disk;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.files.TrialFiles;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.weights.WeightsAddress;
import org.actornas.protocol.work.Report;
import org.actornas.transfer.FolderCopier;
import org.actornas.transfer.LeaderFolder;
import org.actornas.transfer.TransferSettings;
import org.actornas.transfer.WeightsServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests evaluations that move between worker nodes without a shared folder. */
@Timeout(60)
class PortableProgramTest {
  /** Reports its saved count. Before its node is lost, it adds ten to that count and waits. */
  private static final String COUNTING =
      """
      from=$(cat count || echo 0)
      if rm ../../lost; then
        echo $((from + 10)) > count
        echo "{\\"step\\": $((from + 10)), \\"reward\\": 1}"
        sleep 50
      fi
      echo "{\\"reward\\": $from}"
      """;

  private final ActorTestKit kit = ActorTestKit.create();
  private final List<String> taken = new CopyOnWriteArrayList<>();

  @TempDir private Path dir;
  private WeightsServer leader;
  private FolderCopier copier;
  private String script = COUNTING;
  private volatile boolean isLeased = true;
  private volatile long room = Long.MAX_VALUE;

  private final class Leader implements LeaderFolder {
    @Override
    public Path copies() {
      return dir.resolve("copies");
    }

    @Override
    public Receipt receive(Delivery delivery, Arrival files) throws IOException {
      if (!isLeased || delivery.bytes() > room) {
        return isLeased ? Receipt.NO_ROOM : Receipt.NOT_LEASED;
      }
      Disk.deleteAny(dir.resolve("home"));
      files.unpack(dir.resolve("home"));
      taken.add(delivery.evaluation());
      return Receipt.TAKEN;
    }
  }

  @BeforeEach
  void listen() throws IOException {
    Duration patience = Duration.ofSeconds(20);
    TransferSettings settings =
        new TransferSettings(1 << 20, 1 << 20, patience, patience, patience, Optional.empty());
    leader =
        WeightsServer.listen(
            kit.system(),
            kit.<WeightsProtocol>createTestProbe().ref(),
            new WeightsAddress("localhost", 0, "key"),
            settings,
            new Leader());
    copier = new FolderCopier(leader.address(), settings, "node");
  }

  @AfterEach
  void close() throws IOException {
    leader.close();
    kit.shutdownTestKit();
  }

  private PortableProgram on(String node, Duration interval) {
    ProgramSettings settings =
        new ProgramSettings(List.of("sh", "-c", script), Duration.ofMinutes(1), 1, 100_000);
    return new PortableProgram(
        Programs.of(settings, dir.resolve(node), Map.of(), () -> {}),
        new TrialFiles(copier, 5000),
        interval,
        () -> {},
        System::nanoTime);
  }

  /** Runs the program, and loses its node once the leader has a copy with this count. */
  private void lose(String node, int count) throws IOException {
    Files.createFile(dir.resolve("lost"));
    PortableProgram lost = on(node, Duration.ZERO);
    Future<Report> run = CompletableFuture.supplyAsync(() -> lost.run("7", "{}", (_, _) -> {}));
    try (lost) {
      await().atMost(Duration.ofSeconds(40)).ignoreExceptions().until(() -> copiedCount() == count);
    }
    assertThatThrownBy(run::get).hasRootCauseInstanceOf(CancellationException.class);
  }

  private int copiedCount() throws IOException {
    try (FileSystem copy = FileSystems.newFileSystem(dir.resolve("copies/7.zip"))) {
      return Integer.parseInt(Files.readString(copy.getPath("count")).strip());
    }
  }

  private Report end(String node) {
    return end(node, "7");
  }

  private Report end(String node, String name) {
    try (PortableProgram program = on(node, Duration.ofMinutes(1))) {
      return program.run(name, "{}", (step, report) -> {});
    }
  }

  @Test
  void a_program_continues_on_another_node() throws IOException {
    lose("node-1", 10);
    lose("node-2", 20);

    // node-1 still has an outdated folder
    assertThat(end("node-1").reward()).isEqualTo(20);
  }

  @Test
  void without_a_copy_it_begins_again() throws IOException {
    lose("node-1", 10);
    Files.write(
        dir.resolve("copies/7.zip"),
        Arrays.copyOf(Files.readAllBytes(dir.resolve("copies/7.zip")), 50));
    assertThat(end("node-2").reward()).isZero();
    assertThat(dir.resolve("node-2")).isDirectoryNotContaining("glob:**.copy");
  }

  @Test
  void the_files_of_a_trial_move_to_the_leader_and_a_failure_names_them_there() {
    script = "mkdir a; echo weights > a/model; echo sorry >&2; exit 1";
    assertThat(end("node").failure()).contains("(evaluations/7/stderr.txt ends with: sorry)");
    assertThat(dir.resolve("home/a/model")).hasContent("weights");
    assertThat(dir.resolve("node")).isEmptyDirectory();
  }

  @Test
  void files_above_a_limit_stay_on_the_node_and_are_named() {
    script = "head -c 3000 /dev/zero > small; head -c 4000 /dev/zero > large; echo '{\"loss\": 1}'";
    assertThat(end("node").isComplete()).isTrue();
    assertThat(dir.resolve("home/small")).hasSize(3000);
    assertThat(dir.resolve("home/left-on-node.txt"))
        .content()
        .endsWith("evaluation.max-files is 5,000.\ncause=limit node=node\nlarge\n");
    room = 2000;
    assertThat(end("node").isComplete()).isTrue();
    assertThat(dir.resolve("home/left-on-node.txt"))
        .content()
        .endsWith("free disk space.\ncause=undelivered node=node\nsmall\nlarge\n");
    assertThat(dir.resolve("node/7/large")).hasSize(4000);
  }

  @Test
  void a_node_without_the_lease_or_a_leader_reports_no_result_and_keeps_its_files()
      throws IOException {
    script = "touch model; echo '{\"loss\": 1}'";
    isLeased = false;
    assertThatThrownBy(() -> end("node")).isInstanceOf(CancellationException.class);
    leader.close();
    assertThatThrownBy(() -> end("node")).isInstanceOf(CancellationException.class);
    assertThat(dir.resolve("node/7/model")).exists();
    assertThat(dir.resolve("node/7/left-on-node.txt")).doesNotExist();
  }

  @Test
  void the_output_arrives_while_a_trial_runs_and_its_files_when_it_is_stopped_early() {
    script =
        "touch model; until [ -f ../../home/stdout.txt ]; do sleep 0.1; done; echo '{\"step\": 1, \"loss\": 1}'; sleep 50";
    Thread worker = Thread.currentThread();
    try (PortableProgram program = on("node", Duration.ofMinutes(1))) {
      assertThatThrownBy(() -> program.run("7", "{}", (step, report) -> worker.interrupt()))
          .isInstanceOf(CancellationException.class);
      assertThat(Thread.interrupted()).isTrue();
    }
    assertThat(dir.resolve("home/model")).exists();
  }

  @Test
  void files_that_found_no_room_arrive_when_there_is_room_again() throws Exception {
    script = "echo weights > model; echo '{\"loss\": 1}'";
    room = 0;
    try (PortableProgram program = on("node", Duration.ofMinutes(1))) {
      assertThat(program.run("7", "{}", (step, report) -> {}).isComplete()).isTrue();
      assertThat(dir.resolve("home")).doesNotExist();

      room = Long.MAX_VALUE;
      kit.createTestProbe()
          .awaitAssert(
              Duration.ofSeconds(30),
              () -> assertThat(dir.resolve("node/7/left-on-node.txt")).doesNotExist());
    }

    assertThat(dir.resolve("home/model")).hasContent("weights");
    assertThat(dir.resolve("home/left-on-node.txt")).doesNotExist();
  }

  @Test
  void the_next_worker_of_a_node_sends_the_files_that_still_wait() {
    script = "echo weights > model; head -c 6000 /dev/zero > large; echo '{\"loss\": 1}'";
    room = 0;
    try (PortableProgram program = on("node", Duration.ofMinutes(1))) {
      for (String name :
          List.of("7/0", "7/1")) { // the second result offers the first files in vain
        assertThat(program.run(name, "{}", (step, report) -> {}).isComplete()).isTrue();
      }
    }

    room = Long.MAX_VALUE;
    assertThat(end("node", "8").isComplete()).isTrue();

    assertThat(taken).contains("7/0", "7/1");
  }
}
