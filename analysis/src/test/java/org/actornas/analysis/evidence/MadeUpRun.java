package org.actornas.analysis.evidence;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Activation;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.CellOutput;
import org.actornas.protocol.status.UnknownWords;

/** Builds a run with known properties: 20 cells, of which 4 were trained from scratch. */
public final class MadeUpRun {
  public static final int CELLS = 20;

  private final String strategy;
  private final long seed;
  private Optional<String> reconstruction = Optional.empty();
  private int nodes = 5;
  private IntToDoubleFunction perplexity = i -> 100 + i;
  private double memory = 0.01;
  private CorpusEvidence corpus =
      new CorpusEvidence(10_000, 700, new UnknownWords(0.05, 0.05, 0.05));
  private int times = 1;
  private double entropy = 2;
  private int epochs = 2;
  private int candidates = CELLS;
  private int retrained = 4;
  private Optional<TrainedBest> best = Optional.empty();

  public MadeUpRun(String strategy, long seed) {
    this.strategy = strategy;
    this.seed = seed;
  }

  /** Creates a run of each strategy for each seed. */
  public static List<RunEvidence> study(long... seeds) {
    return Arrays.stream(seeds)
        .boxed()
        .flatMap(
            seed ->
                List.of(
                    new MadeUpRun("random", seed).lowest(150).build(),
                    new MadeUpRun("enas", seed).lowest(150).memory(0).build(),
                    new MadeUpRun("enas-memory", seed)
                        .reconstruction("nll x 1")
                        .lowest(99.0 + seed)
                        .memory(0.5)
                        .build())
                    .stream())
        .toList();
  }

  public MadeUpRun reconstruction(String form) {
    reconstruction = Optional.of(form);
    return this;
  }

  public MadeUpRun nodes(int count) {
    nodes = count;
    return this;
  }

  /** Sets the lowest perplexity. The perplexities increase in steps of 1. */
  public MadeUpRun lowest(double lowest) {
    return perplexity(i -> lowest + i);
  }

  public MadeUpRun perplexity(IntToDoubleFunction ofCell) {
    perplexity = ofCell;
    return this;
  }

  /**
   * Sets the scale of the controller's final hidden states. A state has one neuron for each pair of
   * cell node and activation.
   */
  public MadeUpRun memory(double scale) {
    memory = scale;
    return this;
  }

  public MadeUpRun corpus(CorpusEvidence text) {
    corpus = text;
    return this;
  }

  /** Sets how often each candidate was sampled. */
  public MadeUpRun times(int count) {
    times = count;
    return this;
  }

  /** Sets the mean entropy of each epoch's cells. */
  public MadeUpRun entropy(double nats) {
    entropy = nats;
    return this;
  }

  public MadeUpRun epochs(int count) {
    epochs = count;
    return this;
  }

  /** Sets the number of candidates. The trace always has {@link #CELLS} cells. */
  public MadeUpRun candidates(int count) {
    candidates = count;
    return this;
  }

  public MadeUpRun retrained(int count) {
    retrained = count;
    return this;
  }

  public MadeUpRun best(TrainedBest result) {
    best = Optional.of(result);
    return this;
  }

  public RunEvidence build() {
    List<Architecture> cells = RandomCells.architectures(nodes, CELLS, seed);
    List<Candidate> scored =
        IntStream.range(0, candidates)
            .mapToObj(i -> new Candidate(cells.get(i), perplexity.applyAsDouble(i), times))
            .toList();
    return run(
        scored,
        trace(cells, 0.01, 0.0001),
        trace(cells, memory, memory / 10),
        new Provenance(
            "made up: 1,000 / 100 / 100 tokens",
            Map.of("machine", "Linux <x86_64> & \"friends\""),
            "# <b>markup</b> & more\n"));
  }

  /** Returns a run with a name but no data. */
  public RunEvidence empty() {
    epochs = 0;
    retrained = 0;
    ControllerTrace none = new ControllerTrace(List.of(), new double[0][], new double[0][]);
    return run(List.of(), none, none, new Provenance("", Map.of(), ""));
  }

  private RunEvidence run(
      List<Candidate> scored,
      ControllerTrace untrained,
      ControllerTrace trained,
      Provenance provenance) {
    return new RunEvidence(
        new SearchEvidence.Run(
            strategy + "-" + seed,
            strategy,
            reconstruction,
            seed,
            IntStream.rangeClosed(1, epochs).mapToObj(this::epoch).toList(),
            provenance),
        corpus,
        CellOutput.LEAVES,
        scored,
        new RunEvidence.Traces(untrained, trained),
        scored.stream()
            .limit(retrained)
            .map(c -> new Retrained(c.architecture(), c.perplexity(), c.perplexity() / 2))
            .toList(),
        best);
  }

  private ControllerTrace trace(List<Architecture> cells, double scale, double noise) {
    Random random = new Random(seed);
    double[][] probabilities = new double[cells.size()][2 * nodes - 1];
    for (double[] row : probabilities) {
      Arrays.setAll(row, step -> 0.5 + noise * random.nextGaussian());
    }
    return new ControllerTrace(
        cells,
        cells.stream().map(cell -> state(cell, scale)).toArray(double[][]::new),
        probabilities);
  }

  private double[] state(Architecture cell, double scale) {
    double[] state = new double[nodes * Activation.COUNT];
    for (int node = 0; node < nodes; node++) {
      state[node * Activation.COUNT + cell.decision(2 * node)] = scale;
    }
    return state;
  }

  private EpochPoint epoch(int epoch) {
    double loss = reconstruction.isPresent() ? 1.5 : Double.NaN;
    return new EpochPoint(
        epoch, 300.0 + seed, 200, 0.5, 0.4, entropy, new EpochPoint.Losses(0.1, loss));
  }
}
