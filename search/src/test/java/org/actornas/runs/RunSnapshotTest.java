package org.actornas.runs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.results.EpochsFile;
import org.actornas.runs.results.Metric;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.junit.jupiter.api.Test;

class RunSnapshotTest {
  private static final int CANDIDATES = 10;
  private static final int SECONDS = 100;

  /** A search of four epochs with 1,000 tokens of validation text. */
  private static RunSnapshot record(int epochs, List<Trial> history) throws InvalidConfigException {
    List<EpochsFile.Epoch> finished =
        IntStream.rangeClosed(1, epochs)
            .mapToObj(
                epoch ->
                    new EpochsFile.Epoch(
                        epoch,
                        Map.of(
                            Metric.MEAN_VALUE, 100.0 / epoch,
                            Metric.MEAN_ENTROPY, 5.0,
                            Metric.MINIBATCHES, 10.0,
                            Metric.EVALUATIONS, 0.0),
                        SECONDS))
            .toList();
    return RunSnapshot.of(
        RunState.RUNNING,
        new ConfigSources()
            .assignment("run.recipe=fixed")
            .assignment("search.epochs=4")
            .assignment("finals.budget=0")
            .assignment("search.final-samples=" + CANDIDATES)
            .assignment("search.race-size=1")
            .assignment("model.batch-size=10")
            .assignment("model.bptt-steps=10")
            .resolve()
            .settings()
            .plan(),
        Optional.of(
            new CorpusFacts("text", "hash", 9, 1000, 9, 200, 150, UnknownWords.NOT_RECORDED)),
        finished,
        history);
  }

  private static Trial cell(Phase stage, int epoch, double perplexity) {
    return new Trial(
        new Trial.Position(stage, epoch, 0),
        Architecture.of(0, 0, 1),
        Objective.PERPLEXITY.report(perplexity, 1),
        new Trial.Origin(1, "w", 0, 0));
  }

  @Test
  void the_best_cell_is_a_candidate_or_of_the_latest_epoch() throws Exception {
    List<Trial> history = new ArrayList<>();
    assertThat(record(0, history).best()).isEmpty();
    // a low perplexity in an early epoch may only mean that the minibatch was easy
    history.add(cell(Phase.CONTROLLER, 1, 30));
    history.add(cell(Phase.CONTROLLER, 2, 45));
    history.add(cell(Phase.CONTROLLER, 2, 40));
    assertThat(Objectives.PERPLEXITY.of(record(1, history).best().orElseThrow())).isEqualTo(40);

    history.add(cell(Phase.DERIVATION, 4, 60));
    assertThat(Objectives.PERPLEXITY.of(record(4, history).best().orElseThrow())).isEqualTo(60);
  }

  @Test
  void an_epoch_has_no_best_reward_until_a_trial_is_complete() {
    Trial stopped = Trial.of(0, Architecture.of(0, 0, 1), Report.of(99, List.of()).asLast());
    Trial complete = Trial.of(1, Architecture.of(1, 0, 1), Report.of(5, List.of()));

    assertThat(bestRewardOfEpoch(List.of(stopped))).isNaN();
    assertThat(bestRewardOfEpoch(List.of(stopped, complete))).isEqualTo(5);
  }

  private static double bestRewardOfEpoch(List<Trial> history) {
    RunSnapshot run = Snapshots.of(RunState.RUNNING, 1, history, "evaluation.kind=scratch");
    return run.rankedEpochs().get(0).value(Metric.BEST_REWARD);
  }

  @Test
  void the_verdict_names_what_is_good_and_what_is_not() throws Exception {
    List<Diagnostic> good = RunDiagnostics.about(record(3, List.of(cell(Phase.DERIVATION, 4, 60))));
    assertThat(good)
        .extracting(Diagnostic::severity)
        .containsExactly(
            Diagnostic.Severity.SUCCESS, Diagnostic.Severity.SUCCESS, Diagnostic.Severity.NOTE);

    List<Diagnostic> same =
        RunDiagnostics.about(record(4, Collections.nCopies(5, cell(Phase.DERIVATION, 4, 190))));
    assertThat(same).extracting(Diagnostic::isWarning).containsExactly(true, false, true, false);
    assertThat(same.get(0).text()).contains("worse than word frequencies alone");
    assertThat(same.get(2).text()).contains("All 5 candidates are the same cell");
  }

  @Test
  void the_summary_and_the_page_have_the_same_doubts() throws Exception {
    RunSnapshot run =
        record(4, Collections.nCopies(2, cell(Phase.DERIVATION, 4, Double.POSITIVE_INFINITY)));

    assertThat(RunDiagnostics.doubts(run))
        .hasSize(3)
        .endsWith("1 of 1 cells have an infinite perplexity. The mean leaves them out.");
    assertThat(RunDiagnostics.about(run))
        .filteredOn(Diagnostic::isWarning)
        .extracting(Diagnostic::text)
        .isEqualTo(RunDiagnostics.doubts(run));
  }
}
