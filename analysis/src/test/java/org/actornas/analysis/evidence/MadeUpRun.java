package org.actornas.analysis.evidence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;

/** Builds a run with known properties: 20 cells, of which 4 were trained from scratch. */
public final class MadeUpRun {
  public static final int CELLS = 20;

  /** The words of a search for cells of five nodes. */
  public static final SearchTerms TERMS =
      new SearchTerms(space(5), Objectives.PERPLEXITY, "cell", "training from scratch");

  private final String strategy;
  private final long seed;
  private Optional<String> reconstruction = Optional.empty();
  private SearchTerms terms = TERMS;
  private IntToDoubleFunction perplexity = i -> 100 + i;
  private double memory = 0.01;
  private ReportAdditions additions = new ReportAdditions() {};
  private int times = 1;
  private double entropy = 2;
  private int epochs = 2;
  private int candidates = CELLS;
  private int retrained = 4;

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

  /** Makes it a search for architectures with another objective. */
  public MadeUpRun objective(Objective objective) {
    terms =
        new SearchTerms(
            TERMS.space(),
            new Objectives(objective, Objectives.Span.STAGE),
            "architecture",
            TERMS.training());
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
   * decision and choice.
   */
  public MadeUpRun memory(double scale) {
    memory = scale;
    return this;
  }

  public MadeUpRun additions(ReportAdditions own) {
    additions = own;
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

  /** Four choices for each node, and one of the earlier nodes for each but the first. */
  public static SearchSpace space(int nodes) {
    return new SearchSpace(
        IntStream.range(0, 2 * nodes - 1)
            .mapToObj(
                step ->
                    new SearchSpace.Decision(
                        "d" + step,
                        IntStream.range(0, step % 2 == 0 ? 4 : (step + 1) / 2)
                            .<Object>mapToObj(Integer::toString)
                            .toList()))
            .toList());
  }

  /** A trial with shared weights. */
  public static Trial trial(
      Objective objective, Trial.Position position, Architecture cell, double value) {
    return new Trial(position, cell, objective.report(value, 0), new Trial.Origin(0, "", 0, 0));
  }

  private Trial trial(Phase stage, int step, Architecture cell, double value) {
    return trial(terms.objective(), new Trial.Position(stage, epochs, step), cell, value);
  }

  public RunEvidence build() {
    Random random = new Random(seed);
    List<Architecture> cells =
        Stream.generate(() -> terms.space().draw(random)).limit(CELLS).toList();
    List<Trial> trials = new ArrayList<>();
    for (int i = 0; i < candidates * times; i++) {
      trials.add(
          trial(
              Phase.DERIVATION,
              i,
              cells.get(i % candidates),
              perplexity.applyAsDouble(i % candidates)));
    }
    for (int i = 0; i < Math.min(retrained, candidates); i++) {
      trials.add(trial(Phase.RETRAINING, i, cells.get(i), perplexity.applyAsDouble(i) / 2));
    }
    return run(
        trials,
        new RunEvidence.Traces(trace(cells, 0.01, 0.0001), trace(cells, memory, memory / 10)),
        new Provenance(
            "made up: 1,000 / 100 / 100 tokens",
            Map.of("machine", "Linux <x86_64> & \"friends\""),
            "# <b>markup</b> & more\n",
            Map.of()));
  }

  /** Returns a run with a name but no data. */
  public RunEvidence empty() {
    epochs = 0;
    return run(List.of(), RunEvidence.Traces.NONE, new Provenance("", Map.of(), "", Map.of()));
  }

  private RunEvidence run(List<Trial> trials, RunEvidence.Traces traces, Provenance provenance) {
    return new RunEvidence(
        new RunEvidence.Search(
            strategy + "-" + seed,
            strategy,
            reconstruction,
            seed,
            provenance,
            RunVariant.NONE,
            new Allowance(100L * epochs, candidates * times, false, Math.min(1, retrained))),
        terms,
        trials,
        IntStream.rangeClosed(1, epochs).mapToObj(this::epoch).toList(),
        List.of(),
        traces,
        additions);
  }

  private ControllerTrace trace(List<Architecture> cells, double scale, double noise) {
    Random random = new Random(seed);
    double[][] probabilities = new double[cells.size()][terms.space().size()];
    for (double[] row : probabilities) {
      Arrays.setAll(row, step -> 0.5 + noise * random.nextGaussian());
    }
    return new ControllerTrace(
        cells,
        cells.stream().map(cell -> state(cell, scale)).toArray(double[][]::new),
        probabilities);
  }

  private static double[] state(Architecture cell, double scale) {
    double[] state = new double[4 * cell.size()];
    for (int step = 0; step < cell.size(); step++) {
      state[4 * step + cell.decision(step)] = scale;
    }
    return state;
  }

  private EpochPoint epoch(int epoch) {
    double loss = reconstruction.isPresent() ? 1.5 : Double.NaN;
    return new EpochPoint(
        epoch, 300.0 + seed, 200, 0.5, 0.4, entropy, new EpochPoint.Losses(0.1, loss));
  }
}
