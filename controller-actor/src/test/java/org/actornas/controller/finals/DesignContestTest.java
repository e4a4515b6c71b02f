package org.actornas.controller.finals;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.actornas.controller.schedule.SmallSchedule;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.TrainingFacts;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.TaskSizes;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.results.Effort;
import org.actornas.strategies.proposal.SimpleDesigns;
import org.actornas.strategies.proposal.StartingPoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Finals in virtual time. Four places have four kinds of layers, and the first kind is the user's.
 */
class DesignContestTest {
  private static final SearchSpace SPACE =
      new SearchSpace(
          IntStream.range(0, 4)
              .mapToObj(
                  place -> new SearchSpace.Decision("layer" + place, List.<Object>of(0, 1, 2, 3)))
              .toList());
  private static final Architecture OWN = Architecture.of(0, 0, 0, 0);
  private static final double STEP = 0.01;

  private Duration time = Duration.ofMinutes(10);
  private double slownessOfTwos = 1;
  private double ownSlowness = 1;
  private long plateau;
  private float otherRate = 1;
  private Optional<StartingPoint> yardstick = Optional.empty();
  private StartingPoint start =
      new StartingPoint(SPACE, Map.of(), OWN, 4, Optional.empty(), "", false);
  private SimpleDesigns designs = new SimpleDesigns(SPACE, OWN, any -> 0, List.of());
  private double firstDelay;
  private int finalists = 8;
  private double now;

  @ParameterizedTest
  @CsvSource({"600", "0"})
  void a_mixture_of_the_leaders_wins_even_if_resumed_after_each_lease(int seconds) {
    time = Duration.ofSeconds(seconds);

    TrainedModels end = play(Map.of("1 1 1 1", 0.1, "2 2 2 2", 0.2, "2 1 2 1", 0.3));

    assertThat(end.winner().trial().architecture()).isEqualTo(Architecture.of(2, 1, 2, 1));
    assertThat(end.origins())
        .containsEntry(end.winner().number(), FinalsResult.MIXTURE)
        .containsValues(FinalsResult.GIVEN, FinalsResult.DESIGN, FinalsResult.SAMPLE);
    assertThat(end.plan().goal(0)).isGreaterThanOrEqualTo(250);
    assertThat(end.numbers(Objectives.REWARD.main(), List.of()).finalists())
        .isEqualTo(end.all().size());
  }

  @ParameterizedTest
  @CsvSource({"0.09, 1", "0.11, 2"})
  void the_finals_end_in_time_whether_a_slow_design_wins_or_not(double quality, int kind) {
    slownessOfTwos = 4;

    TrainedModels end = play(Map.of("1 1 1 1", 0.1, "2 2 2 2", quality));

    assertThat(end.winner().trial().architecture().decisions()).containsOnly(kind);
    assertThat(now).isBetween(585.0, 605.0);
  }

  @Test
  void the_last_two_are_compared_after_a_real_share_of_the_winners_training() {
    FinalsPlan plan = play(Map.of()).plan();

    assertThat(plan.halvings()).isEqualTo(3);
    assertThat((double) plan.goal(2) / plan.total()).isBetween(0.12, 0.2);
  }

  @ParameterizedTest
  @CsvSource({
    "600, 1000, 1000, 1200",
    "600, 1200, 2100, 2300",
    "600, 99999, 2100, 2300",
    "0, 900, 1000, 1000",
    "0, 1200, 2000, 2000",
    "0, 99999, 2000, 2000"
  })
  void no_model_is_dropped_before_the_leader_has_learned_unless_the_time_runs_out(
      int seconds, long steps, long least, long most) {
    time = Duration.ofSeconds(seconds);
    plateau = steps;

    TrainedModels end = play(Map.of());

    assertThat(end.all()).allSatisfy(one -> assertThat(one.done()).isGreaterThanOrEqualTo(least));
    assertThat(end.plan().goal(0)).isBetween(least, most);
    assertThat(end.plan().rounds())
        .map(FinalsPlan.Stretch::goal)
        .isSorted()
        .doesNotHaveDuplicates();
    if (seconds > 0) {
      assertThat(now).isBetween(585.0, 605.0);
    }
  }

