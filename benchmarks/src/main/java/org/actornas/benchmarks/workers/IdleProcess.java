package org.actornas.benchmarks.workers;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.TemporaryFolder;
import org.actornas.controller.Controller;
import org.actornas.controller.schedule.SearchEnd;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.search.SearchActors;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.Device;
import org.actornas.worker.BusyTime;
import org.actornas.worker.Worker;

/**
 * Measures how long workers wait in a search. All workers run in this process, with the same
 * controller, weights store and checkpoints as in a real search.
 */
public final class IdleProcess {
  private static final long TIMEOUT_MINUTES = 15;

  private final SearchParts parts;
  private final IdleLoad load;
  private final SearchActors.Resources resources;
  private final Queue<IdleShare.Busy> calls = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<List<IdleShare.Busy>> result = new CompletableFuture<>();

  private IdleProcess(SearchParts parts, IdleLoad load, SearchActors.Resources resources) {
    this.parts = parts;
    this.load = load;
    this.resources = resources;
  }

  public static List<Result> measure(IdleLoad load, int workers) throws Exception {
    SearchParts parts = ProductSettings.parts(load.config(workers));
    try (TemporaryFolder folder = TemporaryFolder.create()) {
      IdleProcess search =
          new IdleProcess(
              parts, load, SearchActors.Resources.open(parts, folder.path(), "benchmark"));
      ActorSystem<Controller.News> system =
          ActorSystem.create(search.guardian(workers), "benchmark", ProductSettings.akka());
      system.getWhenTerminated().thenRun(() -> search.fail("The actors ended."));
      IdleShare idle = IdleShare.of(workers, search.result.get(TIMEOUT_MINUTES, TimeUnit.MINUTES));
      return List.of(
          Result.of("Waiting workers", "%s, %d worker(s)".formatted(load.label(), workers))
              .with("tasks", idle.tasks())
              .with("mean seconds of a task", idle.meanTaskSeconds())
              .with("not computing %", 100 * idle.share()));
    }
  }

  private void fail(String reason) {
    result.completeExceptionally(new IllegalStateException(reason));
  }

  private Behavior<Controller.News> guardian(int workers) {
    return Behaviors.setup(
        context -> {
          SearchActors actors = SearchActors.start(context, parts, resources, context.getSelf());
          for (int number = 1; number <= workers; number++) {
            startWorker(context, actors, "worker-" + number);
          }
          return Behaviors.receive(Controller.News.class)
              .onMessage(Controller.Ended.class, this::ended)
              .onMessage(Controller.Saved.class, saved -> saved())
              .onAnyMessage(news -> Behaviors.same())
              .build();
        });
  }

  private void startWorker(
      ActorContext<Controller.News> context, SearchActors actors, String name) {
    ActorRef<Worker.Rejection> nobody = context.getSystem().ignoreRef();
    AtomicLong progress = new AtomicLong();
    context.spawn(
        Worker.create(
            new WorkerDescription(name, "none", parts.corpusHash()),
            parts.workerSettings(),
            new Worker.Partners(
                actors.controller(),
                actors.store(),
                resources
                    .natives()
                    .open(name, Device.CPU, () -> load.engine(parts, progress, calls)),
                new Worker.Meters(progress, new BusyTime()),
                parts::blocksOf,
                nobody,
                System::nanoTime)),
        name);
  }

  private Behavior<Controller.News> ended(Controller.Ended end) {
    if (!(end.how() instanceof SearchEnd.Completed)) {
      fail("The search did not complete: " + end.how());
    }
    return Behaviors.same();
  }

  private Behavior<Controller.News> saved() {
    result.complete(List.copyOf(calls));
    return Behaviors.same();
  }
}
