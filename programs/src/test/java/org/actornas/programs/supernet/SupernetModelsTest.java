package org.actornas.programs.supernet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.checkpoint.RunFile;
import org.actornas.programs.ProgramSearches;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.Plan;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.RunState;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.runs.plan.StrategyName;
import org.actornas.runs.results.EpochsFile;
import org.junit.jupiter.api.Test;

class SupernetModelsTest {
  private static final Objective SIZE = new Objective("size", Objective.Goal.MIN, 0);
  private static final Map<String, Double> LARGE =
      Map.of("loss", 0.5, "size", 16.0, "test_loss", 0.6);

  static RunSnapshot finished(List<Trial> history) {
    SupernetProblem problem =
        SupernetProblemTest.problem(
            ProgramSearches.of(
                10,
                false,
                usual ->
                    new Objectives(usual.main(), Objectives.Span.STAGE, List.of(SIZE), List.of())),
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
        new Plan(problem, StrategyName.ENAS, 1, policy),
        Optional.empty(),
        List.of(new EpochsFile.Epoch(1, Map.of(), 1)),
        history);
  }

  /** Finals with a winner, a smaller model and a dropped entry of start-with. */
  private static SupernetModels models(Map<String, Double> yardstick, double bound) {
    Trial winner =
        new Trial(
            new Trial.Position(Phase.FINALS, 1, 0),
            Architecture.of(1),
            Report.of(-0.5, Report.NamedNumber.all(LARGE)),
            new Trial.Origin(0, "w", 0, 0));
    return new SupernetModels(
        finished(List.of(winner)),
        new FinalsResult(
            3,
            400,
            LARGE,
            yardstick,
            List.of(),
            List.of(
                new FinalsResult.Entrant("1", "", 0, "best", 400, LARGE, 0.5),
                new FinalsResult.Entrant(
                    "0", "mine", 0, "", 100, Map.of("loss", 0.9, "size", 8.0), 0.8),
                new FinalsResult.Entrant(
                    "0", "", 1, RunFile.frontModel(2), 400, Map.of("loss", 0.7, "size", 8.0), 0.7)),
            Map.of()),
        new SupernetModels.Wishes(Optional.of(Architecture.of(0)), List.of(bound), List.of()));
  }

  @Test
  void the_front_stands_beside_the_yardstick_and_the_verdict_has_each_objective() {
    SupernetModels models = models(Map.of("loss", 0.6, "size", 8.0), 10);
    FinalsTable table = models.table().orElseThrow();

    assertThat(table.chosen()).isEqualTo("The search has chosen 2 models along the front.");
    assertThat(table.rows())
        .extracting(row -> row.get(0))
        .containsExactly("baseline model", "chosen model", "mine", "front 2");
    assertThat(table.rows().get(2)).last().asString().startsWith("dropped; the leader had 0.8");
    assertThat(table.charts().get(0).groups())
        .extracting(group -> group.dots().size())
        .containsExactly(2, 1);
    assertThat(models.verdict().orElseThrow())
        .contains("better in loss", "worse in size (16 against 8)");
    assertThat(models.doubts()).isEmpty();
  }

  @Test
  void a_missing_yardstick_and_a_bound_without_a_model_are_named() {
    assertThat(models(Map.of(), 4).doubts().toString())
        .contains("The baseline model has no result", "No trained model meets the bound 4 on size");
  }
}