  @ParameterizedTest
  @CsvSource({"0.5, 3", "-0.5, 1"})
  void a_doubtful_rate_competes_and_the_mixtures_and_the_yardstick_get_the_better_one(
      double lead, float better) {
    otherRate = 3;
    yardstick = Optional.of(start);

    TrainedModels end =
        play(
            Map.of(
                "other rate",
                lead,
                "1 1 1 1",
                0.1,
                "2 2 2 2",
                0.05,
                "0 1 0 1",
                0.3,
                "1 2 1 2",
                0.3));

    assertThat(end.origins()).containsEntry(end.winner().number(), FinalsResult.MIXTURE);
    assertThat(List.of(end.winner(), end.yardstick().orElseThrow()))
        .map(one -> one.work(1, 1).rateFactor())
        .containsOnly(better);
    assertThat(end.numbers(Objectives.REWARD.main(), List.of()).entrants())
        .filteredOn(one -> one.name().equals(FinalsResult.GIVEN))
        .hasSize(2);
  }

  @Test
  void a_doubtful_rate_does_not_take_the_place_of_the_only_rival() {
    otherRate = 3;
    finalists = 2;

    TrainedModels end = play(Map.of("0 0 0 0", -1.0));

    assertThat(end.all()).filteredOn(one -> one.trial().architecture().equals(OWN)).hasSize(2);
    assertThat(end.winner().trial().architecture()).isNotEqualTo(OWN);
  }

