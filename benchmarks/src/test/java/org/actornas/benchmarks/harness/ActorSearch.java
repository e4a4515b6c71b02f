package org.actornas.benchmarks.harness;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.buffer.MemoryBuffer;
import org.actornas.buffer.state.BufferState;
import org.actornas.controller.Controller;
import org.actornas.controller.RecorderProtocol;
import org.actornas.controller.schedule.SearchEnd;
import org.actornas.protocol.BufferProtocol;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.calls.NativeCalls;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.search.problem.SearchParts;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.NativeResources;
import org.actornas.weights.WeightsStore;
import org.actornas.worker.BusyTime;
import org.actornas.worker.Worker;

/** Runs a search with all its actors. The test starts and kills the workers. */
final class ActorSearch implements AutoCloseable {
  private final SearchParts parts;
  private final ActorTestKit kit = ActorTestKit.create();
  private final NativeResources natives = new NativeResources((resource, failure) -> {});
  private final NativeCalls<SearchStrategy> strategy;
  private final ActorRef<WeightsProtocol> store;
  private final ActorRef<ControllerProtocol> controller;
  private final TestProbe<RecorderProtocol> recorder = kit.createTestProbe();
  private final TestProbe<Controller.News> listener = kit.createTestProbe();
  private final TestProbe<Worker.Rejection> rejections = kit.createTestProbe();

  /** Numbers the engines, because the engine of a killed worker may still be open. */
  private int engines;

  private boolean ended;

  ActorSearch(SearchParts parts) {
    this.parts = parts;
    strategy = natives.open("policy", Device.CPU, () -> parts.strategy(Optional.empty()));
    store = kit.spawn(WeightsStore.create(parts.weights(Optional.empty())));
    ActorRef<BufferProtocol> buffer =
        kit.spawn(
            MemoryBuffer.create(
                BufferState.empty(parts.config().search().memory().capacity(), parts.random())));
    controller =
        kit.spawn(
            Controller.create(
                parts.controllerSettings(),
                1,
                Optional.empty(),
                List.of(),
                new Controller.Partners(
                    strategy,
                    store,
                    buffer,
                    kit.spawn(recording(recorder.ref())),
                    listener.ref(),
                    Optional.empty(),
                    false),
                System::nanoTime));
  }

  /** A recorder that confirms each save without writing anything. */
  private static Behavior<RecorderProtocol> recording(ActorRef<RecorderProtocol> history) {
    return Behaviors.receiveMessage(
        command -> {
          if (command instanceof RecorderProtocol.Save save) {
            save.replyTo().tell(new RecorderProtocol.SaveEnded(Optional.empty()));
          } else if (command instanceof RecorderProtocol.RecordHistory) {
            history.tell(command);
          }
          return Behaviors.same();
        });
  }

  /** Starts a worker. An earlier worker with this id must have been killed. */
  ActorRef<WorkerProtocol> startWorker(String id) {
    AtomicLong progress = new AtomicLong();
    return kit.spawn(
        Worker.create(
            new WorkerDescription(id, "cpu", parts.corpusHash()),
            parts.workerSettings(),
            new Worker.Partners(
                controller,
                store,
                natives.open(
                    "engine-" + engines++, Device.CPU, () -> parts.engine(Device.CPU, progress)),
                new Worker.Meters(progress, new BusyTime(), any -> 0, false),
                parts::blocksOf,
                rejections.ref(),
                System::nanoTime)));
  }

  void kill(ActorRef<WorkerProtocol> worker) {
    kit.stop(worker);
  }

  /** Waits for a while. Returns whether the search still runs. */
  boolean runsFor(Duration time) {
    long until = System.nanoTime() + time.toNanos();
    while (!ended && System.nanoTime() < until) {
      hear(Duration.ofNanos(until - System.nanoTime()));
    }
    return !ended;
  }

  private void hear(Duration patience) {
    Controller.News news;
    try {
      news = listener.receiveMessage(patience.isNegative() ? Duration.ZERO : patience);
    } catch (AssertionError nothingYet) {
      return;
    }
    if (news instanceof Controller.Ended end) {
      ended = true;
      assertThat(end.how()).isInstanceOf(SearchEnd.Completed.class);
    }
  }

  void awaitEnd() {
    assertThat(runsFor(Duration.ofMinutes(5))).as("still running").isFalse();
  }

  /** Returns the results of the finished search. */
  SequentialSearch.Result result() throws Exception {
    PolicySnapshot policy = strategy.call(SearchStrategy::snapshot).toCompletableFuture().get();
    return new SequentialSearch.Result(history(), weights(), policy);
  }

  private List<SequentialSearch.Evaluated> history() {
    int epochs = parts.config().search().epochs();
    int steps = parts.config().search().controller().steps();
    int raceSize = parts.config().search().candidates().raceSize();
    int races = (parts.config().search().candidates().count() + raceSize - 1) / raceSize;
    int messages = epochs * steps + races;
    List<SequentialSearch.Evaluated> history = new ArrayList<>();
    for (RecorderProtocol command : recorder.receiveSeveralMessages(messages)) {
      if (command instanceof RecorderProtocol.RecordHistory lines) {
        for (Trial line : lines.lines()) {
          history.add(
              new SequentialSearch.Evaluated(line.architecture(), Objectives.PERPLEXITY.of(line)));
        }
      }
    }
    return history;
  }

  private Map<BlockName, float[]> weights() {
    Map<BlockName, Long> all = new LinkedHashMap<>();
    parts.supernet().orElseThrow().blocks().keySet().forEach(name -> all.put(name, -1L));
    TestProbe<WeightsProtocol.Answer> probe = kit.createTestProbe();
    store.tell(new WeightsProtocol.Pull(1, all, probe.ref()));
    Map<BlockName, float[]> weights = new LinkedHashMap<>();
    for (BlockValue block : probe.expectMessageClass(WeightsProtocol.Pulled.class).changed()) {
      weights.put(block.name(), block.values());
    }
    return weights;
  }

  @Override
  public void close() throws InterruptedException {
    kit.shutdownTestKit();
    assertThat(natives.close(Duration.ofMinutes(1))).isEmpty();
  }
}
