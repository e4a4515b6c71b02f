package org.actornas.languagemodel.training;

import java.nio.FloatBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.actornas.languagemodel.graph.TrainingStep;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.languagemodel.training.model.FloatArray;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.work.DataParallel;
import org.actornas.protocol.work.Work;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.Streams;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.JointWeights;

/**
 * One worker's steps in a lease that several share. Each reads its own part of the streams, so that
 * an epoch of one team is one pass over the text. A step counts as several minibatches of the
 * training.
 */
final class JointSteps {

  private final Engine.Listener worker;
  private final DataParallel team;
  private final CellModel model;
  private final JointWeights weights;
  private final long from;
  private final long until;
  private long done;

  /** What scores have added to the numbers of the meetings, which must rise. */
  private long scorings;

  private boolean hasMet = true;

  /**
   * @param model has the weights with which all workers begin
   * @param from the minibatches that these weights have had
   */
  JointSteps(
      Work.TrainModel work, CellModel model, long from, float momentum, Engine.Listener worker) {
    this.team = work.team().orElseThrow();
    this.model = model;
    this.worker = worker;
    this.from = from;
    this.until = work.until();
    Map<BlockName, float[]> start =
        averagesGradients() ? Map.of() : blocks(model.read(CellModel.Weights.CURRENT));
    Map<String, int[]> shapes = model.shape().weights();
    this.weights =
        new JointWeights(
            worker,
            start,
            name -> {
              int[] shape = Objects.requireNonNull(shapes.get(name.text()));
              return shape[shape.length - 1];
            },
            momentum);
  }

  private static Map<BlockName, float[]> blocks(WeightSet weights) {
    Map<BlockName, float[]> blocks = new HashMap<>();
    weights.arrays().forEach((name, array) -> blocks.put(new BlockName(name), array.values()));
    return blocks;
  }

  /** Returns this worker's minibatch when all together have read this many positions. */
  Minibatch minibatch(Streams text, int position, int steps) {
    long start = ((long) team.rank() * text.length() + position) / team.workers();
    return text.at((int) start, steps);
  }

  boolean hasMet() {
    return hasMet;
  }

  int parts() {
    return team.workers();
  }

  private boolean averagesGradients() {
    return team.period() == DataParallel.EVERY_STEP;
  }

  /** The steps that the optimizer has taken after some minibatches of the training. */
  long updates(long minibatches) {
    return averagesGradients() ? team.steps(minibatches) : minibatches;
  }

  /**
   * Takes this worker's step.
   *
   * @param rate the learning rate of a single worker
   */
  TrainingStep train(Minibatch minibatch, float rate, long counter) {
    return averagesGradients()
        ? model.train(minibatch, rate(rate), counter, this::average)
        : model.train(minibatch, rate, counter);
  }

  /** The team's learning rate in place of a single worker's. */
  float rate(float alone) {
    return averagesGradients() ? alone * (float) DataParallel.rateFactor(team.workers()) : alone;
  }

  /** Lets each worker score some streams of a split. All get the same sum. */
  SplitScore score(Streams split, Function<Streams, SplitScore> scoring) {
    int first = team.rank() * split.batch() / team.workers();
    int end = (team.rank() + 1) * split.batch() / team.workers();
    double own = first == end ? 0 : scoring.apply(split.some(first, end)).totalLoss();
    scorings++;
    BlockDelta note =
        BlockDelta.note("loss-" + team.rank(), (float) own, (float) (own - (float) own));
    double sum =
        worker.average(meeting(), List.of(note)).stream()
            .mapToDouble(one -> (double) one.values()[0] + one.values()[1])
            .sum();
    scorings++; // the next gradient has the same minibatches
    return new SplitScore(sum, split.targets(), split.leftOut());
  }

  private long meeting() {
    return minibatches() + scorings;
  }

  private void average(List<float[]> gradients) {
    FloatBuffer all = FloatBuffer.allocate(gradients.stream().mapToInt(one -> one.length).sum());
    gradients.forEach(all::put);
    BlockDelta own = new BlockDelta(BlockDelta.GRADIENT, 0, Bfloat16.pack(all.array()));
    Bfloat16.unpack(worker.average(meeting(), List.of(own)).get(0).values(), 0, all.array());
    gradients.forEach(all.flip()::get);
  }

  /** The positions that all workers read in a step. */
  int positions(int steps) {
    return team.workers() * steps;
  }

  /** Counts a step, and meets the others if it is time. Returns the minibatches that are done. */
  long stepped() {
    long all = team.steps(until - from);
    done++;
    hasMet = averagesGradients();
    if (done % team.period() == 0 || done == all) {
      meet();
    }
    return minibatches();
  }

  /** The minibatches that will be done after the next step. */
  long afterStep() {
    return minibatchesAfter(done + 1);
  }

  private long minibatches() {
    return minibatchesAfter(done);
  }

  private long minibatchesAfter(long steps) {
    return from + steps * (until - from) / team.steps(until - from);
  }

  /** Gives the model the weights of all workers. */
  void meet() {
    if (hasMet) {
      return;
    }
    WeightSet own = model.read(CellModel.Weights.CURRENT);
    Map<BlockName, float[]> mean = weights.meet(meeting(), blocks(own));
    Map<String, FloatArray> arrays = new LinkedHashMap<>();
    own.arrays()
        .forEach(
            (name, array) ->
                arrays.put(
                    name,
                    new FloatArray(
                        array.shape(), Objects.requireNonNull(mean.get(new BlockName(name))))));
    model.write(CellModel.Weights.CURRENT, new WeightSet(arrays));
    hasMet = true;
  }
}
