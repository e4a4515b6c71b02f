package org.actornas.controller.finals;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.controller.schedule.SmallSchedule;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Selection;
import org.actornas.runs.plan.Variant;
import org.actornas.runs.plan.Variants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FinalsTest {

  private static final FinalsPlan PLAN = new FinalsPlan(5, 50, 1000, 300);
  private static final SmallFinals PACE = pace(Variants.NONE);

  private static SmallFinals pace(Variants variants) {
    return new SmallFinals(new FinalsPlan.Limits(1, 0.2f, 5, 300), variants);
  }

  private final List<Trial> history = new ArrayList<>();
  private final List<Task.ModelTraining> done = new ArrayList<>();

  private static Trial candidate(int number, int... decisions) {
    return new Trial(
        new Trial.Position(Phase.DERIVATION, 2, number),
        Architecture.of(decisions),
        Objective.PERPLEXITY.report(50 + number, 0),
        new Trial.Origin(1, "w", 3, 4));
  }

  private static Optional<FinalStage> among(
      List<Trial> scored, Objectives objectives, FinalsPlan plan) {
    return PACE.among(scored, List.of(), Optional.empty(), objectives, plan);
  }

  /** Plays the finals in a random order, and restores them from a snapshot after each task. */
  private FinalStage play(long seed, ToDoubleFunction<Task.ModelTraining> perplexity) {
    FinalStage finals =
        among(
                IntStream.range(0, 9).mapToObj(i -> candidate(i, i)).toList(),
                Objectives.PERPLEXITY,
                PLAN)
            .orElseThrow();
    return play(finals, seed, perplexity);
  }

  private FinalStage play(
      FinalStage finals, long seed, ToDoubleFunction<Task.ModelTraining> perplexity) {
    return play(finals, PACE, seed, perplexity);
  }

  private FinalStage play(
      FinalStage finals,
      SmallFinals pace,
      long seed,
      ToDoubleFunction<Task.ModelTraining> perplexity) {
    long next = finals.plan(0).size();
    Random random = new Random(seed);
    while (!finals.openTasks().isEmpty()) {
      assertThat(finals.result()).isEmpty();
      assertThat(history).noneMatch(Objectives.PERPLEXITY::isWinner);
      Task.ModelTraining task = finals.openTasks().get(random.nextInt(finals.openTasks().size()));
      Effects effects =
          finals.finish(
              new SearchEvent.ModelTrained(
                  task, "w", Objective.PERPLEXITY.report(perplexity.applyAsDouble(task), 0)),
              next);
      next += effects.tasks().size();
      history.addAll(effects.history());
      done.add(task);
      finals = pace.restored(Objectives.PERPLEXITY, finals.snapshot());
    }
    return finals;
  }

  /** Reverses the order of the shared weights. */
  private static double reversed(Task.ModelTraining task) {
    return 40.0 - task.finalist().number();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void the_better_half_goes_on_in_whatever_order_the_results_arrive(long seed) {
    FinalStage finals = play(seed, FinalsTest::reversed);

    assertThat(
            done.stream()
                .collect(
                    Collectors.toMap(
                        task -> task.finalist().number(), Task.ModelTraining::until, Math::max)))
        .isEqualTo(Map.of(0L, 50L, 1L, 50L, 2L, 100L, 3L, 200L, 4L, 1000L, -1L, 1000L));
    assertThat(done).allMatch(task -> task.until() - task.finalist().done() <= 300);
    assertThat(finals.count().done()).isEqualTo(2400).isEqualTo(finals.count().total());
    assertThat(history).hasSize((int) PLAN.trials());
    assertThat(Objectives.PERPLEXITY.rank(Objectives.PERPLEXITY.deciding(history, 2)).all())
        .extracting(Ranking.Entry::step)
        .containsExactly(4L, 3L, 2L, 1L, 0L);
    assertThat(finals.result().orElseThrow().winner().state()).isEqualTo("finals-2-5-0-1000");
  }

  @ParameterizedTest
  @CsvSource({"0.05, 1", "0.15, 0"})
  void a_candidate_replaces_the_usual_design_only_if_its_lead_exceeds_its_error(
      double error, long chosen) {
    Report lucky = Report.of(0.6, List.of(new Report.NamedNumber(FinalStage.PAIRED_ERROR, error)));
    List<Trial> scored =
        List.of(
            Trial.of(0, Architecture.of(0), Report.of(0.5, List.of())),
            Trial.of(1, Architecture.of(1), lucky));
    FinalsPlan plan = new FinalsPlan(1, 50, 50, 300).withYardstick(false);

    assertThat(among(scored, Objectives.REWARD, plan).orElseThrow().snapshot().all())
        .extracting(Finalist::number)
        .containsExactly(chosen);
  }

  @ParameterizedTest
  @CsvSource({"800, 100", "20, 10"})
  void with_trained_weights_the_given_length_is_the_first_estimate_of_a_budget_of_time(
      int length, long first) {
    SearchSettings plain = SmallSchedule.of(1, 1, 1, 1, new SearchSettings.Candidates(9, 1, 0));
    StageBudget budget =
        new StageBudget(
            new SearchSettings(
                1,
                new SearchSettings.SharedPhase(0, 1, plain.shared().learningRate(), true, 0),
                plain.controller(),
                plain.asynchrony(),
                plain.memory(),
                plain.candidates(),
                new Budget(0, Duration.ofMinutes(10), OptionalDouble.empty(), false)));
    FinalsPlan.Limits limits =
        new FinalsPlan.Limits(
            1, 0.2f, 1, 1000, OptionalInt.of(length), List.of(), FinalsPlan.Front.ONE);

    FinalsPlan plan =
        new FinalsPace(budget, limits, Variants.NONE, false)
            .begin(new FinalsPlan(1, 50, 50, 300).withYardstick(false), 1, 1, Variants.NONE, 50);

    assertThat(plan.rounds()).containsExactly(new FinalsPlan.Stretch(first, length));
  }

  @Test
  void a_finalist_that_diverges_starts_again_and_can_win() {
    FinalStage finals =
        play(
            1,
            task ->
                task.until() > 500 && task.finalist().restarts() == 0
                    ? Double.NaN
                    : reversed(task));

    assertThat(finals.result().orElseThrow().winner().state()).isEqualTo("finals-2-4-1-1000");
    assertThat(finals.result().orElseThrow().yardstick().orElseThrow().restarts()).isEqualTo(1);
  }

  @Test
  void the_second_takes_over_from_a_winner_that_always_diverges() {
    FinalStage finals =
        play(
            1,
            task ->
                task.until() > 500 && task.finalist().number() != 3 ? Double.NaN : reversed(task));

    assertThat(finals.result().orElseThrow().winner().state()).isEqualTo("finals-2-4-0-1000");
    assertThat(finals.result().orElseThrow().yardstick()).isEmpty();
  }

  @Test
  void finals_end_without_a_winner_if_all_diverge_four_times() {
    assertThat(play(1, task -> Double.POSITIVE_INFINITY).result()).isEmpty();
    assertThat(done).hasSize(20);
  }

  @Test
  void a_near_copy_of_a_better_candidate_comes_last_and_a_copy_not_at_all() {
    FinalStage finals =
        among(
                List.of(
                    candidate(0, 0, 0, 0, 0, 0),
                    candidate(1, 0, 0, 0, 0, 1),
                    candidate(2, 0, 0, 0, 1, 1),
                    candidate(3, 0, 0, 0, 0, 0)),
                Objectives.PERPLEXITY,
                PLAN)
            .orElseThrow();

    assertThat(finals.plan(0))
        .extracting(task -> ((Task.ModelTraining) task).finalist().number())
        .containsExactly(0L, 2L, 1L);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 99, 100, 333, 4500, 1_000_000})
  void a_plan_keeps_its_budget_and_the_limit_of_a_training(int searched) {
    FinalsPlan plan =
        FinalsPlan.of(new FinalsPlan.Limits(3, 0.3f, 8, 500), searched, 20_000).orElseThrow();

    assertThat(plan.minibatches()).isBetween(2L, 3L * searched);
    assertThat(plan.total()).isLessThanOrEqualTo(20_000);
    assertThat(plan.finalists() == 1 || plan.goal(0) >= 50).isTrue();
    assertThat(FinalsPlan.of(new FinalsPlan.Limits(0, 0.3f, 8, 500), searched, 20_000)).isEmpty();
  }

  @Test
  void a_finalist_at_which_the_workers_fail_is_not_started_again() {
    FinalStage finals =
        among(List.of(candidate(0, 0), candidate(1, 1)), Objectives.PERPLEXITY, PLAN).orElseThrow();
    Task.ModelTraining first = (Task.ModelTraining) finals.plan(0).get(0);

    Effects effects =
        finals.finish(new SearchEvent.ModelTrained(first, "w", Report.failed("no memory")), 2);

    assertThat(effects.tasks()).isEmpty();
    assertThat(effects.history())
        .extracting(trial -> trial.result().failure())
        .containsExactly("no memory");
  }

  @Test
  void finalists_meet_the_constraints_and_keep_their_numbers() {
    Objectives bounded =
        new Objectives(
            Objective.PERPLEXITY,
            Objectives.Span.STAGE,
            List.of(),
            List.of(new Constraint("time", 0, 40)));
    Trial slow = candidate(0, 0).with(timed(50, 41));
    Trial fast = candidate(1, 1).with(timed(60, 40));
    assertThat(among(List.of(slow), bounded, PLAN)).isEmpty();

    FinalStage finals = among(List.of(slow, fast), bounded, PLAN).orElseThrow();
    long next = finals.plan(0).size();
    while (!finals.openTasks().isEmpty()) {
      Effects effects =
          finals.finish(
              new SearchEvent.ModelTrained(
                  finals.openTasks().get(0), "w", Objective.PERPLEXITY.report(30, 0)),
              next);
      next += effects.tasks().size();
      history.addAll(effects.history());
    }

    assertThat(history).extracting(Trial::step).containsOnly(1L);
    assertThat(history).allMatch(trial -> trial.result().numbers().equals(timed(30, 40).numbers()));
    assertThat(
            finals.result().orElseThrow().yardstick().orElseThrow().trial().result().number("time"))
        .isNaN();
  }

  private static Report timed(double perplexity, double time) {
    return Report.of(
        0,
        List.of(
            new Report.NamedNumber("perplexity", perplexity),
            new Report.NamedNumber("time", time)));
  }

  @Test
  void without_a_yardstick_the_winner_gets_its_share() {
    FinalsPlan plan =
        FinalsPlan.withoutYardstick(new FinalsPlan.Limits(1, 0.25f, 8, 500), 4000).orElseThrow();

    assertThat(plan.total()).isEqualTo(3000);
    assertThat(plan.minibatches()).isBetween(3500L, 4000L);
  }

  @Test
  void a_given_number_of_minibatches_replaces_the_budget() {
    FinalsPlan.Limits limits =
        new FinalsPlan.Limits(
            1, 0.3f, 8, 500, OptionalInt.of(777), List.of(), FinalsPlan.Front.ONE);

    assertThat(FinalsPlan.withoutYardstick(limits, 1).orElseThrow().total()).isEqualTo(777);
    assertThat(FinalsPlan.withoutYardstick(limits, 1).orElseThrow().finalists()).isEqualTo(4);
    assertThat(FinalsPlan.of(limits, 1e6, 20_000).orElseThrow().total()).isEqualTo(777);
  }

  @Test
  void a_programs_finalist_starts_again_and_keeps_all_numbers_through_checkpoints()
      throws Exception {
    Objectives own =
        new Objectives(new Objective("perplexity", Objective.Goal.MIN, -1), Objectives.Span.STAGE);
    SmallFinals program = new SmallFinals(PACE.limits(), Variants.NONE, SmallFinals.OF_PROGRAM);
    FinalStage finals =
        program
            .among(
                List.of(candidate(0, 0)),
                List.of(),
                Optional.empty(),
                own,
                PLAN.withYardstick(false))
            .orElseThrow();
    JsonMapper json = new JsonMapper();
    long next = finals.plan(0).size();
    while (!finals.openTasks().isEmpty()) {
      Task.ModelTraining task = finals.openTasks().get(0);
      Report report = next == 1 ? Report.failed("not finite") : timed(30, 40);
      history.addAll(
          finals.finish(new SearchEvent.ModelTrained(task, "w", report), next++).history());
      FinalStage.Snapshot saved = finals.snapshot();
      FinalsPlan plan = json.readValue(json.writeValueAsString(saved.plan()), FinalsPlan.class);
      finals =
          program.restored(
              own, new FinalStage.Snapshot(plan, saved.all(), saved.open(), saved.round()));
    }

    assertThat(finals.count().done()).isEqualTo(1000).isEqualTo(finals.count().total());
    assertThat(finals.result().orElseThrow().winner().restarts()).isEqualTo(1);
    assertThat(history.get(0).result().failure()).isEqualTo("not finite");
    assertThat(history.get(history.size() - 1).result().number("time")).isEqualTo(40);
  }

  @Test
  void starting_points_enter_beside_the_best_candidate_even_if_the_budget_has_one_place() {
    List<Trial> scored =
        List.of(
            candidate(0, 0),
            candidate(1, 1),
            candidate(2, 2),
            candidate(3, 3).with(Objective.PERPLEXITY.report(Double.POSITIVE_INFINITY, 0)));

    FinalStage finals =
        PACE.among(
                scored,
                List.of(Architecture.of(3), Architecture.of(2)),
                Optional.empty(),
                Objectives.PERPLEXITY,
                new FinalsPlan(1, 2, 2, 50))
            .orElseThrow();

    assertThat(finals.plan(0))
        .extracting(task -> ((Task.ModelTraining) task).finalist().number())
        .containsExactly(2L, 3L, 0L);
  }

  @ParameterizedTest
  @CsvSource({"41, 1", "39.5, 9"})
  void a_selection_picks_and_charges_the_finalists_and_its_yardstick_can_win(
      double ofYardstick, int winner) {
    Selection selection =
        new Selection() {
          @Override
          public List<Trial> finalists(List<Trial> ranked) {
            return ranked.subList(0, 2);
          }

          @Override
          public Trial charged(Trial trial) {
            return trial.step() == 0 ? trial.with(Objective.PERPLEXITY.report(99, 0)) : trial;
          }

          @Override
          public Optional<Architecture> yardstick() {
            return Optional.of(Architecture.of(9));
          }
        };
    SmallFinals pace = pace(new Variants(List.of(variant(0, 1, 1)), 1, 0, selection));
    List<Trial> scored = List.of(candidate(0, 0), candidate(1, 1), candidate(2, 2));

    FinalStage finals =
        play(
            pace.among(scored, List.of(), Optional.empty(), Objectives.PERPLEXITY, PLAN)
                .orElseThrow(),
            pace,
            1,
            task ->
                task.finalist().yardstick()
                    ? ofYardstick
                    : task.finalist().number() == 1 ? 40 : 30);

    assertThat(finals.result().orElseThrow().winner().trial().architecture())
        .isEqualTo(Architecture.of(winner));
    assertThat(history)
        .filteredOn(Objectives.PERPLEXITY::isWinner)
        .extracting(Trial::architecture)
        .containsExactly(Architecture.of(winner));
    assertThat(done).noneMatch(task -> task.finalist().number() == 2);
  }

  private static Variant variant(int number, int decisions, double rate) {
    return new Variant(number, decisions, List.of(new Report.NamedNumber("rate", rate)));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void variants_are_halved_and_the_yardstick_chooses_among_the_same_settings(long seed) {
    Variants variants =
        new Variants(
            List.of(
                variant(0, 1, 1),
                variant(1, 1, 1),
                variant(2, 2, 1),
                variant(3, 1, 2),
                variant(4, 1, 3)),
            1,
            0);
    List<Trial> scored = List.of(candidate(0, 7, 0), candidate(1, 7, 1), candidate(2, 8, 0));

    FinalStage finals =
        play(
            pace(variants)
                .among(scored, List.of(), Optional.empty(), Objectives.PERPLEXITY, PLAN)
                .orElseThrow(),
            seed,
            task ->
                10
                    + Math.abs(
                        task.work().settings().get(0).value()
                            - (task.finalist().yardstick() ? 3 : 2.1))
                    + task.finalist().variant().orElseThrow().number() / 100.0);

    TrainedModels result = finals.result().orElseThrow();
    assertThat(result.numbers(Objective.PERPLEXITY, List.of()).models())
        .extracting(one -> one.architecture() + ":" + one.minibatches())
        .containsExactly("7:1000", "7:200", "7:100", "8:50", "7 0:50", ":1000", ":200", ":100");
    assertThat(result.winner().variant()).contains(variants.all().get(3));
    assertThat(result.yardstick().orElseThrow().variant()).contains(variants.all().get(4));
    assertThat(done)
        .extracting(task -> task.work().name() + "-" + task.until())
        .doesNotHaveDuplicates();
    assertThat(finals.count().total()).isEqualTo(2700);
  }
}
