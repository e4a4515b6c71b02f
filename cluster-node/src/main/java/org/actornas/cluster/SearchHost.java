package org.actornas.cluster;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.actornas.checkpoint.FencedOffException;
import org.actornas.checkpoint.RunFile;
import org.actornas.cluster.disk.RunsDisk;
import org.actornas.cluster.log.RunLogs;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.HostProtocol.Answered;
import org.actornas.protocol.HostProtocol.Overview;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.HostedSearch;
import org.actornas.search.text.FailureText;

/**
 * Hosts the searches of a cluster. A cluster has one host, on its oldest core node. The host
 * accepts searches, starts a {@link SearchLeader} for each search whose turn it is, and divides the
 * worker nodes among these searches. It saves the effect of a user's command to disk before it
 * answers, and goes on answering other requests meanwhile. After a failure the host restarts from
 * {@link SavedQueue}. Only that start blocks, so the actor needs a thread of its own. {@link
 * SearchHostCore} decides when leaders start and stop.
 */
final class SearchHost extends AbstractBehavior<SearchHost.Command> {
  static final String NAME = "search-host";

  private static final Duration STATUS_PATIENCE = Duration.ofSeconds(2);

  /** How long a preempted search may take to save its state. */
  private static final Duration RELEASE_PATIENCE = Duration.ofSeconds(20);

  /**
   * The host's dependencies and settings.
   *
   * @param atOnce the number of searches that run at the same time
   * @param nanoTime a monotonic clock
   * @param runOfNode receives the search that each node works on, by its address
   */
  record Partners(
      SubmittedRuns searches,
      int atOnce,
      Supplier<ClusterView> cluster,
      Clock clock,
      LongSupplier nanoTime,
      Map<String, String> runOfNode,
      RunsDisk disk) {}

  sealed interface Command {}

  private record Received(HostProtocol message) implements Command {}

  private record Begun(HostProtocol.Submit submit, String run) implements Command {}

  private record NotBegun(HostProtocol.Submit submit, String reason) implements Command {}

  private record Amended(HostProtocol.SearchCommand command, CommandEffect effect)
      implements Command {}

  private record Removed(HostProtocol.Remove command, Answered answer) implements Command {}

  /** Notices changes that send no message: of useful workers, and of nodes that left or fail. */
  private record Review() implements Command {}

  private record Saved(DiskCalls.End end) implements Command {}

  private record LeaderGone(Terminated signal) implements Command {}

  private record Retry(String run) implements Command {}

  private record Released(ActorRef<SearchLeader.Command> leader) implements Command {}

  private record NewsArrived(SearchLeader.News news) implements Command {}

  private record StatusArrived(
      ActorRef<Overview> replyTo, Map<String, ControllerProtocol.Status> running)
      implements Command {}

  private final TimerScheduler<Command> timers;
  private final Partners partners;
  private final Background<Command> background;
  private final DiskCalls<Command> disk;
  private final WorkerNodes nodes;
  private final RunLogs logs;
  private final SavedQueue book;
  private final SearchQueue searches;
  private final SearchHostCore core;

  /** The leaders that the host has not stopped, by the name of their search. */
  private final Map<String, ActorRef<SearchLeader.Command>> leaders = new HashMap<>();

  /** The ended searches that are being amended or deleted. */
  private final Set<String> amending = new HashSet<>();

  /** What the core has decided, and what has to wait for a call to the disk. */
  private final Deque<SearchHostCore.Action> actions = new ArrayDeque<>();

  private long spawned;

  private SearchHost(
      ActorContext<Command> context, TimerScheduler<Command> timers, Partners partners)
      throws IOException {
    super(context);
    context.setLoggerName(SearchHost.class);
    this.timers = timers;
    this.partners = partners;
    this.background = new Background<>(context);
    this.nodes = new WorkerNodes(partners.cluster(), partners.nanoTime());
    ActorRef<Command> self = context.getSelf();
    this.disk = new DiskCalls<>(partners.disk().searches(), end -> self.tell(new Saved(end)));
    this.logs =
        new RunLogs(
            partners.searches().folder().path(),
            partners.searches().node().own().log(),
            partners.clock(),
            partners.disk().logs());
    try {
      this.searches = new SearchQueue(partners.atOnce());
      this.book = new SavedQueue(partners.searches().folder().path(), searches);
    } catch (IOException e) {
      LogEvent.RUNS_UNUSABLE.log(
          context.getLog(), partners.searches().folder().path(), FailureText.of(e));
      throw e;
    }
    this.core = new SearchHostCore(searches, context::getLog);
    timers.startTimerWithFixedDelay(new Review(), WorkerHost.ENLIST_INTERVAL);
    act();
  }

