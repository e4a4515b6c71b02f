package org.actornas.benchmarks.workers;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.Spread;
import org.actornas.benchmarks.harness.Unanswered;
import org.actornas.controller.policy.SampledArchitecture;
import org.actornas.controller.strategy.SearchStrategy;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.transfer.Compression;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.Device;
import org.actornas.weights.block.SharedWeights;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Replica;

/**
 * Measures the perplexity that results when several equally fast workers train the shared weights
 * with random cells. The learning rate follows the demo's schedule, stretched to the number of
 * minibatches.
 *
 * <p>One engine computes the leases of a round in turn, and the real store merges them. The result
 * is the same as if the workers trained at the same time.
 */
public final class WorkersProcess {
  private static final int CELLS = 15;
  private static final int MINIBATCHES = 20;

  private final SearchSettings settings;
  private final Supernet supernet;
  private final SharedWeights weights;
  private final Compression compression;
  private final boolean compresses;
  private final SearchStrategy strategy;
  private final Engine engine;
  private final Deque<StreamCursor> cursors = new ArrayDeque<>();
  private long tasks;

  private WorkersProcess(SearchParts parts, SearchStrategy strategy, Engine engine) {
    this.settings = parts.config().search();
    this.supernet = parts.supernet().orElseThrow();
    this.weights = parts.weights(Optional.empty());
    this.compression = new Compression(supernet);
    this.compresses = parts.config().weights().compression();
    this.strategy = strategy;
    this.engine = engine;
  }

  /**
   * Trains the shared weights once.
   *
   * @param variant the number of workers, the number of minibatches of each, the seed, and then any
   *     settings as key=value, separated by semicolons
   */
  public static List<Result> measure(String variant) throws Exception {
    List<String> words = List.of(variant.split(";"));
    int workers = Integer.parseInt(words.get(0));
    int each = Integer.parseInt(words.get(1));
    ProductSettings settings =
        ProductSettings.preset("demo")
            .with("run.strategy", "random")
            .with("weights.compression", false)
            .with("run.seed", words.get(2));

    words.stream()
        .skip(3)
        .map(word -> word.split("=", 2))
        .forEach(pair -> settings.with(pair[0], pair[1]));
    SearchConfig config = settings.resolve();
    SearchParts parts = new SearchParts(config, Path.of(""), config.problem().load());
    try (SearchStrategy strategy = parts.strategy(Optional.empty());
        Engine engine = parts.engine(Device.CPU, new AtomicLong())) {
      WorkersProcess search = new WorkersProcess(parts, strategy, engine);
      search.train(
          workers,
          each,
          workers > 1 || config.weights().momentum() == SearchConfig.Momentum.ALWAYS);
      return List.of(
          Result.of(
                  "Shared training by several workers",
                  "%d worker(s), seed %s".formatted(workers, words.get(2)))
              .with("minibatches of each", each)
              .with("minibatches per lease", search.settings.shared().minibatchesPerLease())
              .with(
                  "strength of the momentum at the end",
                  search.weights.snapshot().optimizer().trend().strength())
              .with("median perplexity", search.medianPerplexity()));
    }
  }

  private void train(int workers, int each, boolean inRounds) {
    IntStream.range(0, Math.max(2, workers)).mapToObj(supernet::start).forEach(cursors::add);
    int perLease = settings.shared().minibatchesPerLease();
    long step = 0;
    for (int done = 0; done < each; done += perLease) {
      float rate = settings.shared().learningRate().at(1 + settings.epochs() * done / each);
      int length = Math.min(perLease, each - done);
      for (int worker = 0; worker < workers; worker++, step += length) {
        lease(
            new Work.TrainShared(
                sample(step, length),
                cursors.removeFirst(),
                rate,
                step,
                inRounds,
                compresses && workers > 1));
      }
      var unused = weights.mergeRound();
    }
  }

  private List<Architecture> sample(long first, int count) {
    return strategy.propose(first, count).stream().map(SampledArchitecture::architecture).toList();
  }

  private void lease(Work.TrainShared work) {
    List<BlockValue> base = pull(work.architectures());
    Engine.Training training = engine.train(work, base, () -> {});
    cursors.addLast(training.outcome().next());
    var unused =
        weights.push(compression.sent(Unanswered.push(tasks++, training, work.compressed())));
  }

  private List<BlockValue> pull(List<Architecture> cells) {
    WeightsProtocol.Pull pull = Unanswered.pull(new Replica().known(supernet.touchedBy(cells)));
    List<BlockValue> blocks =
        compression.received(pull, weights.pull(compression.sent(pull))).changed();
    engine.install(blocks);
    return blocks;
  }

  /** The median perplexity of freshly sampled cells on a part of the validation split. */
  private double medianPerplexity() {
    List<Architecture> cells = sample(Integer.MAX_VALUE, CELLS);
    var unused = pull(cells);
    double[] logs = new double[CELLS];
    for (int minibatch = 0; minibatch < MINIBATCHES; minibatch++) {
      // every sixth minibatch, so that they cover the demo's split
      List<Double> perplexities =
          engine
              .evaluate(new Work.Evaluate(cells, 6L * minibatch), 0, () -> {})
              .numbers("perplexity");
      for (int cell = 0; cell < CELLS; cell++) {
        logs[cell] += Math.log(perplexities.get(cell)) / MINIBATCHES;
      }
    }
    return Math.exp(Spread.of(logs).median());
  }
}
