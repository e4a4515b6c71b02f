package org.actornas.controller.finals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.Variants;
import org.junit.jupiter.api.Test;

/**
 * Candidate i has the size i. Larger ones are better with shared weights, and odd ones after
 * training.
 */
class FrontFinalsTest {
  private static final Objectives OBJECTIVES =
      new Objectives(
          new Objective("loss", Objective.Goal.MIN, -1),
          Objectives.Span.STAGE,
          List.of(new Objective("size", Objective.Goal.MIN, -1)),
          List.of());

  private final List<Trial> history = new ArrayList<>();

  private static Report report(double loss, int size) {
    return Report.of(
        -loss, List.of(new Report.NamedNumber("loss", loss), new Report.NamedNumber("size", size)));
  }

  /** Restores the finals from a snapshot after each task. */
  private TrainedModels play(
      FinalsPlan.Front front, Optional<Architecture> yardstick, int diverging) {
    SmallFinals pace =
        new SmallFinals(
            new FinalsPlan.Limits(1, 0.2f, 2, 300, OptionalInt.empty(), List.of(), front),
            Variants.NONE,
            SmallFinals.OF_PROGRAM);
    List<Trial> scored =
        IntStream.range(0, 9)
            .mapToObj(
                i ->
                    new Trial(
                        new Trial.Position(Phase.DERIVATION, 1, i),
                        Architecture.of(i),
                        report(100 - i, i),
                        new Trial.Origin(1, "w", 0, 0)))
            .toList();
    FinalsPlan plan = new FinalsPlan(2, 50, 200, 300).withYardstick(yardstick.isPresent());
    FinalStage finals = pace.among(scored, List.of(), yardstick, OBJECTIVES, plan).orElseThrow();
    long next = finals.plan(0).size();
    while (!finals.openTasks().isEmpty()) {
      Task.ModelTraining task = finals.openTasks().get(0);
      int size = task.architectures().get(0).decision(0);
      Report trained =
          size == diverging && task.until() == 200
              ? Report.failed("NaN")
              : report(20 - size - 3 * (size % 2), size);
      Effects effects = finals.finish(new SearchEvent.ModelTrained(task, "w", trained), next);
      next += effects.tasks().size();
      history.addAll(effects.history());
      finals = pace.restored(OBJECTIVES, finals.snapshot());
    }
    assertThat(finals.count().done())
        .isLessThanOrEqualTo(finals.count().total())
        .isGreaterThan(finals.count().total() - 51);
    return finals.result().orElseThrow();
  }

  @Test
  void the_models_are_spread_over_the_front_with_both_ends() {
    TrainedModels result = play(new FinalsPlan.Front(3, List.of()), Optional.empty(), -1);

    assertThat(result.winners()).extracting(Finalist::number).containsExactly(7L, 3L, 0L);
    assertThat(history.stream().filter(OBJECTIVES::isWinner))
        .extracting(Trial::step)
        .containsExactly(7L, 3L, 0L);
    assertThat(result.numbers(OBJECTIVES.main(), List.of()).entrants())
        .extracting(
            FinalsResult.Entrant::architecture,
            FinalsResult.Entrant::folder,
            FinalsResult.Entrant::minibatches,
            FinalsResult.Entrant::leader)
        .containsExactlyInAnyOrder(
            tuple("7", "best", 200L, 10.0),
            tuple("8", "", 50L, 10.0),
            tuple("3", "best/front-2", 200L, 14.0),
            tuple("4", "", 50L, 14.0),
            tuple("0", "best/front-3", 200L, 20.0));
  }

  @Test
  void each_bound_gets_a_model_and_the_yardstick_is_trained_as_long() {
    TrainedModels result =
        play(new FinalsPlan.Front(3, List.of(2.0, 6.0, -1.0)), Optional.of(Architecture.of(8)), -1);

    assertThat(result.winners())
        .extracting(Finalist::number, Finalist::bracket)
        .containsExactly(tuple(5L, 0), tuple(1L, 1));
    assertThat(result.yardstick().orElseThrow())
        .extracting(one -> one.trial().architecture(), Finalist::done)
        .containsExactly(Architecture.of(8), 200L);
  }

  @Test
  void bounds_that_no_candidate_meets_still_give_a_winner() {
    assertThat(play(new FinalsPlan.Front(3, List.of(-1.0)), Optional.empty(), -1).winners())
        .extracting(Finalist::number)
        .containsExactly(7L);
  }

  @Test
  void a_model_that_diverges_is_replaced_from_its_own_bracket() {
    assertThat(play(new FinalsPlan.Front(3, List.of()), Optional.empty(), 3).winners())
        .extracting(Finalist::number)
        .containsExactly(7L, 4L, 0L);
  }
}
