package org.actornas.programs.supernet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.process.Supervisor;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.work.DataParallel;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.TrainingFacts;
import org.actornas.protocol.work.Work;
import org.actornas.transfer.FolderShelf;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.ExplainedFailureException;
import org.actornas.worker.engine.StepMeter;
import org.actornas.worker.engine.UnfitEngineException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The engine with a real process, which needs only Java. */
class SupernetEngineTest {

  private static final Architecture A = Architecture.of(0);
  private static final SearchSpace SPACE =
      new SearchSpace(List.of(new SearchSpace.Decision("use", List.of("a", "b"))));

  @TempDir private Path folder;
  private TrainingRules rules =
      new TrainingRules(new TrainingRules.Rate(1, 0, 1), 0, false, 0, 0, false);
  private int trialMinibatches;
  private Duration timeout = Duration.ofMinutes(1);

  @Test
  void only_changed_blocks_move_in_either_direction() throws IOException {
    try (Engine engine = engine("")) {
      Engine.Training training = train(engine, engine.initialValues(), false);
      Report trained = evaluate(engine);
      engine.install(
          List.of(new BlockValue(new BlockName("a"), 2, new float[] {9, 0, 0, 0, 0, 0})));
      Report scored = engine.score(new Work.Score(List.of(A, A)), 2, () -> {}).reports().get(1);

      assertThat(training.outcome().loss()).isEqualTo(40);
      assertThat(training.deltas()).isEmpty();
      assertThat(training.advanced()).hasToString("[state@-1, a@0]");
      assertThat(trained.numbersByName())
          .isEqualTo(Map.of("accuracy", 1.5, "steps", 3.0, "batch", 5.0));
      assertThat(scored.numbersByName()).isEqualTo(Map.of("accuracy", 9.0, "steps", 3.0));
    }
    assertThat(Files.readAllLines(folder.resolve("program-1/stdout.txt")))
        .containsExactly("reset", "dump", "train", "evaluate", "block a", "evaluate");
  }

  @Test
  void a_trial_with_its_own_model_trains_from_scratch_unless_the_program_rejects_it()
      throws IOException {
    trialMinibatches = 5;
    try (Engine engine = engine("")) {
      List<BlockValue> base = engine.initialValues();
      engine.install(base);
      Report first = evaluate(engine);
      Report rejected =
          engine
              .evaluate(new Work.Evaluate(List.of(Architecture.of(1)), 1), 0, () -> {})
              .reports()
              .get(0);

      assertThat(base).map(BlockValue::name).containsExactly(OpenSupernet.DESCRIPTION);
      assertThat(first.numbersByName())
          .isEqualTo(Map.of("accuracy", 5.0, "steps", 5.0, "batch", 0.0));
      assertThat(rejected.isInvalid()).isTrue();
      assertThat(rejected.numbersByName()).isEqualTo(Map.of("size", 9.0));
      assertThat(evaluate(engine).numbers()).isEqualTo(first.numbers());
      set("data");
      assertThatThrownBy(() -> evaluate(engine)).isInstanceOf(UnfitEngineException.class);
    }
    // the file is complete only when the program has ended
    assertThat(folder.resolve("program-1/stdout.txt"))
        .content()
        .startsWith("reset\nreset\ntrain\nevaluate\nreset\nreset\n");
  }

  @Test
  void a_round_gets_deltas_of_weights_and_a_lost_push_leaves_no_trace() throws IOException {
    try (Engine engine = engine("")) {
      List<BlockValue> base = engine.initialValues();
      Engine.Training lost = train(engine, base, true);

      assertThat(lost.advanced()).hasToString("[state@-1]");
      assertThat(lost.deltas())
          .containsExactly(
              new BlockDelta(
                  new BlockName("a"), 0, Bfloat16.pack(new float[] {1.5f, 0, 0, 0, 0, 0}), 3));
      assertThat(train(engine, base, true)).isEqualTo(lost);
    }
  }

