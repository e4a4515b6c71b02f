package org.actornas.programs.supernet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.actornas.programs.ProgramSearch;
import org.actornas.programs.ProgramSearches;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.TaskSizes;
import org.junit.jupiter.api.Test;

class SupernetProblemTest {
  private static final Optional<Supplier<Architecture>> YARDSTICK =
      Optional.of(() -> Architecture.parse("1"));

  static SupernetProblem problem(ProgramSearch search, Optional<Supplier<Architecture>> yardstick) {
    return new SupernetProblem(
        search,
        "python3 net.py",
        seat -> {
          throw new AssertionError("a reader of runs starts no program");
        },
        new SupernetProblem.Training(
            1,
            500,
            0,
            new TrainingRules(new TrainingRules.Rate(1, 0, 1), 0, false, 0, 0, false),
            "",
            Caller.NONE),
        new FinalsPlan.Limits(
            2, 0.5f, 1, 1000, OptionalInt.empty(), List.of(), new FinalsPlan.Front(3, List.of())),
        yardstick,
        List.of());
  }

  private static FinalsPlan finals(
      ProgramSearch search, Optional<Supplier<Architecture>> yardstick) {
    return problem(search, yardstick).finals().orElseThrow();
  }

  @Test
  void each_candidate_is_scored_by_itself_and_by_the_loss() {
    SupernetProblem problem = problem(ProgramSearches.of(100, false, own -> own), Optional.empty());

    assertThat(problem.schedule().candidates()).isEqualTo(new SearchSettings.Candidates(8, 1, 0));
    assertThat(problem.objectives().main().name()).isEqualTo("loss");
    assertThat(problem.resultRules().hasKnownScale()).isFalse();
    assertThat(problem.presentation().program()).contains("python3 net.py");
  }

  @Test
  void the_budget_of_the_finals_multiplies_the_shared_training_or_else_1000_minibatches() {
    ProgramSearch trained = ProgramSearches.of(100, false, own -> own);

    assertThat(finals(trained, Optional.empty()).total()).isEqualTo(300);
    assertThat(problem(trained, Optional.empty()).sizes())
        .isEqualTo(new TaskSizes(1, 2, 50, 500, 1));
    assertThat(finals(ProgramSearches.of(0, true, own -> own), Optional.empty()).total())
        .isEqualTo(1000);
  }

  @Test
  void the_yardstick_is_trained_only_if_the_shared_weights_are() {
    assertThat(finals(ProgramSearches.of(100, false, own -> own), YARDSTICK).yardsticks()).isOne();
    assertThat(finals(ProgramSearches.of(0, true, own -> own), YARDSTICK).yardsticks()).isZero();
  }

  @Test
  void only_several_objectives_give_a_front_of_models() {
    Objective cost = new Objective("cost", Objective.Goal.MIN, -1);
    UnaryOperator<Objectives> both =
        own -> new Objectives(own.main(), own.span(), List.of(cost), List.of());

    assertThat(finals(ProgramSearches.of(100, false, both), Optional.empty()).brackets())
        .hasSize(3);
    assertThat(finals(ProgramSearches.of(100, false, own -> own), Optional.empty()).brackets())
        .hasSize(1);
  }
}
