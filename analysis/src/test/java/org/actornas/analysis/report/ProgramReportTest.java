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
import org.actornas.analysis.evidence.EpochPoint;
import org.actornas.analysis.evidence.ProgramEvidence;
import org.actornas.analysis.evidence.ProgramEvidence.EpochDecisions;
import org.actornas.analysis.evidence.ProgramEvidence.Evaluation;
import org.actornas.analysis.evidence.Provenance;
import org.actornas.analysis.evidence.SearchEvidence;
import org.actornas.analysis.measure.ProgramFindings;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramReportTest {
  private static final SearchSpace SPACE =
      new SearchSpace(
          List.of(
              new Decision("layers", List.of(0, 1)),
              new Decision(
                  "units", List.of(1, 2, 3, 4, 5, 6, 7, 8), List.of(new Condition(0, Set.of(1))))));

  @TempDir private Path folder;

  /** Creates a run whose first evaluation fails and whose rewards then rise to {@code highest}. */
  private static ProgramEvidence run(String strategy, long seed, double highest) {
    List<Evaluation> evaluations = new ArrayList<>();
    evaluations.add(
        new Evaluation(
            evaluations.size(),
            Architecture.of(0, 0),
            new Report(Double.NaN, List.of(), "exit code 1")));
    for (int units = 0; units < 8; units++) {
      evaluations.add(
          new Evaluation(
              evaluations.size(),
              Architecture.of(1, units),
              Report.of(highest * (units + 1) / 8, List.of())));
    }
    return new ProgramEvidence(
        new SearchEvidence.Run(
            strategy + "-" + seed,
            strategy,
            Optional.empty(),
            seed,
            List.of(
                new EpochPoint(1, 0, 0, highest / 2, 0, 2, new EpochPoint.Losses(0, Double.NaN))),
            new Provenance("program sh train.sh", Map.of(), "nas {}")),
        SPACE,
        evaluations,
        List.of(new EpochDecisions(1, List.of(0.5, 1.5), List.of(0.6, 0.2))));
  }

  private String report(List<ProgramEvidence> runs) throws IOException {
    return Files.readString(ReportFiles.write(folder, runs, ProgramFindings.of(runs)));
  }

  @Test
  void the_report_has_what_makes_sense_for_every_search_space() throws IOException {
    String page = report(List.of(run("enas", 1, 0.9)));

    assertThat(page)
        .contains(
            "Report on run enas-1",
            "The best architecture has a reward of 0.9000. The strategy enas with seed 1 found it after 9 of 9 evaluations.",
            "no random run has the same seed",
            "The program failed in 1 of 9 evaluations.",
            "no perplexities, no drawings of cells");
    assertThat(folder.resolve("figures/best-so-far.csv")).content().contains("enas,9,0.9");
    assertThat(Files.readAllLines(folder.resolve("figures/best-architectures.csv")))
        .hasSize(1 + 8)
        .contains("0.9000,1,8,1,no", atIndex(1));
    assertThat(folder.resolve("figures/decided-enas.csv")).content().contains("units,1,0.2");
    assertThat(folder.resolve("figures/entropy-enas.csv")).content().contains("layers,1,0.5");
  }

  @Test
  void strategies_are_compared_after_equal_numbers_of_evaluations() throws IOException {
    List<ProgramEvidence> runs = new ArrayList<>();
    for (long seed = 1; seed <= 3; seed++) {
      runs.add(run("random", seed, 0.5));
      runs.add(run("enas", seed, seed == 3 ? 0.4 : 0.8));
    }

    assertThat(report(runs))
        .contains(
            "After 9 evaluations, the best reward of enas was higher than that of random search in 2 of 3 seeds, equal in 0, and lower in 1 (Wilcoxon test p = 0.500).",
            "With so few seeds");
    assertThat(folder.resolve("figures/summary.csv"))
        .content()
        .contains(
            "Strategy,Seeds,Best of 2,Best of 4,Best of 9,p against random,Effect size",
            "random,3,",
            "0.5000 ± 0");
  }
}