  @Test
  void in_a_round_each_cursor_has_its_own_optimizer() throws IOException {
    try (Engine engine = engine("adam")) {
      List<BlockValue> base = new ArrayList<>(engine.initialValues());
      Engine.Training first = engine.train(inRound(0, false), base, () -> {});
      base.addAll(first.advanced());

      assertThat(first.advanced()).hasToString("[state@-1, nas:cursor-0:optimizer:a@-1]");
      // the loss counts the leases that the optimizer has seen
      assertThat(engine.train(inRound(1, false), base, () -> {}).outcome().loss()).isEqualTo(1);
      assertThat(engine.train(inRound(0, false), base, () -> {}).outcome().loss()).isEqualTo(2);
    }
  }

  @Test
  void in_a_compressed_round_the_optimizer_stays_with_the_worker() throws IOException {
    try (Engine engine = engine("adam")) {
      List<BlockValue> base = new ArrayList<>(engine.initialValues());
      Engine.Training first = engine.train(inRound(0, true), base, () -> {});
      base.addAll(first.advanced());
      engine.install(base);
      evaluate(engine);

      assertThat(first.advanced()).hasToString("[state@-1]");
      assertThat(engine.train(inRound(1, true), base, () -> {}).outcome().loss()).isEqualTo(2);
    }
    assertThat(folder.resolve("program-1/stdout.txt")).content().doesNotContain("optimizer");
  }

  private static Work.TrainShared inRound(int cursor, boolean compressed) {
    return new Work.TrainShared(
        List.of(A), new OpenSupernet().start(cursor), 1, 0, true, compressed);
  }

  @Test
  void a_finalist_of_several_workers_goes_on_from_their_mean() throws IOException {
    List<Long> meetings = new ArrayList<>();
    Engine.Listener other =
        new Engine.Listener() {
          @Override
          public void nearlyDone() {}

          @Override
          public List<BlockDelta> average(long step, List<BlockDelta> deltas) {
            meetings.add(step);
            float[] mean = Bfloat16.pack(new float[] {2, 0, 0, 0, 0, 0});
            return deltas.isEmpty()
                ? deltas
                : List.of(new BlockDelta(new BlockName("a"), 0, mean, 3));
          }
        };
    DataParallel share = new DataParallel(0, 2, 10);
    Work.TrainModel work =
        new Work.TrainModel(List.of(A), "finals-0", false, 0, 0, 40, 80).inTeam(share);
    try (Engine engine = engine("")) {
      Report report = engine.trainModel(work, other).reports().get(0);
      set("nan");
      Report diverged = engine.trainModel(work, other).reports().get(0);

      assertThat(report.numbersByName())
          .isEqualTo(Map.of("accuracy", 6.0, "steps", (double) share.steps(40)));
      assertThat(diverged.failure()).contains("NaN in block a");
      assertThat(meetings).containsExactly(10L, 20L, share.steps(40), 10L);
    }
    set("");
    rules = new TrainingRules(new TrainingRules.Rate(1, 0, 1), 0, false, 0, 0.5f, false);
    try (Engine engine = engine("")) {
      // three mean changes of 2 give the velocities 2, 3 and 3.5
      assertThat(engine.trainModel(work, other).reports().get(0).number("accuracy"))
          .isEqualTo(0.75 * (3 * 2 + 0.5 * 8.5));
    }
  }

  @Tag("integration")
  @Test
  void each_fault_is_named_and_the_repeated_lease_gives_the_same_result() throws IOException {
    Map<String, String> faults =
        Map.of(
            "killed", "SIGKILL, perhaps because memory ran out (exit code 137) before it answered",
            "error", "failed with CUDA out of memory",
            "text", "not JSON: epoch 1",
            "twice", "expected each block once",
            "nan", "the weight NaN in block a",
            "grown", "28 bytes for block a, whose shape [2, 3] has 24");
    try (Engine engine = engine("")) {
      List<BlockValue> base = engine.initialValues();
      Engine.Training right = train(engine, base, false);
      for (Map.Entry<String, String> fault : faults.entrySet()) {
        set(fault.getKey());
        assertThatThrownBy(() -> train(engine, base, false))
            .isInstanceOf(ExplainedFailureException.class)
            .hasMessageContaining(fault.getValue())
            .hasMessageEndingWith(folder.resolve("program-1").toString());
        set("");
        assertThat(train(engine, base, false)).isEqualTo(right);
      }
    }
  }

