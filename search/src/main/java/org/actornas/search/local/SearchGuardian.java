package org.actornas.search.local;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.actornas.controller.Controller;
import org.actornas.controller.schedule.SearchEnd;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.search.SearchActors;
import org.actornas.search.WorkerCrew;
import org.actornas.search.problem.SearchParts;

/**
 * The root actor of a search in one process. It starts the {@link SearchActors} and the workers. It
 * completes a future when the search is over and all its files are on disk.
 */
final class SearchGuardian extends AbstractBehavior<SearchGuardian.Command> {
  private static final Duration STATUS_INTERVAL = Duration.ofMillis(200);

  sealed interface Command {}

  /** The user stops the search. */
  record Stop(String reason) implements Command {}

  private record NewsArrived(Controller.News news) implements Command {}

  private record AskStatus() implements Command {}

  private record StatusArrived(ControllerProtocol.Status status) implements Command {}

  private record NobodyLeft(WorkerCrew.Rejection worker) implements Command {}

  /** Completes with the search's result when all files are on disk. */
  private final CompletableFuture<Controller.Ended> result;

  private final SearchParts parts;
  private final SearchActors.Resources resources;
  private final ProgressReport progress;
  private final ActorRef<ControllerProtocol.Status> statusAdapter;
  private final ActorRef<ControllerProtocol> controller;
  private Optional<ActorRef<WorkerCrew.Command>> crew;
  private Optional<Controller.Ended> ended = Optional.empty();
  private Optional<SearchEnd> rejection = Optional.empty();
  private boolean saved;

  private SearchGuardian(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      SearchParts parts,
      SearchActors.Resources resources,
      ProgressReport progress,
      CompletableFuture<Controller.Ended> result) {
    super(context);
    this.parts = parts;
    this.resources = resources;
    this.progress = progress;
    this.result = result;
    SearchActors actors =
        SearchActors.start(
            context,
            parts,
            resources,
            context.messageAdapter(Controller.News.class, NewsArrived::new));
    this.controller = actors.controller();
    this.crew = Optional.of(workers(actors));
    this.statusAdapter =
        context.messageAdapter(ControllerProtocol.Status.class, StatusArrived::new);
    timers.startTimerWithFixedDelay(new AskStatus(), STATUS_INTERVAL);
  }

  /**
   * Creates the guardian.
   *
   * @param progress receives the controller's notifications
   * @param result completes when the search is over and all its files are on disk; fails if an
   *     essential actor terminates
   */
  static Behavior<Command> create(
      SearchParts parts,
      SearchActors.Resources resources,
      ProgressReport progress,
      CompletableFuture<Controller.Ended> result) {
    return Behaviors.withTimers(
        timers ->
            Behaviors.setup(
                context ->
                    new SearchGuardian(context, timers, parts, resources, progress, result)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(NewsArrived.class, this::onNews)
        .onMessage(AskStatus.class, message -> onAskStatus())
        .onMessage(StatusArrived.class, this::onStatusArrived)
        .onMessage(Stop.class, this::onStop)
        .onMessage(NobodyLeft.class, this::onNobodyLeft)
        .onSignal(Terminated.class, this::onTerminated)
        .build();
  }

  private ActorRef<WorkerCrew.Command> workers(SearchActors actors) {
    ActorRef<WorkerCrew.Command> workers =
        getContext()
            .spawn(
                WorkerCrew.create(
                    parts,
                    new WorkerCrew.Partners(
                        "worker",
                        actors.controller(),
                        WorkerCrew.StoreAccess.local(actors.store()),
                        resources.natives(),
                        getContext().messageAdapter(WorkerCrew.Rejection.class, NobodyLeft::new))),
                "workers");
    getContext().watch(workers);
    return workers;
  }

  private Behavior<Command> onNews(NewsArrived arrived) {
    if (arrived.news() instanceof Controller.Evaluated evaluated) {
      progress.evaluated(evaluated.lines());
    } else if (arrived.news() instanceof Controller.EpochFinished finished) {
      progress.epochFinished(finished);
    } else if (arrived.news() instanceof Controller.Ended end) {
      ended =
          Optional.of(
              new Controller.Ended(rejection.orElse(end.how()), end.epochs(), end.effort()));
      crew.ifPresent(workers -> workers.tell(new WorkerCrew.SearchOver()));
    } else if (arrived.news() instanceof Controller.Saved) {
      saved = true;
      return onAskStatus();
    }
    return this;
  }

  private Behavior<Command> onAskStatus() {
    controller.tell(new ControllerProtocol.GetStatus(statusAdapter));
    return this;
  }

  private Behavior<Command> onStatusArrived(StatusArrived arrived) {
    progress.status(arrived.status());
    // wait until the controller has seen all workers leave, so that the log is complete
    if (saved && crew.isEmpty() && arrived.status().workers().isEmpty()) {
      ended.ifPresent(result::complete);
    }
    return this;
  }

  private Behavior<Command> onStop(Stop wanted) {
    controller.tell(new ControllerProtocol.StopSearch(wanted.reason()));
    return this;
  }

  /** The search stops before it fails, so that it saves a checkpoint. */
  private Behavior<Command> onNobodyLeft(NobodyLeft left) {
    rejection = Optional.of(new SearchEnd.Failed(left.worker().reason()));
    return onStop(new Stop("no worker is left"));
  }

  private Behavior<Command> onTerminated(Terminated terminated) {
    boolean isCrew =
        crew.filter(workers -> workers.path().equals(terminated.getRef().path())).isPresent();
    if (isCrew && !(terminated instanceof ChildFailed)) {
      crew = Optional.empty(); // the crew ends normally when the search is over
      return this;
    }
    result.completeExceptionally(
        terminated instanceof ChildFailed failed
            ? failed.getCause()
            : new IllegalStateException(
                "the actor %s has ended".formatted(terminated.getRef().path().name())));
    return this;
  }
}