  @ParameterizedTest
  @CsvSource({"0 0 0 0, 35000, 50000", "1 1 1 1, 17000, 25000"})
  void a_winner_that_is_the_yardstick_gets_its_time(String best, long least, long most) {
    yardstick = Optional.of(start);

    TrainedModels end = play(Map.of(best, 0.1));

    Finalist baseline = end.yardstick().orElseThrow();
    assertThat(baseline.trial().architecture()).isEqualTo(OWN);
    assertThat(end.winner().done()).isEqualTo(baseline.done()).isBetween(least, most);
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void only_an_optional_entry_must_earn_its_place_whatever_its_name_is(boolean isOptional) {
    finalists = 2;
    start =
        new StartingPoint(
            SPACE, Map.of(), OWN, 4, Optional.empty(), FinalsResult.DESIGN, isOptional);

    assertThat(play(Map.of()).all())
        .filteredOn(one -> one.trial().architecture().equals(OWN))
        .hasSize(isOptional ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({"true, -0.1, 1", "false, -0.1, 1", "true, -0.3, 0", "false, -0.3, 0"})
  void the_users_design_stays_until_the_last_comparison_unless_it_is_far_behind(
      boolean isFunction, double quality, int count) {
    designs = isFunction ? SimpleDesigns.none(SPACE) : designs;

    TrainedModels end = play(Map.of("0 0 0 0", quality));

    assertThat(end.all())
        .filteredOn(one -> one.done() >= end.plan().goal(end.plan().halvings() - 1))
        .hasSize(2)
        .filteredOn(one -> one.trial().architecture().equals(OWN))
        .hasSize(count);
  }

  @Test
  void the_leader_mixes_with_the_next_two() {
    TrainedModels end =
        play(Map.of("0 0 0 0", -1.0, "1 1 1 1", 0.3, "2 2 2 2", 0.2, "3 3 3 3", 0.1));

    assertThat(end.all())
        .filteredOn(one -> FinalsResult.MIXTURE.equals(end.origins().get(one.number())))
        .map(one -> one.trial().architecture().text())
        .containsExactlyInAnyOrder("1 2 1 2", "1 3 1 3");
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "4, 3", "8, 3", "8, 4", "8, 10"})
  void the_yardstick_catches_up_in_time(int count, double slowness) {
    yardstick = Optional.of(start);
    finalists = count;
    ownSlowness = slowness;

    play(Map.of("0 0 0 0", -1.0));

    assertThat(now).isBetween(570.0, 612.0);
  }

  @Test
  void a_leader_that_has_changed_everything_takes_over_the_change_of_another() {
    SearchSpace space =
        new SearchSpace(
            List.of(
                SPACE.decisions().get(0), new SearchSpace.Decision("width", List.of(8, 16, 24))));
    List<Architecture> leaders =
        List.of(
            Architecture.of(2, 2),
            Architecture.of(2, 1),
            Architecture.of(2, 0),
            Architecture.of(1, 0));

    assertThat(
            new SimpleDesigns(space, Architecture.of(0, 0), any -> 0, List.of()).mixtures(leaders))
        .containsExactly(Architecture.of(1, 2));
  }

  @Test
  void a_slow_start_of_the_yardstick_does_not_shorten_the_first_round() {
    yardstick = Optional.of(start);
    long usual = play(Map.of("0 0 0 0", 0.1)).plan().goal(0);
    now = 0;
    firstDelay = 20;

    assertThat(play(Map.of("0 0 0 0", 0.1)).plan().goal(0)).isGreaterThan(usual * 9 / 10);
  }

  @Test
  void designs_fill_a_bound_and_cover_a_small_space() {
    List<SearchSpace.Decision> decisions = new ArrayList<>(SPACE.decisions());
    decisions.add(new SearchSpace.Decision("width", List.of(8, 16, 24)));
    SimpleDesigns bounded =
        new SimpleDesigns(
            new SearchSpace(decisions),
            Architecture.of(0, 0, 0, 0, 0),
            one -> (one.decision(0) + 1) * (one.decision(4) + 1) / 6.0,
            List.of());

    assertThat(bounded.all())
        .map(Architecture::text)
        .contains("1 1 1 1 2", "2 2 2 2 1", "3 3 3 3 0")
        .doesNotContain("2 2 2 2 2", "3 3 3 3 1");
    assertThat(
            new SimpleDesigns(
                    new SearchSpace(decisions),
                    Architecture.of(0, 0, 0, 0, 0),
                    one -> (one.decision(0) + 1) * (one.decision(4) + 1) / 6.0,
                    List.of(600.0, 400.0))
                .all())
        .as("a design for the tighter bound")
        .containsAll(bounded.all())
        .contains(Architecture.of(1, 1, 1, 1, 1));
    assertThat(bounded.all()).doesNotContain(Architecture.of(1, 1, 1, 1, 1));
    assertThat(
            new SimpleDesigns(
                    new SearchSpace(decisions.subList(0, 2)),
                    Architecture.of(0, 0),
                    any -> 0,
                    List.of())
                .all())
        .hasSize(16);
  }

  private TrainedModels play(Map<String, Double> quality) {
    SearchSettings plain = SmallSchedule.of(1, 1, 1, 1, new SearchSettings.Candidates(12, 1, 0));
    StageBudget budget =
        new StageBudget(
            new SearchSettings(
                1,
                plain.shared(),
                plain.controller(),
                plain.asynchrony(),
                plain.memory(),
                plain.candidates(),
                new Budget(0, time, OptionalDouble.empty(), false)));
    Subject subject =
        new Subject(
            Objectives.REWARD,
            id -> new StreamCursor(id, 0, new float[0]),
            OptionalDouble.empty(),
            Optional.of(new FinalsPlan(8, 1000, 9000, 1000).withYardstick(yardstick.isPresent())),
            List.of(start),
            SmallFinals.OF_PROGRAM,
            new FinalsRules(
                new FinalsPlan.Limits(1, 0.45f, finalists, 1000),
                Variants.NONE,
                yardstick,
                TaskSizes.UNKNOWN,
                Optional.of(designs),
                otherRate));
    FinalStage finals = new FinalStage(subject, budget);
    List<Architecture> candidates = new ArrayList<>(finals.terms().required());
    IntStream.range(0, 12).forEach(i -> candidates.add(Architecture.of(0, 3, i / 4, i % 4)));
    spend(budget, 1);
    // the shared weights prefer the strategy's proposals
    finals.choose(
        IntStream.range(0, 12)
            .mapToObj(i -> Trial.of(i, candidates.get(i), Report.of(i, List.of())))
            .toList());
    long next = finals.plan(0).size();
    spend(budget, firstDelay);
    while (finals.result().isEmpty()) {
      Task.ModelTraining task = finals.openTasks().get(0);
      String text = task.finalist().trial().architecture().text();
      double slowness =
          text.equals("2 2 2 2") ? slownessOfTwos : text.equals(OWN.text()) ? ownSlowness : 1;
      spend(budget, STEP * slowness * (task.until() - task.finalist().done()));
      float rate = task.finalist().work(task.until(), task.until()).rateFactor();
      Report report =
          Report.of(
              quality.getOrDefault(text, 0.0)
                  + 0.1 * Math.log((double) task.until())
                  + (rate == 1 ? 0 : quality.getOrDefault("other rate", 0.0)),
              List.of());
      next +=
          finals
              .finish(
                  new SearchEvent.ModelTrained(
                      task,
                      "w",
                      report.with(
                          new TrainingFacts(
                              task.until(), false, slowness, task.until() > plateau))),
                  next)
              .tasks()
              .size();
      FinalStage.Snapshot saved = finals.snapshot();
      finals = new FinalStage(subject, budget);
      finals.restore(saved);
    }
    return finals.result().orElseThrow();
  }

  private void spend(StageBudget budget, double seconds) {
    now += seconds;
    budget.review(
        new Effort(
            Map.of(Phase.SHARED, (long) 1e9, Phase.FINALS, (long) ((now - 1) * 1e9)),
            Math.round(1 / STEP),
            0),
        1,
        1);
  }
}