  @Tag("integration")
  @Test
  void a_silent_program_is_ended() throws IOException {
    timeout = Duration.ofSeconds(2);
    try (Engine engine = engine("silent")) {
      assertThatThrownBy(() -> train(engine, engine.initialValues(), false))
          .hasMessageContaining("no message for 2 s, the evaluation.timeout");
      assertThat(ProcessHandle.current().children())
          .noneMatch(child -> child.info().toString().contains(folder.toString()));
    }
  }

  @Test
  void after_an_interruption_a_new_process_gets_the_weights() throws IOException {
    try (Engine engine = engine("")) {
      train(engine, engine.initialValues(), false);
      Thread.currentThread().interrupt();

      assertThatThrownBy(() -> evaluate(engine)).isInstanceOf(CancellationException.class);
      assertThat(Thread.interrupted()).isTrue();
      assertThat(evaluate(engine).reward()).isEqualTo(1.5);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "early|exit code 1 before it connected to NAS_CHANNEL. Its stderr ends with: No module named torch",
        "version|but this search needs version 1 of the protocol",
        "negative|block a has the shape [-1]"
      })
  void a_program_that_cannot_begin_says_why(String fault, String message) throws IOException {
    try (Engine engine = engine(fault)) {
      assertThatThrownBy(engine::initialValues).hasMessageContaining(message);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "transposed|block 'a' is [3, 2] here, but [2, 3]",
        "data|: 'data' is new here, but old"
      })
  void a_program_that_differs_from_the_first_is_unfit(String fault, String message)
      throws IOException {
    try (Engine first = engine("");
        Engine second = engine("")) {
      second.install(first.initialValues());
      set(fault);

      assertThatThrownBy(() -> evaluate(second))
          .isInstanceOf(UnfitEngineException.class)
          .hasMessageContaining(message);
    }
  }

  @Test
  void a_missing_objective_fails_the_task_but_one_that_is_not_finite_only_the_trial()
      throws IOException {
    try (Engine engine = engine("null")) {
      assertThat(evaluate(engine).failure()).contains("accuracy NaN");
      set("name");
      assertThatThrownBy(() -> evaluate(engine))
          .hasMessageContaining("no number \"accuracy\", but \"acc\"");
    }
  }

  @Test
  void a_finalist_ends_alike_from_its_saved_state_and_without_it() throws IOException {
    try (Engine engine = engine("")) {
      train(engine, engine.initialValues(), false);
      Report recomputed = leg(engine, 0, 2, 4);
      Report half = leg(engine, 0, 0, 2);
      Report whole =
          engine.trainModel(Work.TrainModel.retraining(List.of(A)), () -> {}).reports().get(0);
      FolderShelf.in(folder).load("finals-0-4", folder.resolve("winner"), () -> {});

      assertThat(half.reward()).isEqualTo(1.75);
      assertThat(whole.reward()).isEqualTo(2.5);
      assertThat(leg(engine, 0, 2, 4)).isEqualTo(recomputed);
      assertThat(recomputed.numbersByName())
          .isEqualTo(Map.of("accuracy", 2.5, "steps", 4.0, "test_accuracy", 7.0));
      assertThat(folder.resolve("winner/best/weights.safetensors")).hasContent("model");
      assertThat(folder.resolve("winner/best/result.json")).content().contains("test_accuracy");
      assertThat(evaluate(engine).reward()).as("with the shared weights again").isEqualTo(1.5);
    }
    assertThat(folder.resolve("program-1/stdout.txt"))
        .content()
        .contains("evaluate\nblock a\nblock state\ntrain");
  }

