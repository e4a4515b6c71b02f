package org.actornas.analysis.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Index.atIndex;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.actornas.analysis.evidence.ControllerTrace;
import org.actornas.analysis.evidence.EpochPoint;
import org.actornas.analysis.evidence.Provenance;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.analysis.evidence.TradeOffs;
import org.actornas.analysis.measure.MeasureSettings;
import org.actornas.analysis.measure.StudyFindings;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.NumberRange;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialSectionsTest {
  private static final SearchSpace SPACE =
      new SearchSpace(
          List.of(
              new Decision("layers", List.of(0, 1)),
              new Decision(
                  "units", List.of(1, 2, 3, 4, 5, 6, 7, 8), List.of(new Condition(0, Set.of(1))))));

  @TempDir private Path folder;

  /** Creates a run whose first evaluation fails and whose rewards then rise to {@code highest}. */
  private static RunEvidence run(String strategy, long seed, double highest, Trial... last) {
    List<Trial> trials = new ArrayList<>();
    trials.add(Trial.of(0, Architecture.of(0, 0), Report.failed("exit code 1")));
    for (int units = 0; units < 8; units++) {
      trials.add(
          Trial.of(
              trials.size(),
              Architecture.of(1, units),
              Report.of(highest * (units + 1) / 8, List.of())));
    }
    trials.addAll(List.of(last));
    return new RunEvidence(
        new RunEvidence.Search(
            strategy + "-" + seed,
            strategy,
            Optional.empty(),
            seed,
            new Provenance("program sh train.sh", Map.of(), "nas {}", Map.of())),
        new SearchTerms(SPACE, Objectives.REWARD, "architecture", "training from scratch"),
        trials,
        List.of(new EpochPoint(1, 0, 0, highest / 2, 0, 2, new EpochPoint.Losses(0, Double.NaN))),
        List.of(new RunEvidence.EpochDecisions(1, List.of(0.5, 1.5), List.of(0.6, 0.2))),
        strategy.equals("enas") ? traces(trials) : RunEvidence.Traces.NONE,
        new ReportAdditions() {});
  }

  /** The state tells the layers and the units apart, but no probability depends on it. */
  private static RunEvidence.Traces traces(List<Trial> trials) {
    List<Architecture> all = trials.stream().map(Trial::architecture).toList();
    ControllerTrace trace =
        new ControllerTrace(
            all,
            all.stream()
                .map(one -> new double[] {100 * one.decision(0), one.decision(1)})
                .toArray(double[][]::new),
            all.stream()
                .map(one -> new double[] {0.5, one.decision(0) == 0 ? Double.NaN : 0.125})
                .toArray(double[][]::new));
    return new RunEvidence.Traces(trace, trace);
  }

  private String report(List<RunEvidence> runs) throws IOException {
    return Files.readString(
        ReportFiles.write(folder, StudyFindings.of(runs, new MeasureSettings(19, 1))));
  }

  @Test
  void the_controller_is_measured_in_a_space_with_conditions() throws IOException {
    report(List.of(run("enas", 1, 8), run("random", 1, 4)));

    assertThat(Files.readAllLines(folder.resolve("figures/collapse.csv")))
        .hasSize(2)
        .last()
        .asString()
        .startsWith("enas,1,")
        .endsWith(",0.0000 → 0.0000");
    assertThat(Files.readAllLines(folder.resolve("figures/table1.csv")))
        .hasSize(2)
        .contains("Controller,common choices,performance")
        .last()
        .asString()
        .startsWith("enas,-0.9")
        .endsWith(",+1.000");
    assertThat(folder.resolve("figures/figure4-enas-decisions.csv"))
        .content()
        .contains("architecture 1,layers,0.5", "architecture 2,units,0.125")
        .doesNotContain("architecture 1,units");
  }

  @Test
  void the_best_architectures_say_which_are_confirmed() throws IOException {
    Trial again = Trial.of(9, Architecture.of(1, 7), Report.of(6.5, List.of())).asConfirmation();

    assertThat(report(List.of(run("random", 1, 8, again)))).contains("outrank single trials");
    assertThat(Files.readAllLines(folder.resolve("figures/best-architectures.csv")))
        .startsWith(
            "Reward,layers,units,Evaluations,Stopped early,Confirmed",
            "6.500,1,8,1,no,yes",
            "7,1,7,1,no,no");
  }

  @Test
  void without_a_policy_the_report_has_no_measures_of_the_controller() throws IOException {
    assertThat(report(List.of(run("random", 1, 0.5))))
        .contains("The best architectures")
        .doesNotContain("the controller", "Table 1", "health-entropy");
  }

  @Test
  void the_report_has_what_makes_sense_for_every_search_space() throws IOException {
    String page = report(List.of(run("enas", 1, 0.9)));

    assertThat(page)
        .contains(
            "Report on run enas-1",
            "The best architecture has a reward of 0.9000. The strategy enas with seed 1 found it after 9 of 9 trials.",
            "no random run has the same seed",
            "The program failed in 1 of 9 trials.")
        .doesNotContain("perplexit", "Figure 2");
    assertThat(folder.resolve("figures/best-so-far.csv")).content().contains("enas,9,0.9");
    assertThat(Files.readAllLines(folder.resolve("figures/best-architectures.csv")))
        .hasSize(1 + 8)
        .contains("0.9000,1,8,1,no", atIndex(1));
    assertThat(folder.resolve("figures/decided-enas.csv")).content().contains("units,1,0.2");
    assertThat(folder.resolve("figures/entropy-enas.csv")).content().contains("layers,1,0.5");
  }

  @Test
  void strategies_are_compared_after_equal_numbers_of_evaluations() throws IOException {
    List<RunEvidence> runs = new ArrayList<>();
    for (long seed = 1; seed <= 3; seed++) {
      runs.add(run("random", seed, 0.5));
      runs.add(run("enas", seed, seed == 3 ? 0.4 : 0.8));
    }

    assertThat(report(runs))
        .contains(
            "After 9 trials, the best reward of enas was higher than that of random search in 2 of 3 seeds, equal in 0, and lower in 1 (medians",
            "; Wilcoxon test p = 0.500).",
            "too few seeds");
    assertThat(folder.resolve("figures/summary.csv"))
        .content()
        .contains(
            "Strategy,Seeds,Best of 2,Best of 4,Best of 9,p against random,Effect size",
            "random,3,",
            "0.5000 ± 0");
  }

  @Test
  void the_report_has_the_front_and_the_importance_for_each_objective() throws IOException {
    SearchSpace space =
        new SearchSpace(
            List.of(
                new Decision("x", NumberRange.integer(0, 99, false), List.of()),
                new Decision("slow", List.of(false, true))));
    Objectives objectives =
        new Objectives(
            new Objective("val<acc>", Objective.Goal.MAX, -1),
            Objectives.Span.SEARCH,
            List.of(new Objective("ms", Objective.Goal.MIN, -1)),
            List.of(new Constraint("ms", 0, 10)));
    List<Trial> trials = new ArrayList<>();
    for (int x = 0; x < 100; x += 5) {
      trials.add(
          Trial.of(
              x,
              Architecture.of(x, x % 2),
              Report.of(
                  x, Report.NamedNumber.all(Map.of("val<acc>", x, "ms", x + 500 * (x % 2))))));
    }
    RunEvidence plain = run("predictor", 1, 1);

    String page =
        report(
            List.of(
                new RunEvidence(
                    plain.search(),
                    new SearchTerms(space, objectives, "architecture", "training from scratch"),
                    trials,
                    List.of(),
                    List.of(),
                    plain.traces(),
                    plain.additions())));

    assertThat(page)
        .contains("20 trials", "2 of 20 fully", "high values of val&lt;acc&gt;?")
        .contains("against ms (16 outside)", "x=20, slow=false")
        .doesNotContain("<acc>", "x=40, slow=false");
    assertThat(folder.resolve("figures/pareto.csv"))
        .hasContent("val<acc>,ms,x,slow\n10,10,10,false\n0,0,0,false");
    assertThat(folder.resolve("figures/pareto-1.csv"))
        .content()
        .contains("front,10,10,", "misses a constraint,505,5,");
    assertThat(folder.resolve("figures/importance.csv"))
        .content()
        .contains("x,100.0,", "slow,0.0,9");
    assertThat(folder.resolve("figures/effects.csv"))
        .content()
        .contains("x,0 to 29,-35,", "x,60 to 99,30,");
  }

  @Test
  void candidates_under_shared_weights_are_not_called_fully_evaluated() {
    assertThat(TradeOffs.evaluated(Objectives.PERPLEXITY)).isEqualTo("scored");
  }

  @Test
  void a_further_number_follows_the_architecture_that_the_objective_has_chosen()
      throws IOException {
    report(
        List.of(
            run(
                "random",
                1,
                1,
                tested(9, 0, 10, 70),
                tested(10, 1, 5, 99),
                tested(11, 2, 20, 60))));

    assertThat(Files.readAllLines(folder.resolve("figures/best-so-far-test-acc.csv")))
        .containsExactly("series,x,y", "random,10,70", "random,11,70", "random,12,60");
    assertThat(folder.resolve("figures/best-so-far-test-acc-1.csv"))
        .content()
        .endsWith("random,12,-60\n");
    assertThat(folder.resolve("figures/data/best-so-far.csv"))
        .content()
        .startsWith(
            "run,strategy,seed,evaluations,architecture,reward,test/acc,test_acc\nrandom-1,random,1,2,")
        .endsWith(",60,-60\n");
  }

  private static Trial tested(int step, int units, double reward, double test) {
    return Trial.of(
        step,
        Architecture.of(1, units),
        Report.of(
            reward,
            List.of(
                new Report.NamedNumber("test/acc", test),
                new Report.NamedNumber("test_acc", -test))));
  }

  @Test
  void a_short_run_does_not_cut_the_comparison_of_others() throws IOException {
    Trial tenth = Trial.of(9, Architecture.of(1, 0), Report.of(0, List.of()));

    assertThat(
            report(
                List.of(
                    run("random", 1, 4, tenth),
                    run("predictor", 1, 8, tenth),
                    run("evolution", 1, 8))))
        .contains(
            "After 10 trials, the best reward of predictor",
            "After 9 trials, the best reward of evolution");
  }
}
