package org.actornas.cluster;

import akka.Done;
import akka.actor.Cancellable;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.PostStop;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.cluster.hosting.WeightsLinks;
import org.actornas.controller.Controller;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.work.Claim;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.RunOutline;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.Summary;
import org.actornas.search.SearchActors;
import org.actornas.search.lifecycle.FinishedRun;
import org.actornas.search.logging.RunLogging;
import org.actornas.transfer.WeightsServer;

/**
 * Leads a search on this node: opens its files, starts its actors, offers the search to worker
 * nodes, and writes its final files. The actor blocks on disk I/O, so it needs a dispatcher for
 * blocking calls. If the search cannot continue, the actor fails with the reason, and the host
 * starts another leader later. {@link SearchLeaderCore} holds the leader's state.
 */
final class SearchLeader extends AbstractBehavior<SearchLeader.Command> {

  sealed interface Command {}

  /** Begins or resumes the search. This is the first message from the host. */
  record Open(int workers) implements Command {}

  /** A user's command, which the leader passes on to the controller. */
  record Forward(ControllerProtocol message) implements Command {}

  /**
   * The host's answer to {@link Over}. It confirms that no node works on the search any more.
   *
   * @param devices the devices that worked on the search
   */
  record Finish(List<String> devices) implements Command {}

  /** Asks the leader to save the search, because another leader will continue it. */
  record HandOver(ActorRef<Done> replyTo) implements Command {}

  /** The node is ending. Like a {@link HandOver}, but workers keep their trials running. */
  record Suspend(ActorRef<Done> replyTo) implements Command {}

  private record NewsArrived(Controller.News news) implements Command {}

  /** A notification to the host. */
  sealed interface News {
    /** The sender. The host checks it, because messages of a former leader may still arrive. */
    ActorRef<Command> leader();
  }

  /** The search is ready for worker nodes. */
  record Offered(ActorRef<Command> leader, NodeProtocol.Assigned search) implements News {}

  /** An epoch has ended. */
  record Advanced(ActorRef<Command> leader) implements News {}

  /** The leader's node is ending. */
  record Suspending(ActorRef<Command> leader) implements News {}

  /** The search is paused and saved. */
  record Paused(ActorRef<Command> leader, Standing standing) implements News {}

  /** The search is over, but its final state is not saved yet. Answered by {@link Finish}. */
  record Over(ActorRef<Command> leader) implements News {}

  /** The search's final files have been written. */
  record Ended(ActorRef<Command> leader, SearchStage stage, String message) implements News {}

  private record Running(
      SubmittedRuns.Ready ready, ActorRef<ControllerProtocol> controller, Duration preparing) {}

  /** How long shutdown waits for the final checkpoint. */
  private static final Duration SAVING_LIMIT = Duration.ofSeconds(20);

  private final HostedSearch search;
  private final SubmittedRuns searches;
  private final ActorRef<News> host;
  private final LongSupplier nanoTime;
  private final Background<Command> background;
  private final long started;
  private final Instant began = Instant.now();
  private final Cancellable handOver;
  private final SearchLeaderCore core = new SearchLeaderCore();
  private final List<Closeable> toClose = new ArrayList<>();
  private Optional<Running> running = Optional.empty();
  private boolean isSuspending;

  /** The claims that the last leader has left. */
  private List<Claim> claims = List.of();

  private SearchLeader(
      ActorContext<Command> context,
      HostedSearch search,
      SubmittedRuns searches,
      ActorRef<News> host,
      LongSupplier nanoTime) {
    super(context);
    context.setLoggerName(SearchLeader.class);
    this.search = search;
    this.searches = searches;
    this.host = host;
    this.nanoTime = nanoTime;
    this.background = new Background<>(context);
    this.started = nanoTime.getAsLong();
    ActorRef<Command> self = context.getSelf();
    this.handOver =
        CoordinatedShutdown.get(context.getSystem())
            .addCancellableTask(
                CoordinatedShutdown.PhaseServiceRequestsDone(),
                "save the search",
                () ->
                    AskPattern.ask(
                            self, Suspend::new, SAVING_LIMIT, context.getSystem().scheduler())
                        .exceptionally(late -> Done.getInstance()));
  }

