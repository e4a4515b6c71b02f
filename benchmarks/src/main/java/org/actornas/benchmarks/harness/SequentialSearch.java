package org.actornas.benchmarks.harness;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.buffer.state.BufferState;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.search.problem.SearchParts;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.tensorflow.Device;
import org.actornas.worker.engine.Engine;

/**
 * A search as a plain loop, without actors, leases, events or a store. It is the baseline for the
 * actor-based search, both for correctness and for speed. Each update of the policy uses only
 * samples of the current policy, as in section 3 of the paper (Adam and Lorraine, 2019).
 */
public final class SequentialSearch {
  private final SearchParts parts;
  private final SearchSettings settings;
  private final boolean usesMemory;
  private final float rewardEntropyWeight;
  private final Map<BlockName, float[]> weights = new LinkedHashMap<>();
  private final List<Evaluated> history = new ArrayList<>();

  /**
   * The two training cursors. One starts at the beginning of the text and the other in the middle.
   */
  private final Deque<StreamCursor> cursors = new ArrayDeque<>();

  private BufferState buffer;
  private long nextArchitecture;
  private long minibatches;
  private long steps;
  private double baseline;

  record Evaluated(Architecture architecture, double perplexity) {}

  /**
   * The results at the end of the loop.
   *
   * @param history all evaluated architectures, in order; the last ones are the candidates
   */
  public record Result(
      List<Evaluated> history, Map<BlockName, float[]> weights, PolicySnapshot policy) {}

  public SequentialSearch(SearchParts parts) {
    this.parts = parts;
    this.settings = parts.config().search();
    this.usesMemory = parts.config().run().strategy().usesMemory();
    this.rewardEntropyWeight = parts.controllerSettings().rewardEntropyWeight();
    cursors.add(parts.supernet().orElseThrow().start(0));
    cursors.add(parts.supernet().orElseThrow().start(1));
    this.buffer = BufferState.empty(settings.memory().capacity(), parts.random());
    if (settings.asynchrony().maxLag() != 0
        || settings.asynchrony().schedule() != Schedule.ALTERNATING) {
      throw new IllegalArgumentException(
          "The plain loop needs search.schedule = alternating and policy.max-lag = 0.");
    }
  }

  public Result run() {
    try (Engine engine = parts.engine(Device.CPU, new AtomicLong())) {
      return run(engine);
    }
  }

  public Result run(Engine engine) {
    try (SearchStrategy strategy = parts.strategy(Optional.empty())) {
      initialize(engine);
      for (int epoch = 1; epoch <= settings.epochs(); epoch++) {
        trainShared(strategy, engine, epoch);
        trainController(strategy, engine, epoch);
        fillBuffer(strategy, epoch);
      }
      derive(strategy, engine);
      return new Result(history, weights, strategy.snapshot());
    }
  }

  private void initialize(Engine engine) {
    ProductSettings.initialWeights(parts)
        .forEach(block -> weights.put(block.name(), block.values()));
    engine.install(values(List.copyOf(weights.keySet())));
  }

  private List<BlockValue> values(List<BlockName> names) {
    List<BlockValue> values = new ArrayList<>();
    for (BlockName name : names) {
      values.add(new BlockValue(name, 0, weight(name)));
    }
    return values;
  }

  private float[] weight(BlockName name) {
    float[] values = weights.get(name);
    if (values == null) {
      throw new IllegalStateException("There is no block " + name);
    }
    return values;
  }

  private void trainShared(SearchStrategy strategy, Engine engine, int epoch) {
    List<Architecture> cells = sample(strategy, settings.shared().minibatches());
    for (int from = 0; from < cells.size(); from += settings.shared().minibatchesPerLease()) {
      List<Architecture> lease =
          cells.subList(
              from, Math.min(from + settings.shared().minibatchesPerLease(), cells.size()));
      Work.TrainShared work =
          new Work.TrainShared(
              lease,
              cursors.removeFirst(),
              settings.shared().learningRate().at(epoch),
              minibatches);
      Engine.Training training =
          engine.train(work, values(parts.supernet().orElseThrow().touchedBy(lease)), () -> {});
      for (BlockDelta delta : training.deltas()) {
        weights.put(delta.name(), delta.addedTo(weight(delta.name()), 1f));
      }
      cursors.addLast(training.outcome().next());
      minibatches += lease.size();
    }
  }

  private List<Architecture> sample(SearchStrategy strategy, int count) {
    List<Architecture> cells =
        strategy.propose(nextArchitecture, count).stream()
            .map(SampledArchitecture::architecture)
            .toList();
    nextArchitecture += count;
    return cells;
  }

  private void trainController(SearchStrategy strategy, Engine engine, int epoch) {
    for (int step = 0; step < settings.controller().steps(); step++) {
      List<SampledArchitecture> samples =
          strategy.propose(nextArchitecture, settings.controller().architecturesPerStep());
      nextArchitecture += samples.size();
      List<Architecture> cells = samples.stream().map(SampledArchitecture::architecture).toList();
      List<Double> perplexities =
          engine.evaluate(new Work.Evaluate(cells, steps), 0, () -> {}).numbers("perplexity");
      double[] rewards = new double[cells.size()];
      double sum = 0;
      for (int k = 0; k < rewards.length; k++) {
        history.add(new Evaluated(cells.get(k), perplexities.get(k)));
        rewards[k] =
            settings.controller().rewardScale() / perplexities.get(k)
                + rewardEntropyWeight * samples.get(k).entropy();
        sum += rewards[k];
      }
      double mean = sum / rewards.length;
      double decay = settings.controller().baselineDecay();
      baseline = steps == 0 ? mean : decay * baseline + (1 - decay) * mean;
      List<Double> advantages =
          Arrays.stream(rewards).mapToObj(reward -> reward - baseline).toList();
      int remembered = usesMemory ? settings.memory().reconstructed(epoch, buffer.size()) : 0;
      strategy.learn(
          new Results(
              cells,
              perplexities.stream()
                  .map(each -> settings.controller().rewardScale() / each)
                  .toList(),
              advantages,
              Optional.empty()),
          buffer.sample(steps, remembered));
      steps++;
    }
  }

  private void fillBuffer(SearchStrategy strategy, int epoch) {
    int wanted = usesMemory ? settings.memory().wanted(epoch, buffer.size()) : 0;
    if (wanted > 0) {
      buffer = buffer.store(epoch, sample(strategy, wanted));
    }
  }

  private void derive(SearchStrategy strategy, Engine engine) {
    List<Architecture> candidates = sample(strategy, settings.candidates().count());
    int size = settings.candidates().raceSize();
    for (int from = 0; from < candidates.size(); from += size) {
      List<Architecture> race = candidates.subList(from, Math.min(from + size, candidates.size()));
      List<Double> perplexities =
          engine.score(new Work.Score(race), 0, () -> {}).numbers("perplexity");
      for (int i = 0; i < race.size(); i++) {
        history.add(new Evaluated(race.get(i), perplexities.get(i)));
      }
    }
  }
}
