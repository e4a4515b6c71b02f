package org.actornas.search;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.weights.WeightsAddress;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.config.TrialResources;
import org.actornas.search.kept.KeptTrials;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.NativeResources;
import org.actornas.transfer.RemoteStore;
import org.actornas.transfer.TransferSettings;
import org.actornas.worker.Worker;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Workload;

/**
 * Starts the workers of a process. The crew restarts any worker that ends before the search is
 * over, unless that worker was rejected. After {@link Drain} or {@link SearchOver}, the crew ends
 * when its last worker has ended.
 */
public final class WorkerCrew extends AbstractBehavior<WorkerCrew.Command> {

  /**
   * The actors and resources that the workers use.
   *
   * @param name the prefix of the workers' names: {@code name-1}, {@code name-2} ...
   * @param natives the models of the workers. Each worker closes its own model
   * @param rejections receives a message when all workers are rejected
   * @param kept empty unless trials can outlive their workers
   */
  public record Partners(
      String name,
      ActorRef<ControllerProtocol> controller,
      StoreAccess store,
      NativeResources natives,
      ActorRef<Rejection> rejections,
      Optional<KeptTrials> kept) {
    /** Whether other workers may be at work. They would wait for a first lease that compiles. */
    boolean mayJoinLate() {
      return kept.isPresent();
    }

    /** The partners of workers that begin and end with their search. */
    public Partners(
        String name,
        ActorRef<ControllerProtocol> controller,
        StoreAccess store,
        NativeResources natives,
        ActorRef<Rejection> rejections) {
      this(name, controller, store, natives, rejections, Optional.empty());
    }
  }

  /** How a worker reaches the store of the shared weights. */
  @FunctionalInterface
  public interface StoreAccess {
    /**
     * Opens the store for a worker.
     *
     * @param crew the parent of any actor that the connection needs
     */
    ActorRef<WeightsProtocol> open(ActorContext<?> crew, int worker);

    /** Uses a store in this process. */
    static StoreAccess local(ActorRef<WeightsProtocol> store) {
      return (crew, worker) -> store;
    }

    /** Uses a store on another node. Each worker has its own connection. */
    static StoreAccess remote(WeightsAddress store, TransferSettings settings, SearchParts parts) {
      // An earlier release may have drawn other initial values.
      Supernet known =
          parts
              .supernet()
              .filter(any -> parts.config().weights().compression())
              .orElseGet(OpenSupernet::new);
      return (crew, worker) ->
          crew.spawn(
              RemoteStore.create(store, settings, known, System::nanoTime), "store-" + worker);
    }
  }

  /**
   * All workers are {@linkplain Worker.Rejection rejected}.
   *
   * @param reason why the last worker was rejected
   */
  public record Rejection(String worker, String reason) {}

  /** Messages to this actor. */
  public sealed interface Command {}

  /** Let the workers finish their leases and end. */
  public record Drain() implements Command {}

  /** The search is over. The workers end by themselves. */
  public record SearchOver() implements Command {}

  private record Start(int number) implements Command {}

  /** A worker was rejected. */
  record RejectionArrived(Worker.Rejection worker) implements Command {}

  private final SearchParts parts;
  private final TrialResources resources;
  private final Partners partners;
  private final TimerScheduler<Command> timers;
  private final ActorRef<Worker.Rejection> rejectionAdapter;
  private final Map<ActorRef<WorkerProtocol>, Integer> workers = new HashMap<>();
  private final Map<Integer, ActorRef<WeightsProtocol>> stores = new HashMap<>();
  private final Set<Integer> rejected = new HashSet<>();
  private boolean ending;

  private WorkerCrew(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      SearchParts parts,
      Partners partners) {
    super(context);
    context.setLoggerName(
        WorkerCrew.class); // otherwise the first log call determines the logger name
    this.parts = parts;
    this.resources = TrialResources.of(parts.config());
    this.partners = partners;
    this.timers = timers;
    this.rejectionAdapter = context.messageAdapter(Worker.Rejection.class, RejectionArrived::new);
    for (int number = 1; number <= resources.count(); number++) {
      start(number);
    }
  }

