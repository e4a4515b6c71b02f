package org.actornas.benchmarks.ranking;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.Untried;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.Device;
import org.actornas.worker.engine.Engine;

/**
 * Trains four-node cells from scratch, each on the same small number of minibatches. This class
 * writes a line of CSV for each cell: its decisions and its perplexity on the validation split.
 * Cells already listed in the output file are skipped.
 */
final class CellTable {
  private static final int NODES = 4;
  private static final int MINIBATCHES = 200;
  private static final int SCORED = 30;

  private CellTable() {}

  /**
   * Trains cells.
   *
   * @param arguments the output file, the seed, the number of cells, the 0-based index of this
   *     process, and the number of processes. The processes divide the cells among themselves. Each
   *     seed needs its own file
   */
  public static void main(String[] arguments) throws IOException {
    Path file = Path.of(arguments[0]);
    long seed = Long.parseLong(arguments[1]);
    int part = Integer.parseInt(arguments[3]);
    int parts = Integer.parseInt(arguments[4]);
    SearchParts search =
        ProductSettings.parts(
            ProductSettings.preset("demo")
                .with("run.seed", seed)
                .with("search-space.nodes", NODES)
                .with("tensorflow.intra-op-threads", 1)
                .resolve());
    Set<String> done = new HashSet<>();
    if (Files.exists(file)) {
      Files.readAllLines(file).forEach(line -> done.add(line.substring(0, line.lastIndexOf(','))));
    }
    List<Architecture> cells =
        new ArrayList<>(new Untried(search.config().space()).stream().toList());
    Collections.shuffle(cells, new Random(1));
    try (Engine engine = search.engine(Device.CPU, new AtomicLong())) {
      for (int i = part; i < Integer.parseInt(arguments[2]); i += parts) {
        String key = cells.get(i).toString();
        if (!done.contains(key)) {
          String line =
              String.format(Locale.ROOT, "%s,%.3f%n", key, train(search, engine, cells.get(i)));
          Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
      }
    }
  }

  private static double train(SearchParts search, Engine engine, Architecture cell) {
    engine.install(ProductSettings.initialWeights(search));
    StreamCursor cursor = new StreamCursor(0, 0, new float[0]);
    engine.train(
        new Work.TrainShared(
            Collections.nCopies(MINIBATCHES, cell),
            cursor,
            search.config().search().shared().learningRate().at(1),
            0),
        List.of(),
        () -> {});
    return perplexity(engine, cell, SCORED);
  }

  /** Scores a cell with the engine's weights, on the first minibatches of the validation split. */
  private static double perplexity(Engine engine, Architecture cell, int minibatches) {
    double logs = 0;
    for (int minibatch = 0; minibatch < minibatches; minibatch++) {
      Work.Evaluate work = new Work.Evaluate(List.of(cell), minibatch);
      logs += Math.log(engine.evaluate(work, 0, () -> {}).numbers("perplexity").get(0));
    }
    return Math.exp(logs / minibatches);
  }
}
