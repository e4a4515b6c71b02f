package org.actornas.benchmarks;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.deploy.run.SearchParts;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.tensorflow.Device;
import org.actornas.worker.engine.Engine;
import org.hipparchus.stat.correlation.KendallsCorrelation;

/**
 * Measures how well shared weights rank cells. The measure is Kendall's tau between two
 * perplexities of each cell: with shared weights, and after training from scratch. The latter are
 * in a table that was made with {@link CellTable}.
 */
final class RankingProcess {
  private static final Path TABLE = Path.of("examples", "cells", "table.csv");
  private static final List<Integer> EPOCHS = List.of(1, 2, 4, 8, 16);
  private static final int MINIBATCHES = 300;
  private static final int RANKED = 120;
  private static final int SCORED = 20;

  /** A way to train the weights and to score the cells. */
  enum Variant {
    ALL_CELLS,
    /** Only the cells that are ranked share the weights. */
    RANKED_CELLS,
    /** Each cell is trained alone on 20 minibatches before it is scored. */
    FINE_TUNED
  }

  private final SearchParts parts;
  private final Engine engine;
  private final Variant variant;
  private final Map<Architecture, Double> fromScratch;
  private final List<Architecture> ranked;
  private final Map<BlockName, BlockValue> weights = new LinkedHashMap<>();
  private StreamCursor cursor = new StreamCursor(0, 0, new float[0]);
  private long steps;

  private RankingProcess(SearchParts parts, Engine engine, Variant variant) throws IOException {
    this.parts = parts;
    this.engine = engine;
    this.variant = variant;
    this.fromScratch = new LinkedHashMap<>();
    for (String line : Files.readAllLines(TABLE)) {
      String[] columns = line.split(",", 2);
      fromScratch.put(Architecture.parse(columns[0]), Double.valueOf(columns[1]));
    }
    List<Architecture> cells = new ArrayList<>(fromScratch.keySet());
    Collections.shuffle(cells, new Random(5));
    this.ranked = cells.subList(0, RANKED);
    ProductSettings.initialWeights(parts).forEach(block -> weights.put(block.name(), block));
  }

  static List<Result> measure(Variant variant) throws Exception {
    SearchParts parts =
        ProductSettings.parts(
            ProductSettings.preset("demo").with("search-space.nodes", 4).resolve());
    List<Result> results = new ArrayList<>();
    try (Engine engine = parts.engine(Device.CPU, new AtomicLong())) {
      RankingProcess process = new RankingProcess(parts, engine, variant);
      for (int epoch = 1; epoch <= Collections.max(EPOCHS); epoch++) {
        process.trainEpoch();
        if (EPOCHS.contains(epoch)) {
          results.add(process.result(epoch));
        }
      }
    }
    return results;
  }

  private void trainEpoch() {
    List<Architecture> pool =
        variant == Variant.RANKED_CELLS ? ranked : List.copyOf(fromScratch.keySet());
    Random random = new Random(steps);
    List<Architecture> cells = new ArrayList<>();
    for (int i = 0; i < MINIBATCHES; i++) {
      cells.add(pool.get(random.nextInt(pool.size())));
    }
    Engine.Training training = train(cells, cursor);
    cursor = training.outcome().next();
    training.advanced().forEach(block -> weights.put(block.name(), block));
    steps += MINIBATCHES;
  }

  private Engine.Training train(List<Architecture> cells, StreamCursor from) {
    engine.install(List.copyOf(weights.values()));
    float rate = parts.config().search().shared().learningRate().at(1);
    return engine.train(
        new Work.TrainShared(cells, from, rate, steps),
        parts.shape().orElseThrow().touchedBy(cells).stream()
            .map(name -> requireNonNull(weights.get(name)))
            .toList(),
        () -> {});
  }

  private Result result(int epoch) {
    Map<Architecture, Double> shared = new LinkedHashMap<>();
    engine.install(List.copyOf(weights.values()));
    for (Architecture cell : ranked) {
      if (variant == Variant.FINE_TUNED) {
        var unused = train(Collections.nCopies(20, cell), cursor);
      }
      shared.put(cell, CellTable.perplexity(engine, cell, SCORED));
    }
    List<Architecture> best =
        ranked.stream().sorted(Comparator.comparing(fromScratch::get)).limit(RANKED / 3).toList();
    return Result.of(
            "Ranking by shared weights: "
                + variant.name().toLowerCase(Locale.ROOT).replace('_', ' '),
            "after epoch " + epoch)
        .with("Kendall's tau", tau(ranked, shared))
        .with("tau of the best third", tau(best, shared))
        .with("perplexity", shared.values().stream().mapToDouble(Double::doubleValue).toArray());
  }

  private double tau(List<Architecture> cells, Map<Architecture, Double> shared) {
    return new KendallsCorrelation()
        .correlation(
            cells.stream().mapToDouble(fromScratch::get).toArray(),
            cells.stream().mapToDouble(shared::get).toArray());
  }
}
