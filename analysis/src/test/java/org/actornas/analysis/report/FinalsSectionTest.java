package org.actornas.analysis.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.analysis.evidence.MadeUpRun;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.measure.MeasureSettings;
import org.actornas.analysis.measure.StudyFindings;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FinalsSectionTest {
  private static final class Additions implements ReportAdditions {
    @Override
    public Optional<String> figure(Architecture architecture) {
      return Optional.of("<figure>" + architecture.text() + "</figure>");
    }

    @Override
    public Optional<FinalsTable> finals() {
      FinalsTable.Group group =
          new FinalsTable.Group(
              "best cell", false, true, List.of(new FinalsTable.Dot(7822, 8.25, "small")));
      return Optional.of(
          new FinalsTable(
              "It has 2 nodes.",
              "",
              List.of("model", "state"),
              List.of(List.of("2 nodes", "34")),
              List.of(new FinalsTable.Chart("Size", "parameters", "perplexity", List.of(group)))));
    }
  }

  @Test
  void the_report_shows_the_trained_cell_and_the_models_of_the_finals(@TempDir Path folder)
      throws IOException {
    RunEvidence run = new MadeUpRun("random", 1).empty();
    List<Trial> trials =
        List.of(trial(Phase.DERIVATION, "1 0 2 1 0 2 0 3 1"), trial(Phase.FINALS, "1 0 2"));
    RunEvidence won =
        new RunEvidence(
            run.search(), run.terms(), trials, List.of(), List.of(), run.traces(), new Additions());

    assertThat(ReportFiles.write(folder, StudyFindings.of(List.of(won), MeasureSettings.DEFAULT)))
        .content(StandardCharsets.UTF_8)
        .contains(
            "<figure>1 0 2</figure>",
            "first part of the final candidate 1 0 2 1 0 2 0 3 1",
            "It has 2 nodes.",
            ">34<");
    assertThat(folder.resolve("figures/finals-1.csv")).content().contains("7822", "8.25");
  }

  private static Trial trial(Phase stage, String cell) {
    return MadeUpRun.trial(
        Objective.PERPLEXITY, new Trial.Position(stage, 1, 0), Architecture.parse(cell), 50);
  }
}
