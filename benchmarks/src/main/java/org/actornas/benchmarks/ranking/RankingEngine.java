package org.actornas.benchmarks.ranking;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.recurrent.cell.CellBlocks;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.search.problem.SearchParts;
import org.actornas.worker.engine.Engine;

/**
 * Trains shared weights in ways that the product does not offer. It keeps the weights itself, so
 * only a {@code SequentialSearch} can use it.
 */
final class RankingEngine implements Engine {

  private final SearchParts parts;
  private final Engine engine;
  private final long uniform;
  private final boolean perActivation;
  private final Random random = new Random(2);
  private final Map<BlockName, BlockValue> initial = new HashMap<>();
  private final Map<String, BlockValue> edges = new HashMap<>();

  /**
   * @param uniform the number of minibatches that train random cells instead of the policy's
   * @param perActivation whether an edge has a matrix for each activation of its node
   */
  RankingEngine(SearchParts parts, Engine engine, long uniform, boolean perActivation) {
    this.parts = parts;
    this.engine = engine;
    this.uniform = uniform;
    this.perActivation = perActivation;
  }

  @Override
  public void install(List<BlockValue> blocks) {
    blocks.forEach(block -> initial.put(block.name(), block));
    engine.install(blocks);
  }

  @Override
  public Training train(Work.TrainShared work, List<BlockValue> base, Listener listener) {
    StreamCursor cursor = work.cursor();
    long step = work.firstStep();
    for (Architecture sampled : work.architectures()) {
      Architecture cell = step < uniform ? parts.problem().space().draw(random) : sampled;
      Map<BlockName, String> keys = keys(cell);
      Training done =
          engine.train(
              new Work.TrainShared(List.of(cell), cursor, work.learningRate(), step++),
              select(keys),
              listener);
      done.advanced()
          .forEach(block -> edges.put(Objects.requireNonNull(keys.get(block.name())), block));
      cursor = done.outcome().next();
    }
    return new Training(
        new Outcome.Trained(Double.NaN, work.architectures().size(), 0, cursor),
        List.of(),
        List.of(),
        false);
  }

  @Override
  public Outcome.Evaluated evaluate(Work.Evaluate work, long weightsVersion, Listener listener) {
    var unused = select(keys(work.architectures().get(0)));
    return engine.evaluate(work, weightsVersion, listener);
  }

  /** The keys of a cell's own matrices in {@link #edges}. */
  private Map<BlockName, String> keys(Architecture architecture) {
    RecurrentCell cell = parts.config().recipe().cells().cell(architecture);
    Map<BlockName, String> keys = new HashMap<>();
    for (int node = 1; perActivation && node < cell.nodes(); node++) {
      BlockName edge = CellBlocks.edge(cell.parent(node), node);
      keys.put(edge, edge.text() + cell.activation(node));
    }
    return keys;
  }

  private List<BlockValue> select(Map<BlockName, String> keys) {
    List<BlockValue> blocks = new ArrayList<>();
    keys.forEach(
        (name, key) ->
            blocks.add(edges.getOrDefault(key, Objects.requireNonNull(initial.get(name)))));
    engine.install(blocks);
    return blocks;
  }
}
