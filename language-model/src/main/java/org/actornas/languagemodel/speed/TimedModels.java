package org.actornas.languagemodel.speed;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.export.ServingModel;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.tensorflow.Precision;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.tensorflow.Graph;
import org.tensorflow.Session;
import org.tensorflow.Signature;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.ndarray.buffer.DataBuffers;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/** Times the graphs that an export writes, with one set of untrained weights for all cells. */
final class TimedModels implements ProbeTiming.Stopwatch, AutoCloseable {
  private final TrainingSettings settings;
  private final Corpus corpus;
  private final WeightsShape sizes;
  private final LongSupplier nanoTime;
  private final Graph graph = new Graph();
  private final GraphScope scope;
  private final CellWeights weights;
  private final Session session;
  private final Map<RecurrentCell, Signature> models = new HashMap<>();

  /**
   * @param shape the shape of any cell of the size to time
   */
  TimedModels(CellShape shape, TrainingSettings settings, Corpus corpus, SessionSettings worker) {
    this.corpus = corpus;
    this.settings = settings;
    this.sizes = shape.sizes();
    this.nanoTime = clock(worker);
    try {
      // An export knows no device, so it lacks the products that suit only a CPU.
      scope =
          new GraphScope(
              graph, GraphScope.of(graph, worker).tf(), false, 1, Precision.FLOAT32, false);
      weights =
          shape.constants(
              scope.tf(),
              settings
                  .method()
                  .initialWeights(
                      shape, new CounterRandom(0), () -> new float[shape.sizes().vocabulary()]));
      session = worker.sequential().open(graph);
    } catch (RuntimeException | Error e) {
      graph.close();
      throw e;
    }
  }

  /** If the calling thread does all the work, its CPU time leaves out the waits for a core. */
  private static LongSupplier clock(SessionSettings worker) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    if (!worker.device().isGpu()
        && worker.intraOpThreads() == 1
        && threads.isCurrentThreadCpuTimeSupported()
        // some systems count CPU time only in ticks of several milliseconds
        && LongStream.generate(threads::getCurrentThreadCpuTime).limit(50).distinct().count()
            > 10) {
      return threads::getCurrentThreadCpuTime;
    }
    return System::nanoTime;
  }

  @Override
  public double microseconds(RecurrentCell cell, boolean whole) {
    Signature model = models.computeIfAbsent(cell, this::build);
    int batch = settings.sizes().batch();
    int steps = settings.sizes().steps();
    int[] words = IntStream.range(0, batch * steps).map(i -> i % sizes.vocabulary()).toArray();
    try (TInt32 tokens = TInt32.tensorOf(Shape.of(batch, steps), DataBuffers.of(words));
        TFloat32 state =
            TFloat32.tensorOf(
                Shape.of(batch, sizes.state()), DataBuffers.of(new float[batch * sizes.state()]))) {
      Session.Runner call =
          session
              .runner()
              .feed(name(model.getInputs(), ExportedModel.TOKENS), tokens)
              .feed(name(model.getInputs(), ExportedModel.STATE), state)
              .fetch(name(model.getOutputs(), ExportedModel.NEXT_STATE));
      if (whole) {
        call.fetch(name(model.getOutputs(), ExportedModel.LOG_PROBABILITIES));
      }
      long began = nanoTime.getAsLong();
      call.run().close();
      return (nanoTime.getAsLong() - began) / 1e3;
    }
  }

  private Signature build(RecurrentCell cell) {
    return ServingModel.build(
        scope.named("model"),
        new CellShape(cell, sizes),
        () -> weights,
        settings.regularization().maxHiddenNorm(),
        corpus);
  }

  private static String name(Map<String, Signature.TensorDescription> tensors, String key) {
    return Objects.requireNonNull(tensors.get(key)).name;
  }

  @Override
  public void close() {
    session.close();
    graph.close();
  }
}