  /** Creates the actor. The configuration specifies the number of workers and their devices. */
  public static Behavior<Command> create(SearchParts parts, Partners partners) {
    return Behaviors.withTimers(
        timers -> Behaviors.setup(context -> new WorkerCrew(context, timers, parts, partners)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Start.class, this::onStart)
        .onMessage(RejectionArrived.class, this::onRejected)
        .onMessage(Drain.class, message -> onDrain())
        .onMessage(SearchOver.class, message -> onSearchOver())
        .onSignal(Terminated.class, this::onTerminated)
        .build();
  }

  private SearchConfig.Workers settings() {
    return parts.config().workers();
  }

  private String name(int number) {
    return partners.name() + "-" + number;
  }

  private void start(int number) {
    Device device = resources.device(number - 1);
    AtomicLong progress = parts.progressOf(number);
    String actor = name(number) + "-" + parts.nextActor();
    ActorRef<WorkerProtocol> worker =
        getContext()
            .spawn(
                Worker.create(
                    new WorkerDescription(name(number), device.text(), parts.corpusHash()),
                    parts
                        .workerSettings()
                        .warmingUp(partners.mayJoinLate() && parts.mayCompileOn(device)),
                    new Worker.Partners(
                        partners.controller(),
                        stores.computeIfAbsent(
                            number, each -> partners.store().open(getContext(), each)),
                        partners.natives().open(actor, device, () -> engine(number, device)),
                        new Worker.Meters(
                            progress,
                            parts.busyOf(number),
                            parts.workload()::tokens,
                            parts.runsTrials()),
                        parts::blocksOf,
                        rejectionAdapter,
                        System::nanoTime)),
                actor);
    getContext().watch(worker);
    workers.put(worker, number);
  }

  private Engine engine(int number, Device device) {
    Workload.Seat seat = parts.seat(device, parts.progressOf(number));
    return partners
        .kept()
        .filter(any -> parts.runsTrials())
        .map(kept -> kept.engine(number, parts.workload(), seat))
        .orElseGet(() -> parts.workload().engine(seat));
  }

  private Behavior<Command> onStart(Start start) {
    if (!ending) {
      LogEvent.WORKER_RESTARTED.log(
          getContext().getLog(),
          name(start.number()),
          settings().recovery().restartDelay().toMillis() / 1000.0);
      start(start.number());
    }
    return this;
  }

  private Behavior<Command> onTerminated(Terminated terminated) {
    Integer number = workers.remove(terminated.getRef().<WorkerProtocol>unsafeUpcast());
    if (number != null && !ending && !rejected.contains(number)) {
      // Restart the worker after a delay. If it ended because the search is over, SearchOver
      // arrives in the meantime and prevents the restart.
      timers.startSingleTimer(
          name(number), new Start(number), settings().recovery().restartDelay());
    }
    return endIfDone();
  }

  /** Does not restart a rejected worker, because it would be rejected again. */
  private Behavior<Command> onRejected(RejectionArrived rejection) {
    Worker.Rejection worker = rejection.worker();
    for (int number = 1; number <= resources.count(); number++) {
      if (worker.workerId().equals(name(number))) {
        rejected.add(number);
        // cancel any scheduled restart; the worker may have terminated before this message arrived
        timers.cancel(name(number));
      }
    }
    if (rejected.size() == resources.count()) {
      partners.rejections().tell(new Rejection(worker.workerId(), worker.reason()));
    }
    return this;
  }

  private Behavior<Command> onDrain() {
    workers.keySet().forEach(Worker::drain);
    return onSearchOver();
  }

  private Behavior<Command> onSearchOver() {
    ending = true;
    timers.cancelAll();
    return endIfDone();
  }

  private Behavior<Command> endIfDone() {
    return ending && workers.isEmpty() ? Behaviors.stopped() : this;
  }
}
