package org.actornas.deploy.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objective.Goal;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.Plan;
import org.actornas.runs.RunDiagnostics;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.RunState;
import org.actornas.runs.Summary;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.text.Style;
import org.actornas.worker.engine.Problem;
import org.actornas.worker.engine.Workload;
import org.junit.jupiter.api.Test;

/** The summary of a problem with shared weights, its own objective and no presentation. */
class ForeignSummaryTest {
  private record Foreign(Objectives objectives, SearchSettings schedule) implements Problem {
    @Override
    public SearchSpace space() {
      return new SearchSpace(List.of(new SearchSpace.Decision("width", List.of(8, 16, 32, 64))));
    }

    @Override
    public Workload load() {
      throw new AssertionError("a summary needs no data");
    }
  }

  /** A search with three final candidates, whose trials have the widths 8, 16 and so on. */
  private static Summary summary(String name, Goal goal, Phase stage, double... values)
      throws InvalidConfigException {
    Plan base =
        new ConfigSources().assignment("search.final-samples=3").resolve().settings().plan();
    Problem problem =
        new Foreign(
            new Objectives(new Objective(name, goal, 3), Objectives.Span.STAGE),
            base.problem().schedule());
    List<Trial> trials =
        IntStream.range(0, values.length)
            .mapToObj(
                step ->
                    new Trial(
                        new Trial.Position(stage, 1, step),
                        Architecture.of(step),
                        Report.of(0, List.of(new Report.NamedNumber(name, values[step]))),
                        new Trial.Origin(0, "w", 0, 0)))
            .toList();
    RunSnapshot result =
        RunSnapshot.of(
            RunState.FINISHED,
            new Plan(problem, base.strategy(), 1, base.policy()),
            Optional.empty(),
            List.of(),
            trials);
    return new Summary(
        new Summary.Run("a", 1, true, Path.of("runs/a"), Map.of()),
        result,
        Summary.Samples.of(result),
        new Summary.Cost(Map.of(), Map.of()),
        RunDiagnostics.about(result));
  }

  private static List<String> lines(Summary summary) {
    return SummaryView.lines(summary, new Style(80, false, false));
  }

  @Test
  void the_lowest_error_is_shown_with_the_mean_and_the_median_of_the_candidates() throws Exception {
    assertThat(lines(summary("error", Goal.MIN, Phase.DERIVATION, 0.2, 0.1, 0.6)))
        .endsWith(
            "  Best architecture",
            "  width                 16",
            "",
            "  Error of the final candidates",
            "  best                      0.100",
            "  mean of 3 sampled         0.300  0.100 to 0.600",
            "  median                    0.200");
  }

  @Test
  void the_keys_of_the_json_are_named_after_the_objective() throws Exception {
    Summary summary = summary("accuracy", Goal.MAX, Phase.DERIVATION, 0.5, 0.25, 0.75);

    assertThat(JsonView.summary(summary).replace('"', '\''))
        .contains("'best_choices':{'width':32},'best_accuracy':0.75,")
        .contains("'mean_accuracy':0.5,'median_accuracy':0.5,")
        .contains("'best_architectures':[{'choices':{'width':32},'accuracy':0.75,")
        .doesNotContain("reward", "perplexity", "cell");
  }

  @Test
  void a_search_without_candidates_yet_has_no_mean() throws Exception {
    assertThat(lines(summary("error", Goal.MIN, Phase.CONTROLLER, 0.4)))
        .endsWith("  Error", "  best                      0.400");
  }

  @Test
  void the_doubts_name_the_objective() throws Exception {
    assertThat(summary("error", Goal.MIN, Phase.DERIVATION, 1, Double.POSITIVE_INFINITY).doubts())
        .containsExactly("1 of 2 architectures have an infinite error. The mean leaves them out.");
  }
}