  /**
   * Creates the actor.
   *
   * @param nanoTime a monotonic clock
   */
  static Behavior<Command> create(
      HostedSearch search, SubmittedRuns searches, ActorRef<News> host, LongSupplier nanoTime) {
    return Behaviors.withMdc(
        Command.class,
        Map.of(RunLogging.RUN, search.run()),
        Behaviors.setup(context -> new SearchLeader(context, search, searches, host, nanoTime)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onAnyMessage(this::onCommand)
        .onSignal(ChildFailed.class, SearchLeader::onChildFailed)
        .onSignal(Terminated.class, SearchLeader::onChildEnded)
        .onSignal(PostStop.class, signal -> onPostStop())
        .build();
  }

  private Behavior<Command> onCommand(Command command) throws Exception {
    return switch (command) {
      case Open open -> onOpen(open);
      case Forward forward -> act(core.onForward(forward.message()));
      case HandOver request -> act(core.onHandOver(request));
      case Suspend request -> onSuspend(request);
      case NewsArrived arrived -> onNews(arrived.news());
      case Finish finish -> act(core.onNodesLeft(finish.devices()));
    };
  }

  private Behavior<Command> onOpen(Open open) throws SearchFailedException, IOException {
    SubmittedRuns.Ready opened = searches.open(search.run(), search.config());
    opened.parts().logStart(open.workers());
    toClose.add(
        () -> {
          var _ = background.close(opened.resources().natives());
        });
    SearchActors actors =
        SearchActors.start(
            getContext(),
            opened.parts(),
            opened.resources(),
            getContext().messageAdapter(Controller.News.class, NewsArrived::new));
    Duration preparing = Duration.ofNanos(nanoTime.getAsLong() - started);
    running = Optional.of(new Running(opened, actors.controller(), preparing));
    claims = ClaimsFile.take(opened.resources().storage().fence());
    if (!claims.isEmpty()) {
      actors.controller().tell(new ControllerProtocol.ReserveTasks(claims));
    }
    act(core.onOpened(search));
    ActorSystem<?> system = getContext().getSystem();
    WeightsServer weights =
        new WeightsLinks(searches.node())
            .serve(
                system,
                actors.store(),
                opened.parts(),
                searches.downloads(),
                () ->
                    AskPattern.ask(
                            actors.controller(),
                            ControllerProtocol.GetStatus::new,
                            SAVING_LIMIT,
                            system.scheduler())
                        .toCompletableFuture());
    toClose.add(weights::close);
    host.tell(
        new Offered(
            getContext().getSelf(),
            new NodeProtocol.Assigned(
                // the controller's reference serves as the session id, since it changes on every
                // resume
                ActorRefResolver.get(getContext().getSystem())
                    .toSerializationFormat(actors.controller()),
                search.run(),
                opened.config(),
                actors.controller(),
                weights.address(),
                search.identity())));
    return this;
  }

  private Behavior<Command> onSuspend(Suspend request) throws SearchFailedException {
    isSuspending = true;
    host.tell(new Suspending(getContext().getSelf()));
    return act(core.onHandOver(new HandOver(request.replyTo())));
  }

  private void leaveClaims(SubmittedRuns.Ready ready, List<WorkerStatus> workers) {
    isSuspending = false;
    Stream<Claim> leased =
        workers.stream()
            .filter(any -> ready.parts().runsTrials())
            .flatMap(
                worker ->
                    worker.lease().stream()
                        .map(lease -> new Claim(lease.id().taskId(), worker.id())));
    // a worker that has not come back yet still keeps its trial
    Stream<Claim> away =
        claims.stream()
            .filter(
                claim ->
                    workers.stream()
                        .noneMatch(
                            worker ->
                                worker.id().equals(claim.worker())
                                    && (worker.busy() || worker.tasksDone() > 0)));
    LogEvent.SEARCH_SUSPENDED.log(
        getContext().getLog(),
        search.run(),
        ClaimsFile.leave(
            ready.resources().storage().fence(), Stream.concat(away, leased).toList()));
  }

  private Behavior<Command> onNews(Controller.News news) throws SearchFailedException {
    switch (news) {
      case Controller.EpochFinished _ -> host.tell(new Advanced(getContext().getSelf()));
      case Controller.Ended end -> {
        core.onOver(end);
        host.tell(new Over(getContext().getSelf()));
      }
      case Controller.Saved _ -> act(core.onSaved());
      case Controller.Paused paused -> {
        host.tell(new Paused(getContext().getSelf(), paused.status().standing()));
        if (isSuspending) {
          leaveClaims(running.orElseThrow().ready(), paused.status().workers());
        }
        act(core.onPaused());
      }
      case Controller.Evaluated _ -> {}
    }
    return this;
  }

  private Behavior<Command> act(List<SearchLeaderCore.Action> actions)
      throws SearchFailedException {
    for (SearchLeaderCore.Action action : actions) {
      switch (action) {
        case SearchLeaderCore.TellController tell ->
            running.orElseThrow().controller().tell(tell.message());
        case SearchLeaderCore.Confirm confirm ->
            confirm.request().replyTo().tell(Done.getInstance());
        case SearchLeaderCore.WriteFiles files ->
            write(running.orElseThrow(), files.end(), files.devices());
        case SearchLeaderCore.ReportFailure failure ->
            host.tell(new Ended(getContext().getSelf(), SearchStage.FAILED, failure.reason()));
      }
    }
    return this;
  }

  private void write(Running led, Controller.Ended end, List<String> devices)
      throws SearchFailedException {
    SubmittedRuns.Ready ready = led.ready();
    FinishedRun run =
        new FinishedRun(
            search.run(), searches.code(), ready.resources().storage().fence(), ready.parts());
    Summary summary = run.write(end, began, led.preparing(), devices.size(), devices);
    RunOutline.Reached reached = RunOutline.of(summary.result(), Optional.empty()).reached();
    int front = summary.result().front().size();
    host.tell(
        new Ended(
            getContext().getSelf(),
            summary.run().complete() ? SearchStage.FINISHED : SearchStage.STOPPED,
            "the run is in %s; %s%s%s"
                .formatted(
                    summary.run().folder().toAbsolutePath().normalize(),
                    reached.failed() > 0
                        ? "%d of %d trials failed; ".formatted(reached.failed(), reached.trials())
                        : "",
                    front > 1
                        ? "%s has the %d architectures of the Pareto front; "
                            .formatted(RunFile.FRONT, front)
                        : "",
                    summary
                        .best()
                        .map(best -> summary.presentation().sentence(summary, best))
                        .orElse("no architecture was evaluated"))));
  }

  private static Behavior<Command> onChildFailed(ChildFailed failed) {
    Throwable cause = failed.getCause();
    throw new IllegalStateException(
        "the actor %s failed: %s"
            .formatted(
                failed.getRef().path().name(),
                Objects.requireNonNullElse(cause.getMessage(), cause.toString())),
        cause);
  }

  private static Behavior<Command> onChildEnded(Terminated ended) {
    throw new IllegalStateException("the actor " + ended.getRef().path().name() + " has ended");
  }

  private Behavior<Command> onPostStop() throws IOException {
    handOver.cancel();
    for (Closeable resource : toClose) {
      resource.close();
    }
    return this;
  }
}
