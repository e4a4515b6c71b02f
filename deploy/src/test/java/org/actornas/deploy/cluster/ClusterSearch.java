package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.results.EpochsFile;
import org.actornas.runs.results.HistoryFile;
import org.actornas.runs.results.Metric;
import org.actornas.runs.results.RecordedLines;
import org.actornas.search.SmallRuns;

/**
 * A small search that is long enough for a test to disturb it, with checks of its files.
 *
 * @param epochs number of epochs
 * @param settings lines of HOCON below {@code nas} that override the defaults here
 */
public record ClusterSearch(int epochs, List<String> settings) {
  public ClusterSearch {
    settings = List.copyOf(settings);
  }

  public ClusterSearch(int epochs) {
    this(epochs, List.of());
  }

  private static final int LEASES = 6;
  private static final int MINIBATCHES_PER_LEASE = 8;
  private static final int STEPS = 12;
  private static final int STORED = 10;

  /** The lease timeout. */
  static final int LEASE_SECONDS = 5;

  /**
   * Returns the configuration for {@code nas submit}.
   *
   * @param folder where the corpus is written
   */
  public String config(Path folder) throws IOException {
    return """
        nas {
          corpus.path = "%s"
          %s
          search.epochs = %d
          search.shared-minibatches = %d
          search.minibatches-per-lease = %d
          search.controller-steps = %d
          memory-buffer.samples-per-epoch = %d
          workers.max-lease-growth = 1
          workers.lease-timeout = %d s
          workers.stall-timeouts = 50
          %s
        }
        """
        .formatted(
            SmallRuns.corpus(folder),
            String.join("\n  ", SmallRuns.settings()),
            epochs,
            LEASES * MINIBATCHES_PER_LEASE,
            MINIBATCHES_PER_LEASE,
            STEPS,
            STORED,
            LEASE_SECONDS,
            String.join("\n  ", settings));
  }

  /** Checks that every step, epoch, candidate, push and update exists exactly once. */
  public void requireWhole(Path run) throws IOException {
    assertThat(run.resolve("run.json")).exists();
    assertThat(run.resolve("best").resolve("architecture.json")).exists();
    requireHistory(run);
    requireEpochs(run);
  }

  private void requireHistory(Path run) throws IOException {
    RecordedLines<Trial> history =
        HistoryFile.read(run.resolve("history.jsonl"), RecurrentCell.space(3));
    assertThat(history.torn()).isFalse();
    List<Trial> steps = of(history, Phase.CONTROLLER);
    assertThat(steps)
        .extracting(Trial::step)
        .containsExactlyElementsOf(LongStream.range(0, (long) epochs * STEPS).boxed().toList());
    assertThat(steps)
        .allSatisfy(
            line -> {
              assertThat(line.epoch()).isEqualTo((int) (line.step() / STEPS) + 1);
              assertThat(line.origin().policyVersion()).isEqualTo(line.step());
              assertThat(line.origin().weightsVersion()).isEqualTo((long) LEASES * line.epoch());
            });
    assertThat(of(history, Phase.DERIVATION))
        .extracting(Trial::step)
        .containsExactlyInAnyOrderElementsOf(
            LongStream.range(0, SmallRuns.CANDIDATES).boxed().toList());
    assertThat(history.lines()).hasSize(epochs * STEPS + SmallRuns.CANDIDATES);
  }

  private static List<Trial> of(RecordedLines<Trial> history, Phase stage) {
    return history.lines().stream().filter(line -> line.stage() == stage).toList();
  }

  private void requireEpochs(Path run) throws IOException {
    RecordedLines<EpochsFile.Epoch> rows = EpochsFile.read(run.resolve("epochs.csv"));
    assertThat(rows.torn()).isFalse();
    assertThat(rows.lines())
        .extracting(EpochsFile.Epoch::epoch)
        .containsExactlyElementsOf(IntStream.rangeClosed(1, epochs).boxed().toList());
    assertThat(rows.lines())
        .allSatisfy(
            row -> {
              assertThat(row.value(Metric.MINIBATCHES)).isEqualTo(LEASES * MINIBATCHES_PER_LEASE);
              assertThat(row.value(Metric.EVALUATIONS)).isEqualTo(STEPS);
              assertThat(row.value(Metric.DROPPED_UPDATES)).isZero();
              assertThat(row.value(Metric.POLICY_VERSION)).isEqualTo(STEPS * row.epoch());
              assertThat(row.value(Metric.BUFFER_SIZE)).isEqualTo(STORED * row.epoch());
            });
  }
}
