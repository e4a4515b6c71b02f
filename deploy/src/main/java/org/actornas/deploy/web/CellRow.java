package org.actornas.deploy.web;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.jspecify.annotations.Nullable;

/**
 * A row of a run's history, as the page shows it.
 *
 * @param line the line number in history.jsonl, from 1
 * @param report the evaluation program's report; null if the architecture was evaluated with shared
 *     weights
 * @param meanReward the mean reward of the architecture's repeats; NaN unless this row counts in it
 * @param repeats the number of rows that count in {@code meanReward}; 0 unless this row does
 */
record CellRow(
    int line,
    String stage,
    int epoch,
    long step,
    List<Integer> decisions,
    double perplexity,
    double reward,
    double entropy,
    String worker,
    long policyVersion,
    long weightsVersion,
    @Nullable Report report,
    double meanReward,
    int repeats) {
  static CellRow of(int line, Trial cell, Standings standings) {
    Optional<Ranking.Entry> result = standings.result(cell);
    return new CellRow(
        line,
        cell.stage().label(),
        cell.epoch(),
        cell.step(),
        IntStream.of(cell.architecture().decisions()).boxed().toList(),
        cell.perplexity(),
        cell.reward(),
        cell.origin().entropy(),
        cell.origin().worker(),
        cell.origin().policyVersion(),
        cell.origin().weightsVersion(),
        cell.report().orElse(null),
        result.map(entry -> entry.report().reward()).orElse(Double.NaN),
        result.map(Ranking.Entry::counted).orElse(0));
  }
}
