package org.actornas.deploy.web;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.actornas.deploy.folder.RunSnapshot;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;

/** Orders the lines of a history so that the run's best architecture comes first. */
final class Standings {
  private final RunSnapshot record;
  private final Map<Architecture, Place> places = new HashMap<>();

  private record Place(int rank, Ranking.Entry entry) {}

  Standings(RunSnapshot record) {
    this.record = record;
    for (Ranking.Entry entry : Objectives.REWARD.rank(record.history()).all()) {
      places.put(entry.architecture(), new Place(places.size(), entry));
    }
  }

  /** The result of a line's architecture; empty unless the line counts in that result. */
  Optional<Ranking.Entry> result(Trial line) {
    return Optional.ofNullable(places.get(line.architecture()))
        .map(Place::entry)
        .filter(entry -> line.succeeded())
        .filter(entry -> entry.report().progress() == line.report().orElseThrow().progress());
  }

  /** The rank of each line of the history, from 0; NaN for a line without a result. */
  double[] ranks() {
    List<Trial> history = record.history();
    List<Integer> bestFirst =
        IntStream.range(0, history.size())
            .filter(line -> history.get(line).succeeded())
            .boxed()
            .sorted(
                Comparator.comparing(
                    history::get, record.isByProgram() ? byReport() : byPerplexity()))
            .toList();
    double[] ranks = new double[history.size()];
    Arrays.fill(ranks, Double.NaN);
    for (int rank = 0; rank < bestFirst.size(); rank++) {
      ranks[bestFirst.get(rank)] = rank;
    }
    return ranks;
  }

  /** A repeat stands where the mean of its architecture stands, unless it does not count in it. */
  private Comparator<Trial> byReport() {
    return Comparator.comparing(
            (Trial line) -> result(line).map(Ranking.Entry::report).or(line::report).orElseThrow(),
            Report.WORST_FIRST.reversed())
        .thenComparingInt(line -> Objects.requireNonNull(places.get(line.architecture())).rank());
  }

  /**
   * Perplexities are comparable only within a stage of an epoch. The final candidates come first,
   * because one minibatch can be much easier than the whole split. Later epochs follow before
   * earlier ones.
   */
  private Comparator<Trial> byPerplexity() {
    List<Phase> stages = List.of(Phase.DERIVATION, Phase.RETRAINING, Phase.CONTROLLER);
    int finished = record.epochs().size();
    return Comparator.comparing(
            (Trial cell) -> cell.stage() == Phase.CONTROLLER || cell.epoch() != finished)
        .thenComparingInt(cell -> -cell.epoch())
        .thenComparingInt(cell -> stages.indexOf(cell.stage()))
        .thenComparing(Trial.BEST_FIRST);
  }
}