  @Test
  void a_training_reports_each_step_stops_on_request_and_stays_in_its_program() throws IOException {
    List<StepMeter.Steps> tallies = new ArrayList<>();
    Engine.Listener worker =
        new Engine.Listener() {
          @Override
          public void nearlyDone() {}

          @Override
          public void stepped(StepMeter.Steps steps) {
            tallies.add(steps);
          }

          @Override
          public boolean endsEarly() {
            return tallies.size() >= 3;
          }
        };
    Files.createFile(folder.resolve("stop-2"));
    try (Engine engine = engine("keeps")) {
      Outcome.Evaluated first =
          engine.trainModel(new Work.TrainModel(List.of(A), "finals-0", false, 0, 0, 8, 8), worker);
      Report last =
          engine
              .trainModel(
                  new Work.TrainModel(List.of(A), "finals-0", false, 0, 3, 8, 8).continuing(),
                  () -> {})
              .reports()
              .get(0);

      assertThat(first.untrained()).isEqualTo(5);
      assertThat(tallies.subList(0, 3))
          .containsExactly(
              new StepMeter.Steps(1, 1, 0, 0, 1, false),
              new StepMeter.Steps(2, 1, 0, 1, 0.875, false),
              new StepMeter.Steps(3, 1, 0, 2, 0.75, false));
      assertThat(last.reward()).as("the sum of all eight rates").isEqualTo(4.5);
    }
    assertThat(Files.readAllLines(folder.resolve("program-1/stdout.txt")))
        .containsExactly(
            "reset",
            "train",
            "stop",
            "changes",
            "evaluate",
            "train",
            "changes",
            "evaluate",
            "changes",
            "export");
  }

  @Test
  void each_saved_state_has_the_model_of_the_best_validation() throws IOException {
    rules = new TrainingRules(new TrainingRules.Rate(1, 0, 1), 0, false, 0, 0, false);
    try (Engine engine = engine("overfits")) {
      for (int from : List.of(0, 15, 60)) {
        int until = from == 0 ? 15 : from + 45;
        engine.trainModel(
            new Work.TrainModel(List.of(A), "finals-0", false, 0, from, until, 400), () -> {});
        assertThat(FolderShelf.in(folder).await("finals-0", until, () -> {})).isEqualTo(until);
        FolderShelf.in(folder).load("finals-0-" + until, folder.resolve("at-" + until), () -> {});
      }
    }

    assertThat(folder.resolve("at-15/latest/weights.safetensors")).hasContent("after 15");
    assertThat(folder.resolve("at-105/latest/weights.safetensors")).hasContent("after 20");
    assertThat(folder.resolve("finals-program-1")).doesNotExist();
  }

  @Test
  void an_extracted_finalist_is_validated_before_its_first_step_and_trials_do_not_see_it()
      throws IOException {
    rules = new TrainingRules(new TrainingRules.Rate(1, 0, 1), 0, false, 0, 0, true);
    try (Engine engine = engine("")) {
      List<BlockValue> base = engine.initialValues();
      engine.install(base);
      Report untrained = evaluate(engine);
      leg(engine, 0, 0, 2);

      assertThat(base).map(BlockValue::name).containsExactly(OpenSupernet.DESCRIPTION);
      assertThat(evaluate(engine).numbers()).isEqualTo(untrained.numbers());
    }
    assertThat(Files.readAllLines(folder.resolve("program-1/stdout.txt")))
        .startsWith("reset", "evaluate", "reset", "evaluate", "train")
        .endsWith("reset", "evaluate");
  }

  @Test
  void a_finalist_that_diverges_fails_and_restarts_at_half_the_rate() throws IOException {
    try (Engine engine = engine("nan")) {
      assertThat(leg(engine, 0, 0, 4).failure()).contains("NaN in block a");
      set("skips");
      assertThat(leg(engine, 0, 0, 4).failure()).endsWith("skipped 1 of 4 steps");
      set("");
      assertThat(leg(engine, 1, 0, 4).reward()).isEqualTo(1.25);
    }
  }

