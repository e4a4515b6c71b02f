package org.actornas.search.recorder;

import static java.util.Map.entry;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.actornas.controller.Cells;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.results.EpochStatistics;
import org.actornas.runs.results.EpochStatistics.Sum;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.TrainingTally;

/** Architectures and epochs that the tests record. */
final class RecorderLines {
  static final Instant TIME = Instant.parse("2026-01-02T03:04:05Z");

  private RecorderLines() {}

  static Trial evaluated(Phase stage, long step, double perplexity) {
    return new Trial(
        new Trial.Position(stage, 2, step),
        Cells.cell(step),
        Objective.PERPLEXITY.report(perplexity, 0.5),
        new Trial.Origin(3.25, "worker-1", 7, 21));
  }

  /** An epoch of eight controller steps in which all cells have the same perplexity. */
  static EpochSummary epoch(int epoch, double perplexity, OptionalDouble loss) {
    return new EpochSummary(
        epoch,
        20,
        new TrainingTally(400, 1, 399 * 2),
        new EpochStatistics(
            perplexity,
            perplexity,
            Map.ofEntries(
                entry(Sum.EVALUATIONS, 30.0),
                entry(Sum.COST, 30 * perplexity),
                entry(Sum.REWARD, 15.0),
                entry(Sum.ENTROPY, 97.5),
                entry(Sum.RECONSTRUCTIONS, loss.isPresent() ? 1.0 : 0.0),
                entry(Sum.RECONSTRUCTION_LOSS, loss.orElse(0)),
                entry(Sum.STEPS, 8.0),
                entry(Sum.STALENESS, 6.0),
                entry(Sum.IMPORTANCE_WEIGHT, 7.0),
                entry(Sum.UPDATES, 8.0),
                entry(Sum.POLICY_LOSS, 1.0),
                entry(Sum.DROPPED_UPDATES, 2.0),
                entry(Sum.STALE_STEPS, 3.0))),
        new EpochSummary.Policy(17, 0.25, 100),
        Objectives.PERPLEXITY,
        Optional.empty());
  }
}
