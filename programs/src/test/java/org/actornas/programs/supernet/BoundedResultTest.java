package org.actornas.programs.supernet;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.programs.ProgramSearches;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.Plan;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.RunState;
import org.actornas.runs.TrialsJson;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.runs.plan.StrategyName;
import org.actornas.runs.results.EpochsFile;
import org.junit.jupiter.api.Test;

class BoundedResultTest {
  private static final Map<String, Double> WINNER =
      Map.of("loss", 0.5, "flops", 4.0, "test_loss", 0.5, "test_flops", 4.0);

  private static Trial trial(Phase stage, double flops) {
    return new Trial(
        new Trial.Position(stage, 1, 0),
        Architecture.of(0),
        Report.of(-0.5, Report.NamedNumber.all(Map.of("loss", 0.5, "flops", flops))),
        new Trial.Origin(0, "w", 0, 0));
  }

  private static RunSnapshot run(double flopsOfTrial) {
    SupernetProblem problem =
        SupernetProblemTest.problem(
            ProgramSearches.of(
                10,
                false,
                usual ->
                    new Objectives(
                        usual.main(),
                        usual.span(),
                        List.of(),
                        List.of(new Constraint("flops", 0, 5)))),
            Optional.empty());
    PolicySettings policy =
        new PolicySettings(
            8,
            1,
            1,
            0.1f,
            0.01f,
            new PolicySettings.EntropyTerm(EntropyUse.REWARD, 0),
            new PolicySettings.ReconstructionTerm(ReconstructionForm.RECALL, 0));
    return RunSnapshot.of(
            RunState.FINISHED,
            new Plan(problem, StrategyName.RANDOM, 1, policy),
            Optional.empty(),
            List.of(new EpochsFile.Epoch(1, Map.of(), 1)),
            List.of(
                trial(Phase.CONTROLLER, flopsOfTrial),
                trial(Phase.DERIVATION, 4),
                trial(Phase.FINALS, 4)))
        .with(
            Optional.of(
                new FinalsResult(1, 400, WINNER, Map.of(), List.of(), List.of(), Map.of())));
  }

  @Test
  void steering_is_advised_only_if_most_trials_missed_a_bound_without_it() {
    assertThat(run(9).feasibility().orElseThrow()).containsOnlyOnce("steer = true");
    assertThat(run(4).feasibility().orElseThrow()).doesNotContain("steer");
    assertThat(
            SupernetModels.adviceOnBounds(
                run(9), new SupernetModels.Wishes(Optional.empty(), List.of(), List.of("flops"))))
        .isEmpty();
  }

  @Test
  void a_size_is_no_result_of_the_test() {
    assertThat(SupernetWinner.in(run(4)).orElseThrow().numbers())
        .extracting(Report.NamedNumber::name)
        .containsExactlyInAnyOrder("loss", "flops", "test_loss");
  }

  @Test
  void the_best_names_its_row_among_trials_with_the_same_number() {
    assertThat(TrialsJson.of(run(4), Path.of("run"), ""))
        .contains("\"best\":{\"trial\":0,\"feasible\":true,\"row\":2,");
  }
}