  @ParameterizedTest
  @CsvSource({"15", "20", "150"})
  void a_finalist_ends_with_its_best_weights_wherever_a_lease_ends(int pause) throws IOException {
    rules = new TrainingRules(new TrainingRules.Rate(1, 0, 1), 0, false, 0, 0, false);
    try (Engine engine = engine("overfits")) {
      Report last = Report.failed("no lease");
      for (int from : List.of(0, pause)) {
        Work.TrainModel work =
            new Work.TrainModel(
                List.of(A), "finals-0", false, 0, from, from == 0 ? pause : 400, 400);
        last = engine.trainModel(work, () -> {}).reports().get(0);
      }
      FolderShelf.in(folder).load("finals-0-400", folder.resolve("winner"), () -> {});

      assertThat(last.facts()).contains(new TrainingFacts(20, true, 1, true));
      assertThat(SupernetResult.read(folder.resolve("winner")).orElseThrow().text())
          .endsWith("minibatch 20")
          .doesNotContain("nas.");
      assertThat(folder.resolve("winner/best/steps")).hasContent("20 20");
    }
  }

  @Test
  void a_finalist_is_validated_with_its_average_until_its_last_step() throws IOException {
    rules = new TrainingRules(new TrainingRules.Rate(1, 0, 1), 0, true, 0, 0, false);
    try (Engine engine = engine("averages")) {
      assertThat(leg(engine, 0, 0, 2).number("batch")).isEqualTo(1);
      assertThat(leg(engine, 0, 2, 4).number("batch")).isZero();
    }
  }

  @Test
  void shared_weights_and_finalists_warm_up_to_the_factor_on_the_rate() throws IOException {
    rules = new TrainingRules(new TrainingRules.Rate(64, 63, 1), 0, false, 0, 0, false);
    try (Engine engine = engine("")) {
      train(engine, engine.initialValues(), false);

      assertThat(evaluate(engine).reward()).isEqualTo(0.5 * (41 + 42 + 43));
      assertThat(leg(engine, 0, 0, 4).reward()).isEqualTo(1 + 2 * 0.75 + 3 * 0.5 + 4 * 0.25);
    }
  }

  @Test
  void a_finalist_with_another_rate_takes_longer_steps() throws IOException {
    List<Report.NamedNumber> rate = List.of(new Report.NamedNumber(Work.TrainModel.OTHER_RATE, 4));
    try (Engine engine = engine("")) {
      Work.TrainModel work = new Work.TrainModel(List.of(A), "finals-9", false, 0, 0, 4, 4, rate);

      assertThat(engine.trainModel(work, () -> {}).reports().get(0).reward())
          .isEqualTo(4 * leg(engine, 0, 0, 4).reward());
    }
  }

  private static Report leg(Engine engine, int restarts, long from, long until) {
    return engine
        .trainModel(
            new Work.TrainModel(List.of(A), "finals-" + restarts, false, restarts, from, until, 4),
            () -> {})
        .reports()
        .get(0);
  }

  private static Engine.Training train(Engine engine, List<BlockValue> base, boolean inRound) {
    return engine.train(
        new Work.TrainShared(List.of(A, A, A), new OpenSupernet().start(0), 0.5f, 40, inRound),
        base,
        () -> {});
  }

  private static Report evaluate(Engine engine) {
    return engine.evaluate(new Work.Evaluate(List.of(A), 5), 1, () -> {}).reports().get(0);
  }

  private void set(String fault) throws IOException {
    Files.writeString(folder.resolve("fault"), fault);
  }

  private Engine engine(String fault) throws IOException {
    set(fault);
    List<String> command =
        List.of(
            System.getProperty("java.home") + "/bin/java",
            "-XX:TieredStopAtLevel=1",
            CountingProgram.class.getName(),
            folder.toString());
    ProgramSettings program =
        new ProgramSettings(
            command,
            timeout,
            1,
            1 << 20,
            new ProgramSettings.Folders(folder, ProgramSettings.WorkingDirectory.START, false));
    return new SupernetEngine(
        new SupernetChannel(
            new Supervisor(
                program, Map.of("CLASSPATH", System.getProperty("java.class.path")), () -> {}),
            folder),
        new SupernetEngine.Settings(
            new SupernetProblem.Training(1, 4, trialMinibatches, rules, "", Caller.NONE),
            new Objectives(
                new Objective("accuracy", Objective.Goal.MAX, -1), Objectives.Span.STAGE),
            SPACE::json,
            FolderShelf.in(folder),
            () -> {}),
        folder);
  }
}