  /**
   * Creates the actor. If another node has taken over as host, this host restarts only after a
   * minute. By then, the cluster has agreed on one host.
   */
  static Behavior<HostProtocol> create(Partners partners) {
    Behavior<Command> host =
        Behaviors.withTimers(
            timers -> Behaviors.setup(context -> new SearchHost(context, timers, partners)));
    return Behaviors.transformMessages(
        HostProtocol.class,
        Behaviors.supervise(
                Behaviors.supervise(host)
                    .onFailure(
                        FencedOffException.class,
                        SupervisorStrategy.restartWithBackoff(Retries.LAST, Retries.LAST, 0.1)))
            .onFailure(
                Exception.class,
                SupervisorStrategy.restartWithBackoff(Retries.FIRST, Retries.LAST, 0.1)),
        messages -> messages.match(HostProtocol.class, Received::new));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Saved.class, this::onSaved)
        .onAnyMessage(this::handleOrHold)
        .onSignal(Terminated.class, gone -> handleOrHold(new LeaderGone(gone)))
        .build();
  }

  private Behavior<Command> onSaved(Saved saved) throws Exception {
    disk.end(saved.end());
    for (Optional<Command> held = disk.release(); held.isPresent(); held = disk.release()) {
      var _ = handle(held.get());
    }
    return this;
  }

  private Behavior<Command> handleOrHold(Command command) throws Exception {
    Optional<ActorRef<Answered>> changer =
        command instanceof Received received
            ? changerOfSearch(received.message())
            : Optional.empty();
    boolean needsDisk =
        changer.isPresent()
            || !(command instanceof Received
                || command instanceof Review
                || command instanceof StatusArrived);
    Optional<String> stall = partners.disk().stallOfSearches();
    if (stall.isPresent() && changer.isPresent()) {
      changer.get().tell(new Answered(false, "nothing was changed, because " + stall.get()));
    } else if (disk.isBusy() && needsDisk) {
      disk.hold(command);
    } else {
      return handle(command);
    }
    return this;
  }

  /** Returns who waits for the answer, if a message changes a search. */
  private static Optional<ActorRef<Answered>> changerOfSearch(HostProtocol message) {
    return switch (message) {
      case HostProtocol.Submit submit -> Optional.of(submit.replyTo());
      case HostProtocol.Remove remove -> Optional.of(remove.replyTo());
      case HostProtocol.SearchCommand command -> Optional.of(command.replyTo());
      case HostProtocol.Enlist _,
          HostProtocol.StoreLog _,
          HostProtocol.DrainNode _,
          HostProtocol.GetOverview _,
          HostProtocol.GetStage _ ->
          Optional.empty();
    };
  }

  private Behavior<Command> handle(Command command) throws Exception {
    return switch (command) {
      case Received received -> onReceived(received.message());
      case Saved saved -> onSaved(saved);
      case Begun begun -> onBegun(begun);
      case NotBegun failure -> onNotBegun(failure);
      case Amended amended -> onAmended(amended);
      case Removed removed -> onRemoved(removed);
      case Review _ -> onReview();
      case Retry retry -> onRetry(retry);
      case Released released -> onReleased(released);
      case NewsArrived arrived -> onNews(arrived.news());
      case StatusArrived arrived -> onStatusArrived(arrived);
      case LeaderGone gone -> onLeaderGone(gone.signal());
    };
  }

  private Behavior<Command> onReceived(HostProtocol message) {
    switch (message) {
      case HostProtocol.Enlist enlist -> {
        nodes.enlist(enlist);
        saveTurns();
      }
      case HostProtocol.StoreLog sent ->
          logs.store(
              sent.node(),
              sent.lines(),
              isStored -> sent.replyTo().tell(new Answered(isStored, "")));
      case HostProtocol.DrainNode drain -> drain.replyTo().tell(nodes.drain(drain.node()));
      case HostProtocol.GetOverview get -> onGetOverview(get);
      case HostProtocol.Submit submit -> onSubmit(submit);
      case HostProtocol.Remove remove -> onRemove(remove);
      case HostProtocol.GetStage get -> onGetStage(get);
      case HostProtocol.SearchCommand command -> onCommand(command);
    }
    return this;
  }

  // ---- submissions

  private void onSubmit(HostProtocol.Submit submit) {
    background.run(
        () -> new Begun(submit, partners.searches().begin(submit.run(), submit.config())),
        reason -> new NotBegun(submit, reason));
  }

  private Behavior<Command> onNotBegun(NotBegun not) {
    not.submit().replyTo().tell(new Answered(false, not.reason()));
    return this;
  }

  private Behavior<Command> onBegun(Begun begun) {
    HostProtocol.Submit submit = begun.submit();
    HostedSearch accepted =
        HostedSearch.accepted(
                begun.run(),
                submit.priority(),
                partners.clock().instant().toString(),
                submit.config())
            .withWeight(submit.weight())
            .submittedBy(submit.submitter());
    disk.run(
        () -> {
          try {
            book.save(accepted);
          } catch (FencedOffException e) {
            throw e; // the new host may have found the run
          } catch (IOException e) {
            partners.searches().folder().discard(begun.run());
            throw e;
          }
        },
        failure -> {
          if (isSaved(failure, submit.replyTo())) {
            core.onAccepted(accepted);
            searches.search(begun.run()).ifPresent(this::noteCommand);
            act();
            submit.replyTo().tell(new Answered(true, begun.run()));
          }
        });
    return this;
  }

  // ---- users

  private void onCommand(HostProtocol.SearchCommand command) {
    if (!core.reopens(command)) {
      Optional<Path> run =
          searches
              .search(command.run())
              .map(LedSearch::run)
              .map(partners.searches().folder()::directory);
      AtomicBoolean hasBegun = new AtomicBoolean();
      disk.run(
          () -> hasBegun.set(run.filter(RunFile::hasCheckpoints).isPresent()),
          failure -> apply(command, core.effectOf(command, any -> hasBegun.get())));
    } else if (amending.add(command.run())) {
      background.run(
          () -> new Amended(command, partners.searches().reopening(command, book.fence())),
          reason -> new Amended(command, notResumed(command, reason)));
    } else {
      apply(command, notResumed(command, "another command is resuming it"));
    }
  }

  private void onRemove(HostProtocol.Remove remove) {
    String run = remove.run();
    if (searches.open().stream().anyMatch(open -> open.run().equals(run)) || !amending.add(run)) {
      remove
          .replyTo()
          .tell(
              new Answered(
                  false, "search %s has not ended. First stop it with nas stop".formatted(run)));
      return;
    }
    background.run(
        () -> new Removed(remove, partners.searches().remove(run, book.fence())),
        reason ->
            new Removed(
                remove, new Answered(false, "%s cannot be deleted: %s".formatted(run, reason))));
  }

  private Behavior<Command> onRemoved(Removed removed) {
    amending.remove(removed.command().run());
    if (removed.answer().done()) {
      searches.forget(removed.command().run());
    }
    removed.command().replyTo().tell(removed.answer());
    return this;
  }

  /** An open search keeps its files on the worker nodes, even while its folder is away. */
  private void onGetStage(HostProtocol.GetStage get) {
    if (searches.open().stream().anyMatch(open -> open.saved().identity().equals(get.identity()))) {
      get.replyTo().tell(new HostProtocol.StageOfRun(get.identity(), SearchStage.RUNNING));
    } else if (partners.disk().stallOfSearches().isEmpty()) {
      partners
          .disk()
          .searches()
          .execute(
              () ->
                  get.replyTo()
                      .tell(
                          new HostProtocol.StageOfRun(get.identity(), savedStage(get.identity()))));
    }
  }

  /** Blocks. */
  private SearchStage savedStage(String identity) {
    try {
      book.fence().require();
      return partners.searches().folder().stage(identity);
    } catch (IOException e) {
      return SearchStage.RUNNING; // the node keeps its files while the folder cannot be read
    }
  }

  private static CommandEffect notResumed(HostProtocol.SearchCommand command, String reason) {
    return CommandEffect.unchanged(
        false, "search %s cannot be resumed: %s".formatted(command.run(), reason));
  }

  private Behavior<Command> onAmended(Amended amended) {
    if (amending.remove(amended.command().run())) { // else the host has restarted since
      apply(amended.command(), amended.effect());
    }
    return this;
  }

  private void apply(HostProtocol.SearchCommand command, CommandEffect effect) {
    if (effect.search().isEmpty()) {
      command.replyTo().tell(effect.answer());
      return;
    }
    HostedSearch next = effect.search().get();
    disk.run(
        () -> book.save(next),
        failure -> {
          if (isSaved(failure, command.replyTo())) {
            core.onSaved(next, effect.forward());
            act();
            command.replyTo().tell(effect.answer());
          }
        });
  }

  /**
   * If the new state of a search is not saved, nothing changes and the user receives the reason.
   */
  private boolean isSaved(Optional<IOException> failure, ActorRef<Answered> replyTo)
      throws FencedOffException {
    requireHost(failure);
    failure.ifPresent(
        e ->
            replyTo.tell(
                new Answered(
                    false, "nothing was changed, because it cannot be saved: " + e.getMessage())));
    return failure.isEmpty();
  }

  private void requireHost(Optional<IOException> failure) throws FencedOffException {
    if (failure.isPresent() && failure.get() instanceof FencedOffException e) {
      LogEvent.HOST_OVERTAKEN.log(
          getContext().getLog(), String.valueOf(e.getMessage()), Retries.LAST.toMillis() / 1000.0);
      throw e;
    }
  }

  private Behavior<Command> onReview() {
    onGetOverview(new HostProtocol.GetOverview(getContext().getSystem().ignoreRef()));
    return act();
  }

  private void onGetOverview(HostProtocol.GetOverview get) {
    Map<String, CompletableFuture<Optional<ControllerProtocol.Status>>> asked = new HashMap<>();
    for (LedSearch search : searches.open()) {
      search.work().ifPresent(work -> asked.put(search.run(), askStatus(work.controller())));
    }
    getContext()
        .pipeToSelf(
            CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new)),
            (done, failure) -> {
              Map<String, ControllerProtocol.Status> running = new HashMap<>();
              asked.forEach(
                  (run, answer) -> answer.join().ifPresent(status -> running.put(run, status)));
              return new StatusArrived(get.replyTo(), running);
            });
  }

  private CompletableFuture<Optional<ControllerProtocol.Status>> askStatus(
      ActorRef<ControllerProtocol> controller) {
    return AskPattern.ask(
            controller,
            ControllerProtocol.GetStatus::new,
            STATUS_PATIENCE,
            getContext().getSystem().scheduler())
        .thenApply(Optional::of)
        .exceptionally(silent -> Optional.empty())
        .toCompletableFuture();
  }

  private Behavior<Command> onStatusArrived(StatusArrived arrived) {
    arrived
        .running()
        .forEach(
            (run, status) ->
                searches.search(run).ifPresent(search -> search.onStatus(status, nodes)));
    searches.divide(nodes);
    List<HostProtocol.SearchStatus> statuses =
        searches.status(arrived.running(), nodes, partners.clock().instant()).stream()
            .map(status -> status.orSaying(partners.searches().downloads().describe(status.run())))
            .toList();
    arrived.replyTo().tell(new Overview(statuses, nodes.statuses()));
    return this;
  }

  // ---- leaders

  /** Returns the search that an actor leads; empty if the actor no longer leads one. */
  private Optional<LedSearch> ledBy(ActorRef<?> leader) {
    return searches.open().stream()
        .filter(search -> search.hasLeader() && leader.equals(leaders.get(search.run())))
        .findAny();
  }

  private void noteCommand(LedSearch search) {
    if (partners.searches().node().needsPermission(search.saved())) {
      search.onCommandFound();
    }
  }

  private Behavior<Command> onNews(SearchLeader.News news) {
    Optional<LedSearch> led = ledBy(news.leader());
    if (led.isEmpty()) {
      return this;
    }
    LedSearch search = led.get();
    switch (news) {
      case SearchLeader.Offered offered -> {
        core.onOffered(search, offered.search());
        noteCommand(search);
        act();
        LogEvent.SEARCH_LED.log(getContext().getLog(), search.run(), nodes.count());
      }
      case SearchLeader.Advanced _ -> search.onEpoch();
      case SearchLeader.Suspending _ ->
          search.work().ifPresent(work -> nodes.keepTrials(work.session()));
      case SearchLeader.Paused paused -> search.onPaused(paused.standing());
      case SearchLeader.Over _ ->
          core.onOver(
              search, search.work().map(work -> nodes.devices(work.session())).orElse(List.of()));
      case SearchLeader.Ended ended -> onEnded(search, ended);
    }
    return act();
  }

  private void onEnded(LedSearch search, SearchLeader.Ended end) {
    HostedSearch over = search.saved().over(end.stage(), end.message());
    disk.run(
        () -> book.save(over),
        failure -> {
          requireHost(failure);
          failure.ifPresentOrElse(
              e -> core.onBroken(search, "its end cannot be saved: " + e.getMessage()),
              () -> core.onEndSaved(over));
          act();
        });
  }

  private Behavior<Command> onReleased(Released released) {
    ledBy(released.leader()).ifPresent(core::onHandedOver);
    return act();
  }

  private Behavior<Command> onLeaderGone(Terminated gone) {
    if (gone instanceof ChildFailed failed) {
      ledBy(failed.getRef())
          .ifPresent(
              search -> core.onBroken(search, String.valueOf(failed.getCause().getMessage())));
    }
    core.onLeaderGone();
    return act();
  }

  private Behavior<Command> onRetry(Retry retry) {
    core.onRetry(retry.run());
    return act();
  }

  // ---- what the core decides

  private Behavior<Command> act() {
    actions.addAll(core.actions());
    while (!disk.isBusy() && !actions.isEmpty()) {
      SearchHostCore.Action action = actions.removeFirst();
      switch (action) {
        case SearchHostCore.Lead lead ->
            disk.run(
                book.fence()::require,
                failure -> {
                  requireHost(failure);
                  lead(lead.search());
                  act();
                });
        case SearchHostCore.TellLeader tell -> leaderOf(tell.run()).tell(tell.command());
        case SearchHostCore.Preempt preempt -> release(leaderOf(preempt.run()));
        case SearchHostCore.StopLeader stop -> {
          getContext().stop(leaderOf(stop.run()));
          leaders.remove(stop.run());
        }
        case SearchHostCore.DivideNodes _ -> searches.divide(nodes);
        case SearchHostCore.RetryLater later ->
            timers.startSingleTimer(new Retry(later.run()), later.delay());
        case SearchHostCore.CancelRetry cancel -> timers.cancel(new Retry(cancel.run()));
      }
    }
    saveTurns();
    logs.review(searches.open().stream().map(LedSearch::saved).toList());
    partners.runOfNode().putAll(nodes.runs());
    return this;
  }

  private void saveTurns() {
    List<HostedSearch> changed = book.changedTurns(nodes);
    if (!disk.isBusy() && !changed.isEmpty()) {
      disk.run(() -> book.saveTurns(changed), failure -> {});
    }
  }

  private ActorRef<SearchLeader.Command> leaderOf(String run) {
    return Objects.requireNonNull(leaders.get(run), run);
  }

  private void lead(HostedSearch search) {
    ActorRef<SearchLeader.Command> leader =
        getContext()
            .spawn(
                SearchLeader.create(
                    search,
                    partners.searches(),
                    getContext().messageAdapter(SearchLeader.News.class, NewsArrived::new),
                    partners.nanoTime()),
                "search-" + ++spawned,
                DispatcherSelector.blocking());
    leader.tell(new SearchLeader.Open(nodes.workers()));
    getContext().watch(leader);
    leaders.put(search.run(), leader);
  }

  private void release(ActorRef<SearchLeader.Command> leader) {
    getContext()
        .ask(
            Done.class,
            leader,
            RELEASE_PATIENCE,
            SearchLeader.HandOver::new,
            (done, failure) -> new Released(leader));
  }
}
