package org.actornas.benchmarks.ranking;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SequentialSearch;
import org.actornas.controller.policy.SampledArchitecture;
import org.actornas.controller.strategy.SearchStrategy;
import org.actornas.recurrent.CorpusWorkload;
import org.actornas.recurrent.RecurrentProblem;
import org.actornas.recurrent.cell.MinibatchScore;
import org.actornas.recurrent.corpus.Corpus;
import org.actornas.recurrent.corpus.Minibatch;
import org.actornas.recurrent.corpus.Split;
import org.actornas.recurrent.engine.Race;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.model.ModelSettings;
import org.actornas.recurrent.model.SharedModel;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.Device;

/**
 * Compares races with scoring all candidates on the whole validation split. After a short search,
 * the benchmark records the loss of many cells on each minibatch. Then it replays the end of the
 * search with random subsets of these cells.
 */
public final class RaceProcess {
  private static final int EPOCHS = 6;
  private static final int RECORDED_CELLS = 200;
  private static final int REPLAYS = 100;

  private final SearchParts parts;
  private final ModelSettings shared;
  private final List<Minibatch> text;
  private final int[] tokens; // indexed by minibatch

  /** A cell after its race. The losses are totals for the whole split. */
  private record Raced(double trueLoss, double reportedLoss, int scoredMinibatches) {}

  private RaceProcess(SearchParts parts) {
    this.parts = parts;
    Corpus corpus = ((CorpusWorkload) parts.workload()).text();
    this.shared = ((RecurrentProblem) parts.problem()).sharedModel(corpus);
    this.text =
        corpus
            .streams(Split.VALID, parts.config().evaluation().splitStreams())
            .pass(shared.steps());
    this.tokens = text.stream().mapToInt(minibatch -> minibatch.targets().length).toArray();
  }

  public static List<Result> measure(String strategy, int seed) throws IOException {
    SearchConfig config =
        ProductSettings.preset("demo")
            .plain()
            .with("run.strategy", strategy)
            .with("run.seed", seed)
            .with("search.epochs", EPOCHS)
            .with("search.shared-minibatches", 300)
            .resolve();
    RaceProcess races = new RaceProcess(ProductSettings.parts(config));
    List<double[]> recorded = races.recordLosses();
    Random random = new Random(1);
    int sameWinners = 0;
    double[] costs = new double[REPLAYS];
    double[] errors = new double[REPLAYS];
    for (int i = 0; i < REPLAYS; i++) {
      Collections.shuffle(recorded, random);
      List<Raced> cells = races.replay(recorded.subList(0, config.search().candidates().count()));
      Raced winner = Collections.min(cells, Comparator.comparingDouble(Raced::reportedLoss));
      if (winner.trueLoss()
          == Collections.min(cells, Comparator.comparingDouble(Raced::trueLoss)).trueLoss()) {
        sameWinners++;
      }
      costs[i] =
          100.0
              * cells.stream().mapToInt(Raced::scoredMinibatches).average().orElseThrow()
              / races.text.size();
      errors[i] =
          100
              * (races.meanPerplexity(cells, Raced::reportedLoss)
                      / races.meanPerplexity(cells, Raced::trueLoss)
                  - 1);
    }
    return List.of(
        Result.of("Races, compared with scoring all cells", strategy + ", seed " + seed)
            .with("same winner of " + REPLAYS, sameWinners)
            .with("cost %", costs)
            .with("error of the mean perplexity %", errors));
  }

  /**
   * Runs the search, samples cells from its policy, and returns each cell's loss on each minibatch.
   */
  private List<double[]> recordLosses() {
    SequentialSearch.Result search = new SequentialSearch(parts).run();
    try (SearchStrategy strategy = parts.strategy(Optional.of(search.policy()));
        SharedModel model =
            new SharedModel(shared, parts.config().session(Device.CPU), parts.random())) {
      search.weights().forEach(model::write);
      List<double[]> recorded = new ArrayList<>();
      for (SampledArchitecture sample : strategy.propose(Integer.MAX_VALUE, RECORDED_CELLS)) {
        recorded.add(
            losses(
                model,
                new RecurrentCell(sample.architecture(), parts.config().model().cells().output())));
      }
      return recorded;
    }
  }

  private double[] losses(SharedModel model, RecurrentCell cell) {
    double[] losses = new double[text.size()];
    float[] carry = new float[text.get(0).batch() * parts.config().model().hidden()];
    for (int i = 0; i < losses.length; i++) {
      MinibatchScore score = model.evaluate(cell, text.get(i), carry);
      losses[i] = score.totalLoss();
      carry = score.carry();
    }
    return losses;
  }

  private List<Raced> replay(List<double[]> candidates) {
    int size = parts.config().search().candidates().raceSize();
    List<Raced> results = new ArrayList<>();
    for (int from = 0; from < candidates.size(); from += size) {
      List<double[]> losses = candidates.subList(from, Math.min(from + size, candidates.size()));
      Race race = new Race(losses.size(), tokens);
      for (List<Integer> round = race.round(); !round.isEmpty(); round = race.round()) {
        round.forEach(cell -> race.add(cell, losses.get(cell)[race.next(cell)]));
      }
      for (int cell = 0; cell < losses.size(); cell++) {
        results.add(
            new Raced(Arrays.stream(losses.get(cell)).sum(), race.loss(cell), race.next(cell)));
      }
    }
    return results;
  }

  private double meanPerplexity(List<Raced> cells, ToDoubleFunction<Raced> loss) {
    long all = Arrays.stream(tokens).sum();
    return cells.stream()
        .mapToDouble(loss)
        .map(total -> Math.exp(total / all))
        .average()
        .orElseThrow();
  }
}
