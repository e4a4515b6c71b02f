package org.actornas.search.recorder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.FencedOffException;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.controller.Cells;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.schedule.ScriptedSearch;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.controller.task.Finalist;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.runs.KeptFiles;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.strategies.CellSpace;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunStorageTest {
  private static final Identity SEARCH = new Identity("text-1", Map.of("nas.a", "1"));
  private static final PolicySnapshot POLICY =
      new PolicySnapshot(3, Map.of("bias", new float[] {1, Float.MIN_VALUE}));
  private static final BufferSnapshot BUFFER = new BufferSnapshot(2, Cells.cells(0, 5));
  private static final WeightsSnapshot WEIGHTS =
      new WeightsSnapshot(
          7,
          List.of(
              new BlockValue(new BlockName("input"), 5, new float[] {1.5f, -0f}),
              new BlockValue(new BlockName("edge-0-1"), 2, new float[] {Float.NaN})),
          Map.of(
              9L,
              new Outcome.Trained(
                  Double.NaN, 2, 2, new StreamCursor(1, 40, new float[] {0.1f, Float.NaN}))));

  @TempDir private Path run;

  private RunStorage open() throws IOException {
    return open(SEARCH);
  }

  private RunStorage open(Identity search) throws IOException {
    return RunStorage.open(
        run,
        search,
        (keys, checkpoint) -> {},
        CellSpace.of(3),
        Objectives.PERPLEXITY,
        Map.of(),
        "host",
        InstantSource.fixed(RecorderLines.TIME),
        Disk.local(),
        cell -> Optional.empty());
  }

  private static Path save(RunStorage storage, SearchSnapshot search) throws IOException {
    return storage.save(search, POLICY, BUFFER, WEIGHTS, false);
  }

  private static SearchSnapshot snapshot(Phase phase) {
    return ScriptedSearch.of(1, true, 1).playTo(phase).snapshot();
  }

  @Test
  void a_new_run_has_no_checkpoint() throws IOException {
    try (RunStorage storage = open()) {
      assertThat(storage.takeSaved()).isEmpty();
      assertThat(storage.fence().term()).isEqualTo(1);
    }
  }

  @Test
  void a_checkpoint_of_any_phase_comes_back_exactly() throws IOException {
    for (Phase phase : List.of(Phase.SHARED, Phase.CONTROLLER, Phase.MEMORY, Phase.DONE)) {
      SearchSnapshot search = snapshot(phase);
      try (RunStorage storage = open()) {
        storage.files().history(List.of(RecorderLines.evaluated(Phase.CONTROLLER, 0, 50)));
        save(storage, search);
      }

      try (RunStorage storage = open()) {
        SavedSearch saved = storage.takeSaved().orElseThrow();
        assertThat(saved.search()).isEqualTo(search);
        assertThat(saved.policy()).isEqualTo(POLICY);
        assertThat(saved.buffer()).isEqualTo(BUFFER);
        assertThat(saved.weights()).isEqualTo(WEIGHTS);
        assertThat(saved.files()).containsKeys("history.jsonl", "epochs.csv");
      }
    }
    assertThat(Files.readAllLines(run.resolve("history.jsonl"))).hasSize(4);
  }

  private static SearchSnapshot withModelAfter(long minibatches) {
    SearchSnapshot search = snapshot(Phase.DONE);
    Finalist model = model().trained(model().trial(), minibatches);
    var finals =
        new FinalStage.Snapshot(
            new FinalsPlan(1, List.of(), 1, 0, 0), List.of(model), List.of(), 0);
    SearchSnapshot.Phases all = search.phases();
    return new SearchSnapshot(
        search.point(),
        search.bufferSize(),
        search.statistics(),
        new SearchSnapshot.Phases(
            all.training(), all.policy(), all.derivation(), all.retraining(), Optional.of(finals)),
        search.best(),
        search.rungs(),
        search.effort());
  }

  private static Finalist model() {
    return Finalist.entering(
        RecorderLines.evaluated(Phase.CONTROLLER, 0, 50), false, Optional.empty());
  }

  @Test
  void a_checkpoint_waits_for_a_state_and_keeps_the_one_before_a_lost_state() throws Exception {
    Path copies = Files.createDirectories(RunFile.copies(run));
    Path first = Files.createFile(copies.resolve(model().training() + "-1.zip"));
    Path second = Files.createFile(copies.resolve(model().training() + "-2.zip"));
    Path other = Files.createFile(copies.resolve(model().prefix() + "1-1.zip"));
    try (RunStorage storage = open()) {
      save(storage, withModelAfter(3));
      assertThat(second).exists();
      assertThat(first).doesNotExist();

      Path incomplete = Files.createFile(copies.resolve(model().training() + "-4.zip.1"));
      SearchSnapshot later = withModelAfter(4);
      FutureTask<Path> checkpoint = new FutureTask<>(() -> save(storage, later));
      new Thread(checkpoint).start();
      assertThatThrownBy(() -> checkpoint.get(300, TimeUnit.MILLISECONDS))
          .isInstanceOf(TimeoutException.class);
      Path fourth = Files.move(incomplete, copies.resolve(model().training() + "-4.zip"));

      assertThat(checkpoint.get()).exists();
      assertThat(copies.toFile().listFiles()).containsOnly(fourth.toFile(), other.toFile());
    }
  }

  @Test
  void a_checkpoint_deletes_the_copies_of_evaluations_that_have_a_result() throws IOException {
    ScriptedSearch search = ScriptedSearch.of(1, true, 1);
    search.playTo(Phase.CONTROLLER);
    SearchSnapshot none = search.snapshot();
    SearchSnapshot all = search.playTo(Phase.DONE).snapshot();
    Path copies = Files.createDirectories(RunFile.copies(run));
    Path copy = Files.createFile(copies.resolve("0.zip"));
    Path later = Files.createFile(copies.resolve("999-1.zip"));
    Path foreign = Files.createFile(copies.resolve(".nfs0001"));

    try (RunStorage storage = open()) {
      save(storage, none);
      assertThat(copy).exists();
      save(storage, all);
      assertThat(copy).doesNotExist();
      assertThat(later).exists();
      assertThat(foreign).exists();
    }
  }

  @Test
  void a_damaged_checkpoint_is_reported_and_the_one_before_is_read() throws IOException {
    Path newest;
    try (RunStorage storage = open()) {
      save(storage, snapshot(Phase.CONTROLLER));
      storage.files().history(List.of(RecorderLines.evaluated(Phase.CONTROLLER, 0, 50)));
      newest = save(storage, snapshot(Phase.DONE));
    }
    Files.writeString(newest, "x", StandardOpenOption.APPEND);

    try (RunStorage storage = open()) {
      assertThat(storage.takeSaved().orElseThrow().search()).isEqualTo(snapshot(Phase.CONTROLLER));
      assertThat(storage.damaged()).singleElement().asString().contains(newest.toString());
    }
    assertThat(run.resolve("history.jsonl")).isEmptyFile();
  }

  @Test
  void other_settings_another_text_and_a_changed_record_are_rejected_and_change_nothing()
      throws IOException {
    try (RunStorage storage = open()) {
      storage.files().history(List.of(RecorderLines.evaluated(Phase.CONTROLLER, 0, 50)));
      save(storage, snapshot(Phase.CONTROLLER));
    }
    List<Path> before = files();

    assertThatThrownBy(() -> open(new Identity("text-1", Map.of("nas.a", "2"))))
        .isInstanceOf(UnfitFilesException.class)
        .hasMessageContaining("nas.a has changed from 1 to 2");
    assertThatThrownBy(() -> open(new Identity("text-2", SEARCH.settings())))
        .isInstanceOf(UnfitFilesException.class)
        .hasMessageContaining("nas.corpus.path");
    Path history = run.resolve("history.jsonl");
    Files.writeString(history, Files.readString(history).replace("50.0", "40.0"));
    assertThatThrownBy(this::open)
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining("history.jsonl is damaged: its first");

    assertThat(files()).isEqualTo(before);
    assertThat(run.resolve("leader").toFile().list()).containsExactly("1");
  }

  @Test
  void a_run_of_an_earlier_version_is_rejected_with_advice() throws IOException {
    Files.createDirectories(run.resolve("journal"));

    assertThatThrownBy(this::open)
        .isInstanceOf(UnfitFilesException.class)
        .hasMessageContaining("nas resume imports");
  }

  @Test
  void a_history_without_the_folder_of_checkpoints_is_not_replaced() throws IOException {
    Files.writeString(run.resolve("history.jsonl"), "{}\n");

    assertThatThrownBy(this::open)
        .isInstanceOf(UnfitFilesException.class)
        .hasMessageContaining("checkpoints is missing");

    assertThat(run.resolve("history.jsonl")).hasContent("{}");
  }

  @Test
  void a_run_that_was_killed_before_its_first_checkpoint_starts_again() throws IOException {
    try (RunStorage storage = open()) {
      storage.files().history(List.of(RecorderLines.evaluated(Phase.CONTROLLER, 0, 50)));
    }

    open().close();

    assertThat(run.resolve("history.jsonl")).isEmptyFile();
  }

  @Test
  void a_former_leader_cannot_write_to_any_file() throws IOException {
    try (RunStorage old = open()) {
      save(old, snapshot(Phase.CONTROLLER));
      try (RunStorage next = open()) {
        old.files().history(List.of(RecorderLines.evaluated(Phase.CONTROLLER, 0, 50)));

        assertThatThrownBy(() -> save(old, snapshot(Phase.DONE)))
            .isInstanceOf(FencedOffException.class);

        next.files().history(List.of(RecorderLines.evaluated(Phase.CONTROLLER, 0, 60)));
        save(next, snapshot(Phase.MEMORY));
      }
    }

    assertThat(Files.readAllLines(run.resolve("history.jsonl")))
        .singleElement()
        .asString()
        .contains("60.0");
    try (RunStorage storage = open()) {
      assertThat(storage.takeSaved().map(SavedSearch::search)).contains(snapshot(Phase.MEMORY));
    }
  }

  @Test
  void the_last_checkpoint_of_a_search_names_its_policy() throws IOException {
    PolicyFile policy = new PolicyFile(run);
    try (RunStorage storage = open()) {
      save(storage, snapshot(Phase.CONTROLLER));
      assertThat(run.resolve("checkpoints").resolve("policy.json")).doesNotExist();
      storage.save(snapshot(Phase.DONE), POLICY, BUFFER, WEIGHTS, true);
    }

    assertThat(policy.read()).isEqualTo(POLICY);
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(run)) {
      return files.sorted().toList();
    }
  }

  @Test
  void large_weights_are_saved_in_several_parts_and_read_in_order() throws IOException {
    List<BlockValue> blocks = new ArrayList<>(WEIGHTS.blocks());
    blocks.add(1, new BlockValue(new BlockName("embedding"), 1, new float[1 << 24]));
    try (RunStorage storage = open()) {
      Path manifest =
          storage.save(
              snapshot(Phase.CONTROLLER),
              POLICY,
              BUFFER,
              new WeightsSnapshot(7, blocks, Map.of()),
              false);
      assertThat(manifest).content().contains("weights-2");
    }

    try (RunStorage storage = open()) {
      assertThat(storage.takeSaved().orElseThrow().weights().blocks()).isEqualTo(blocks);
    }
  }

  @Test
  void a_checkpoint_keeps_an_empty_store_and_every_bit_of_a_block() throws IOException {
    int signallingNan = 0x7f800001;
    BlockValue state =
        new BlockValue(
            new BlockName("state"), 0, new float[] {Float.intBitsToFloat(signallingNan)});
    BlockValue empty = new BlockValue(new BlockName("empty"), 0, new float[0]);

    assertThat(savedAndRead(List.of())).isEmpty();
    List<BlockValue> read = savedAndRead(List.of(empty, state));

    assertThat(read).containsExactly(empty, state);
    assertThat(Float.floatToRawIntBits(read.get(1).values()[0])).isEqualTo(signallingNan);
  }

  private List<BlockValue> savedAndRead(List<BlockValue> blocks) throws IOException {
    try (RunStorage storage = open()) {
      storage.save(
          snapshot(Phase.SHARED), POLICY, BUFFER, WeightsSnapshot.untrained(blocks), false);
    }
    try (RunStorage storage = open()) {
      return storage.takeSaved().orElseThrow().weights().blocks();
    }
  }

  @Test
  void files_are_deleted_only_once_a_checkpoint_has_the_better_trial() throws IOException {
    Path model =
        Files.createFile(
            Files.createDirectories(RunFile.evaluation(run, 0).resolve("0")).resolve("model"));
    Trial worse = RecorderLines.evaluated(Phase.CONTROLLER, 0, 50);
    Trial better =
        Trial.of(
            1,
            CellSpace.of(3).mutate(worse.architecture(), new Random(1)),
            RecorderLines.evaluated(Phase.CONTROLLER, 1, 40).result());
    try (RunStorage storage = open()) {
      storage.keepOnly(new KeptFiles(run, Objectives.PERPLEXITY, 1));
      storage.record(List.of(worse, better));
      assertThat(model).exists();

      save(storage, snapshot(Phase.CONTROLLER));
      assertThat(model).doesNotExist();
    }
  }
}
