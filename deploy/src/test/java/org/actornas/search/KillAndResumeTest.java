package org.actornas.search;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.deploy.command.SmallSearch;
import org.actornas.runs.RunFacts;
import org.actornas.search.recorder.PolicyFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a search has the same result even if it is killed or stopped and then resumed. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("integration")
class KillAndResumeTest {
  private static final int EPOCHS = 20;

  @TempDir private static Path folder;
  private static Path whole;

  /** The folder of a killed search, renamed after the kill. */
  private static Path killed;

  private static final List<Process> processes = new ArrayList<>();

  @BeforeAll
  static void run_one_search_in_peace_and_kill_another() throws Exception {
    SmallSearch.Ended ended =
        SmallSearch.nas(
            folder,
            "run",
            "--workers=2",
            "--run-id",
            "whole",
            "--epochs",
            Integer.toString(EPOCHS));
    assertThat(ended.code()).as(ended.err()).isZero();
    whole = folder.resolve("whole");
    killed = Files.move(killedAfterTwoEpochs("before"), folder.resolve("killed"));
  }

  @AfterEach
  void leave_no_process() throws Exception {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void a_search_that_is_killed_in_each_activity_has_the_result_of_an_undisturbed_one()
      throws Exception {
    assertKillsChangeNothing(
        List.of(Moment.WRITING, Moment.RECOVERING, Moment.WORKING), new SplittableRandom(1));
  }

  @Tag("slow")
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  @Test
  void a_search_that_is_killed_fifty_times_has_the_result_of_an_undisturbed_one() throws Exception {
    SplittableRandom random = new SplittableRandom();
    Moment[] all = Moment.values();
    assertKillsChangeNothing(random.ints(50, 0, all.length).mapToObj(i -> all[i]).toList(), random);
  }

  /**
   * Kills searches at these moments, resumes them, and compares the result of each one. A write
   * often ends before the kill arrives, so such kills are repeated until one has interrupted a
   * write.
   */
  private void assertKillsChangeNothing(List<Moment> moments, SplittableRandom random)
      throws Exception {
    Deque<Moment> remaining = new ArrayDeque<>(moments);
    boolean hasHitAWrite = false;
    int misses = 0;
    for (int search = 1; !remaining.isEmpty(); search++) {
      Path run = folder.resolve("killed-" + moments.size() + "-" + search);
      Process process = run(run.getFileName().toString());
      boolean isComplete = false;
      for (int starts = 1; !isComplete && !remaining.isEmpty(); starts++) {
        Moment moment = remaining.getFirst();
        if (!waitFor(moment, run, process, starts, random)) {
          break;
        }
        process.destroyForcibly().waitFor();
        hasHitAWrite |= isWriting(run);
        if (hasHitAWrite || moment != Moment.WRITING) {
          remaining.removeFirst();
        } else {
          assertThat(++misses).as("kills that missed the writing of a checkpoint").isLessThan(30);
        }
        isComplete = Files.exists(run.resolve("run.json")); // a search writes this file last
        process = isComplete || remaining.isEmpty() ? process : resume(run);
      }
      if (!isComplete && remaining.isEmpty()) {
        finish(run);
      } else if (!isComplete) {
        assertThatItEnds(process);
      }
      assertThatItIsAsTheWholeOne(run);
    }
  }

  /** The activities during which a process is killed. */
  private enum Moment {
    RECOVERING,
    WORKING,
    WRITING
  }

  /** Whether the leader's folder contains a temporary file. */
  private static boolean isWriting(Path run) throws IOException {
    for (Path leader : Disk.list(run.resolve("leader"))) {
      if (!Disk.list(leader).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Waits for a random time in an activity. Returns false if the process has ended.
   *
   * @param starts the number of processes that have worked on the run, including this one
   */
  private static boolean waitFor(
      Moment moment, Path run, Process process, int starts, SplittableRandom random)
      throws Exception {
    int saved = logged(run, "checkpoint-written");
    if (!waitFor(run, process, "devices-found", starts)) {
      return false;
    }
    if (moment != Moment.RECOVERING && !waitFor(run, process, "checkpoint-written", saved + 1)) {
      return false;
    }
    Thread.sleep(random.nextInt(500));
    while (moment == Moment.WRITING && process.isAlive() && !isWriting(run)) {
      Thread.onSpinWait();
    }
    return process.isAlive();
  }

  @Tag("slow")
  @Test
  void a_search_continues_after_its_process_was_suspended() throws Exception {
    Path run = folder.resolve("suspended");
    Process process = run("suspended", "workers.lease-timeout=4s", "workers.stall-timeouts=2");
    assertThat(waitFor(run, process, "checkpoint-written", 1)).isTrue();

    signal("STOP", process);
    Thread.sleep(10_000); // longer than the stall timeout
    signal("CONT", process);

    assertThatItEnds(process);
    assertThat(logged(run, "lease-lost")).isZero();
    assertThatItIsAsTheWholeOne(run);
  }

  private static void signal(String name, Process process) throws Exception {
    Process kill =
        new ProcessBuilder("kill", "-" + name, Long.toString(process.pid())).inheritIO().start();
    assertThat(kill.waitFor()).isZero();
  }

  @Test
  void a_run_with_files_of_another_search_is_not_resumed() throws Exception {
    Path withoutParts = SmallRuns.copy(killed, folder.resolve("without-parts"));
    for (Path part : files(withoutParts, ".bin")) {
      Files.delete(part);
    }
    assertThatItIsRejected(withoutParts, ".bin");

    Path edited = SmallRuns.copy(killed, folder.resolve("edited"));
    Path config = edited.resolve("config.conf");
    Files.writeString(
        config, Files.readString(config).replace("final-samples = ", "final-samples = 1"));
    assertThatItIsRejected(edited, "nas.search.final-samples has changed from ");

    Path foreign = SmallRuns.copy(killed, folder.resolve("foreign"));
    Path history = foreign.resolve("history.jsonl");
    Files.writeString(
        history, Files.readString(history).replaceFirst("\"epoch\":1", "\"epoch\":2"));
    assertThatItIsRejected(foreign, "history.jsonl");
  }

  @Test
  void a_renamed_run_with_a_damaged_checkpoint_resumes_from_the_one_before() throws Exception {
    Path damaged = SmallRuns.copy(killed, folder.resolve("damaged"));
    List<Path> manifests = files(damaged, ".json");
    assertThat(manifests).hasSizeGreaterThan(1);
    Files.writeString(manifests.get(manifests.size() - 1), "{}");

    finish(damaged);

    assertThat(logged(damaged, "checkpoint-damaged")).isEqualTo(1);
    assertThat(logged(damaged, "search-resumed")).isEqualTo(1);
    assertThatItIsAsTheWholeOne(damaged);
  }

  private static Path killedAfterTwoEpochs(String id) throws Exception {
    Process process = run(id);
    assertThat(waitFor(folder.resolve(id), process, "epoch-finished", 2)).isTrue();
    int saved = logged(folder.resolve(id), "checkpoint-written");
    assertThat(waitFor(folder.resolve(id), process, "checkpoint-written", saved + 2)).isTrue();
    process.destroyForcibly().waitFor();
    return folder.resolve(id);
  }

  /** Lists the files of the checkpoints, oldest first. */
  private static List<Path> files(Path run, String suffix) throws IOException {
    try (Stream<Path> files = Files.list(run.resolve("checkpoints"))) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }

  private static void assertThatItIsRejected(Path run, String reason) throws IOException {
    byte[] history = Files.readAllBytes(run.resolve("history.jsonl"));

    for (int attempt = 1; attempt <= 2; attempt++) {
      SmallSearch.Ended ended = SmallSearch.plain("run", "--resume", run.toString());

      assertThat(ended.code()).as(ended.err()).isEqualTo(7);
      assertThat(ended.err()).contains(reason);
      assertThat(run.resolve("history.jsonl")).hasBinaryContent(history);
    }
  }

  @Tag("slow")
  @Test
  void a_stopped_run_can_be_resumed() throws Exception {
    Path stopped = folder.resolve("stopped");
    Process process = run("stopped");
    assertThat(waitFor(stopped, process, "epoch-finished", 1)).isTrue();
    process.destroy(); // SIGTERM
    assertThat(process.waitFor()).as(output()).isEqualTo(143);
    assertThat(RunFacts.read(stopped).complete()).isFalse();

    finish(stopped);

    assertThat(RunFacts.read(stopped).complete()).isTrue();
    assertThatItIsAsTheWholeOne(stopped);
  }

  /** Resumes a run in this process, which is faster if no further kill follows. */
  private static void finish(Path run) {
    SmallSearch.Ended ended = SmallSearch.plain("run", "--resume", run.toString());
    assertThat(ended.code()).as(ended.err()).isZero();
  }

  private static void assertThatItEnds(Process process) throws Exception {
    assertThat(process.waitFor()).as(output()).isZero();
  }

  private static void assertThatItIsAsTheWholeOne(Path run) throws IOException {
    assertThat(history(run)).isEqualTo(history(whole));
    assertThat(epochs(run)).isEqualTo(epochs(whole));
    assertThat(new PolicyFile(run).read()).isEqualTo(new PolicyFile(whole).read());
    assertThat(weights(run)).isEqualTo(weights(whole));
    assertThat(best(run)).isEqualTo(best(whole));
  }

  /** Waits for a number of log lines. Returns false if the process has ended. */
  private static boolean waitFor(Path run, Process process, String kind, int lines)
      throws Exception {
    while (process.isAlive()) {
      if (logged(run, kind) >= lines) {
        return true;
      }
      Thread.sleep(25); // the file may not exist yet
    }
    return false;
  }

  /** Counts log lines of a kind; an empty kind matches all. */
  private static int logged(Path run, String kind) throws IOException {
    Path log = run.resolve("logs").resolve("local.jsonl");
    if (!Files.exists(log)) {
      return 0;
    }
    try (Stream<String> lines = Files.lines(log)) {
      return (int) lines.filter(line -> line.contains(kind)).count();
    }
  }

  private static Process run(String id, String... settings) throws IOException {
    List<String> arguments =
        SmallSearch.arguments(
            folder,
            "run",
            "--workers=2",
            "--run-id",
            id,
            "--epochs",
            Integer.toString(EPOCHS),
            "--set",
            "checkpoint.interval=100ms");
    for (String setting : settings) {
      arguments.addAll(List.of("--set", setting));
    }
    return begun(arguments);
  }

  private static Process resume(Path run) throws IOException {
    return begun(List.of("run", "--resume", run.toString()));
  }

  private static Process begun(List<String> arguments) throws IOException {
    Process process = SmallSearch.process(folder.resolve("output.txt"), arguments);
    processes.add(process);
    return process;
  }

  private static String output() throws IOException {
    return Files.readString(folder.resolve("output.txt"));
  }

  /** Returns the history without its timings and the names of the workers. */
  private static List<String> history(Path run) throws IOException {
    return Files.readAllLines(run.resolve("history.jsonl")).stream()
        .map(line -> line.replaceAll(",\"(time|worker)\":\"[^\"]*\"", ""))
        .toList();
  }

  /** Returns the epoch records without their timings. */
  private static List<String> epochs(Path run) throws IOException {
    return Files.readAllLines(run.resolve("epochs.csv")).stream()
        .map(line -> line.replaceFirst(",[^,]*,[^,]*((,[^,]*){3})$", "$1"))
        .toList();
  }

  /** SHA-256 of the policy, the weights and their momentum in the last checkpoint. */
  private static JsonNode weights(Path run) throws IOException {
    List<Path> manifests =
        files(run, ".json").stream().filter(KillAndResumeTest::isManifest).toList();
    ObjectNode parts =
        (ObjectNode)
            JsonMapper.builder()
                .build()
                .readTree(Files.readString(manifests.get(manifests.size() - 1)))
                .path("parts");
    parts.remove("state");
    assertThat(parts.fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("policy", "weights", "optimizer", "momentum");
    return parts;
  }

  private static boolean isManifest(Path file) {
    return file.getFileName().toString().startsWith("checkpoint-");
  }

  private static String best(Path run) throws IOException {
    return Files.readString(run.resolve("best").resolve("architecture.json"));
  }
}
