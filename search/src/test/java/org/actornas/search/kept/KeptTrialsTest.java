package org.actornas.search.kept;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.calls.NativeCalls;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.NativeResources;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Workload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class KeptTrialsTest {
  private final KeptTrials trials = new KeptTrials();
  private final Semaphore started = new Semaphore(0);
  private final Semaphore mayEnd = new Semaphore(0);
  private final AtomicInteger starts = new AtomicInteger();
  private final AtomicInteger closed = new AtomicInteger();
  private final List<Integer> rungs = new CopyOnWriteArrayList<>();
  private final NativeResources workers = new NativeResources((resource, failure) -> {});

  private final class Program implements Engine {
    @Override
    public Outcome.Evaluated evaluate(Work.Evaluate work, long version, Listener listener) {
      starts.incrementAndGet();
      started.release();
      try {
        mayEnd.acquire();
      } catch (InterruptedException e) {
        throw new CancellationException("stopped");
      }
      Report report = Report.of((double) work.minibatch(), List.of());
      listener.reached(0, report);
      started.release();
      return Outcome.Evaluated.of(List.of(report));
    }

    @Override
    public void install(List<BlockValue> blocks) {}

    @Override
    public Training train(Work.TrainShared work, List<BlockValue> base, Listener listener) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {
      closed.incrementAndGet();
    }
  }

  private NativeCalls<Engine> worker(String name) throws InvalidConfigException {
    Workload.Seat seat =
        new Workload.Seat(
            new ConfigSources().resolve().on(1).settings().session(Device.CPU),
            new AtomicLong(),
            Path.of(""),
            Optional.empty());
    return workers.open(name, Device.CPU, () -> trials.engine(1, any -> new Program(), seat));
  }

  private CompletableFuture<Double> run(NativeCalls<Engine> worker, long trial) {
    Engine.Listener listener =
        new Engine.Listener() {
          @Override
          public void nearlyDone() {}

          @Override
          public void reached(int rung, Report report) {
            rungs.add(rung);
          }
        };
    return worker
        .call(
            engine ->
                engine
                    .evaluate(new Work.Evaluate(List.of(Architecture.of(1)), trial), 0, listener)
                    .reports()
                    .get(0)
                    .reward())
        .toCompletableFuture();
  }

  private void keepTrial(long number) throws Exception {
    NativeCalls<Engine> first = worker("first");
    var _ = run(first, number);
    started.acquire();
    trials.keep();
    first.close().toCompletableFuture().get();
  }

  @Test
  void the_next_worker_gets_the_result_and_the_rungs_of_a_trial_that_ended_meanwhile()
      throws Exception {
    keepTrial(7);
    mayEnd.release();
    started.acquire();
    assertThat(rungs).isEmpty();

    assertThat(run(worker("second"), 7).get()).isEqualTo(7);
    assertThat(starts).hasValue(1);
    assertThat(rungs).containsExactly(0);
  }

  @Test
  void another_lease_ends_the_kept_trial_before_it_begins() throws Exception {
    keepTrial(7);

    CompletableFuture<Double> result = run(worker("second"), 8);
    started.acquire();

    assertThat(closed).hasValue(1);
    mayEnd.release();
    assertThat(result.get()).isEqualTo(8);
  }

  @Test
  void a_kept_trial_ends_with_its_node() throws Exception {
    keepTrial(7);
    assertThat(closed).hasValue(0);

    trials.close();

    assertThat(closed).hasValue(1);
    assertThat(trials.search()).isEmpty();
  }

  @Test
  void a_trial_that_is_not_kept_can_be_stopped_and_ends_with_its_worker() throws Exception {
    NativeCalls<Engine> worker = worker("only");
    CompletableFuture<Double> result = run(worker, 7);
    started.acquire();

    worker.interrupt();

    assertThatThrownBy(result::get).hasRootCauseMessage("stopped");
    worker.close().toCompletableFuture().get();
    assertThat(closed).hasValue(1);
  }
}
