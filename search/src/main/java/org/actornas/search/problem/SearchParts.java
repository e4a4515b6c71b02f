package org.actornas.search.problem;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.actornas.checkpoint.Identity;
import org.actornas.controller.core.ControllerSettings;
import org.actornas.controller.lease.LeaseDesk;
import org.actornas.controller.lease.LeaseLengths;
import org.actornas.controller.lease.Parallelism;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.Subject;
import org.actornas.controller.team.TeamRules;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.weights.OptimizerState;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Work;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.StrategyName;
import org.actornas.runs.plan.WorkPlan;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.config.StrategyReference;
import org.actornas.search.config.TrialResources;
import org.actornas.strategies.Explorer;
import org.actornas.strategies.SteeredStrategy;
import org.actornas.strategies.Strategies;
import org.actornas.strategies.proposal.Distinct;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.strategies.proposal.SimpleDesigns;
import org.actornas.strategies.proposal.StartingPoint;
import org.actornas.strategies.steering.BoundTurns;
import org.actornas.strategies.steering.SteeringBound;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.GpuException;
import org.actornas.tensorflow.Gpus;
import org.actornas.tensorflow.ProcessEnd;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.transfer.FolderCopier;
import org.actornas.weights.block.SharedWeights;
import org.actornas.weights.block.StalenessScaling;
import org.actornas.worker.BusyTime;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Problem;
import org.actornas.worker.engine.Workload;
import org.actornas.worker.lease.WorkerSettings;
import org.slf4j.LoggerFactory;

/** Creates the parts of a search from its configuration and its {@link Workload}. */
public final class SearchParts {

  /** With fewer controller steps in an epoch, a GPU would not repay the time to compile them. */
  private static final int STEPS_FOR_GPU = 500;

  private final SearchConfig config;
  private final Problem problem;
  private final Path folder;
  private final Workload workload;
  private final Optional<JavaParts> java;
  private final Optional<FolderCopier> copier;
  private final Map<Integer, AtomicLong> progress = new ConcurrentHashMap<>();
  private final Map<Integer, BusyTime> busy = new ConcurrentHashMap<>();
  private final AtomicLong actors = new AtomicLong();

  /**
   * What the user supplies through the Java API, besides the workload.
   *
   * @param explorer the user's strategy; empty unless the configured strategy is {@link
   *     StrategyName#JAVA}
   */
  public record JavaParts(Optional<Explorer> explorer) {}

  /**
   * @param folder the folder of the run. Programs that evaluate architectures write their files
   *     there
   */
  public SearchParts(SearchConfig config, Path folder, Workload workload) {
    this(config, folder, workload, Optional.empty(), Optional.empty());
  }

  /**
   * @param java empty for a search started by the {@code nas} command
   */
  public SearchParts(
      SearchConfig config,
      Path folder,
      Workload workload,
      Optional<JavaParts> java,
      Optional<FolderCopier> copier) {
    this.config = config;
    this.problem = config.problem();
    this.folder = folder;
    this.workload = workload;
    this.java = java;
    this.copier = copier;
  }

  /**
   * Returns a variant that copies each evaluation program's folder to the leader while the program
   * runs. Use it on nodes that share no storage with the leader.
   */
  public SearchParts copying(FolderCopier toLeader) {
    return new SearchParts(config, folder, workload, java, Optional.of(toLeader));
  }

  public SearchConfig config() {
    return config;
  }

  public Problem problem() {
    return problem;
  }

  public Workload workload() {
    return workload;
  }

  /** The facts about the corpus; empty if the search needs none. */
  public Optional<CorpusFacts> corpusFacts() {
    return workload.corpus();
  }

  /** The corpus for training the shared weights; empty if a program evaluates the architectures. */
  Optional<CorpusFacts> sharedCorpus() {
    return supernet().flatMap(any -> corpusFacts());
  }

  /** Logs that the search begins or is resumed, with this many workers. */
  public void logStart(int workers) {
    LogEvent.SEARCH_STARTED.log(
        LoggerFactory.getLogger(SearchParts.class),
        config.run().strategy().label(),
        config.search().epochs(),
        config.run().seed(),
        corpusFacts().map(CorpusFacts::name),
        corpusFacts().map(CorpusFacts::vocabulary),
        workers,
        config.recipeName(),
        config.run().ownStrategy().map(StrategyReference::name));

    if (config.hasCommand() && runsTrials()) {
      LogEvent.TRIALS_LIMITED.log(
          LoggerFactory.getLogger(SearchParts.class),
          config.evaluation().program().timeout().toSeconds(),
          config.evaluation().trial().timeoutCounts().name().toLowerCase(Locale.ROOT),
          config.evaluation().program().attempts());
    }
  }

  /** Whether each task is a trial of a program or a method, which shares no weights. */
  public boolean runsTrials() {
    return supernet().isEmpty();
  }

  /** The hash of the corpus that each worker must have; empty without a corpus. */
  public String corpusHash() {
    return workload.hash();
  }

  /** Creates a random number generator from the run's seed. */
  public CounterRandom random() {
    return new CounterRandom(config.run().seed());
  }

  /** The model whose weights are shared; empty if there is none. */
  public Optional<Supernet> supernet() {
    return workload.supernet();
  }

  /** Whether only the workers know the blocks of the shared weights. */
  public boolean hasOpenSupernet() {
    return supernet().filter(OpenSupernet.class::isInstance).isPresent();
  }

  private Map<BlockName, BlockSize> blocks() {
    return supernet().map(Supernet::blocks).orElse(Map.of());
  }

  /** Returns the blocks of the shared weights that a worker needs for a piece of work. */
  public List<BlockName> blocksOf(Work work) {
    if (work instanceof Work.TrainModel && supernet().filter(Supernet::isInherited).isEmpty()) {
      return hasOpenSupernet() ? List.of(OpenSupernet.DESCRIPTION) : List.of();
    }
    StrategyName strategy = config.run().strategy();
    return (work instanceof Work.Evaluate && strategy.learnsFromGradients())
            || (work instanceof Work.TrainShared && strategy.mixesCells())
        ? List.copyOf(blocks().keySet())
        : supernet().map(net -> net.touchedBy(work.architectures())).orElse(List.of());
  }

  /** The size of the shared weights, in bytes. */
  public long weightsBytes() {
    return supernet().map(Supernet::bytes).orElse(0L);
  }

  /** The largest size of what a cursor carries, in bytes. */
  public long cursorBytes() {
    return supernet().map(Supernet::cursorBytes).orElse(0L);
  }

  /**
   * Returns the search's identity: the corpus hash and the settings that affect its results. A
   * search can be resumed only if its identity is unchanged.
   */
  public Identity identity() {
    return config.searchOf(corpusHash());
  }

  /**
   * Creates the shared weights.
   *
   * @param saved the weights in the last checkpoint; empty for new weights
   * @throws IllegalArgumentException if the saved weights have other sizes
   */
  public SharedWeights weights(Optional<WeightsSnapshot> saved) {
    WeightsSnapshot snapshot =
        saved.orElseGet(
            () ->
                new WeightsSnapshot(
                    0,
                    supernet().map(Supernet::initialValues).orElse(List.of()),
                    Map.of(),
                    config.weights().momentum() == SearchConfig.Momentum.NEVER
                        ? OptimizerState.WITHOUT_MOMENTUM
                        : OptimizerState.NEW));
    StalenessScaling scaling = new StalenessScaling(config.weights().stalenessExponent());
    return hasOpenSupernet()
        ? SharedWeights.open(snapshot, scaling)
        : SharedWeights.of(blocks(), snapshot, scaling);
  }

  public ControllerSettings controllerSettings() {
    return new ControllerSettings(
        problem.schedule(),
        config.run().strategy().usesMemory(),
        config.run().strategy().hasPolicy() && config.policy().entropy().use() == EntropyUse.REWARD
            ? config.policy().entropy().weight()
            : 0f,
        new Subject(
            config.problem().objectives(),
            id -> supernet().orElseThrow().start(id),
            sharedCorpus().filter(any -> config.recipe().searches()).stream()
                .mapToDouble(CorpusFacts::vocabulary)
                .findFirst(),
            work().finals(),
            config.startingPoints(),
            problem.resultRules(),
            new FinalsRules(
                config.finals(),
                work().finalStage(),
                config.yardstickPoint(),
                work().sizes(),
                designs(),
                config.supernet().rate().other())),
        new LeaseDesk.Rules(
            corpusHash(),
            config.workers().leaseTimeout(),
            parallelism(),
            config.workers().recovery().maxAttempts(),
            config.workers().recovery().stallTimeouts()),
        config.checkpoints(),
        (runsTrials() || problem.schedule().trainsTrials()) && config.evaluation().repeats() > 0
            ? Optional.of(
                new Distinct(
                    problem.space(),
                    config.evaluation().repeats(),
                    random(),
                    config.evaluation().program()::allowsMoreTime,
                    config.replacement()))
            : Optional.empty());
  }

  private Optional<SimpleDesigns> designs() {
    if (!config.supernet().designs()) {
      return Optional.empty();
    }
    SearchSpace space = problem.space();
    if (problem.schedule().trainsTrials()) {
      return Optional.of(SimpleDesigns.none(space));
    }
    List<SteeringBound> bounds = config.goals().steering(space);
    return Optional.of(
        new SimpleDesigns(
            space,
            config
                .yardstickPoint()
                .or(() -> config.startingPoints().stream().findFirst())
                .map(StartingPoint::architecture)
                .orElse(Architecture.of(new int[space.size()])),
            one -> bounds.stream().mapToDouble(bound -> bound.load(one)).max().orElse(0),
            config.finals().front().bounds()));
  }

  private WorkPlan work() {
    return corpusFacts().map(problem::workOn).orElse(problem);
  }

  private boolean hasOnlyGpus() {
    List<Device> devices = config.tensorFlowDevices();
    return !devices.isEmpty() && devices.stream().allMatch(Device::isGpu);
  }

  private Parallelism parallelism() {
    SearchConfig.Workers workers = config.workers();
    // in a lease, an architecture is a list of varints with a tag and a length
    long architectureBytes =
        6
            + problem.space().decisions().stream()
                .mapToLong(decision -> decision.levels().count() <= 128 ? 1 : 5)
                .sum();
    int most = (int) (Lease.MAX_BYTES / architectureBytes);
    long grown =
        (long) workers.maxLeaseGrowth() * problem.schedule().shared().minibatchesPerLease();
    return new Parallelism(
        workers.roundSize(),
        workers.trainAtOnce(),
        config.weights().momentum() == SearchConfig.Momentum.ALWAYS,
        new LeaseLengths(
            (int) Math.min(grown, most),
            workers.leaseLength(),
            most,
            workers.maxLeaseGrowth() > 1 ? Math.min(most, LeaseLengths.ON_GPU) : 0,
            hasOnlyGpus()),
        config.weights().compression(),
        weightsBytes(),
        new TeamRules(
            problem.trainsJointly()
                ? workers.perModel().orElse(work().finalStage().mostWorkers())
                : 1,
            config.weights().averagesGradients(),
            config.weights().averagingSteps()));
  }

  /**
   * Opens the strategy on the CPU.
   *
   * @param saved what the strategy has learned before; empty if it starts untrained
   */
  public SearchStrategy strategy(Optional<PolicySnapshot> saved) {
    return strategy(saved, Device.CPU);
  }

  /**
   * Returns the device for the policy: this node's first GPU, if the search has enough controller
   * steps to repay the time to compile them.
   */
  public Device policyDevice() {
    return config.tensorFlowDevices().stream()
        .filter(
            device ->
                device.isGpu()
                    && config.session(device).compiles()
                    && Gpus.model(device).isPresent())
        .filter(device -> SearchProgram.settings(config, device).command().isEmpty())
        .filter(
            _ ->
                config.run().strategy().hasPolicy()
                    && config.search().controller().steps() >= STEPS_FOR_GPU)
        .findFirst()
        .orElse(Device.CPU);
  }

  /** Opens the strategy. If a GPU is not usable, the CPU takes its place. */
  public SearchStrategy strategy(Optional<PolicySnapshot> saved, Device device) {
    SearchStrategy plain =
        java.flatMap(JavaParts::explorer)
            .or(
                () ->
                    config.run().strategy() == StrategyName.JAVA
                        ? Optional.of(OwnStrategy.of(config))
                        : Optional.empty())
            .map(explorer -> Strategies.of(problem.space(), random(), explorer))
            .or(this::pythonStrategy)
            .orElseGet(
                () ->
                    Strategies.open(
                        config.run().strategy(),
                        config.policy(),
                        problem.space(),
                        objectivesOfStrategy(),
                        problem.revisitsArchitectures(),
                        random(),
                        sessionOn(device)));
    float uniform = config.supernet().uniformShare();
    List<SteeringBound> bounds = config.goals().steering(problem.space());
    Optional<BoundTurns> turns = config.boundTurns();
    SearchStrategy strategy =
        bounds.isEmpty() && uniform == 0 && turns.isEmpty()
            ? plain
            : new SteeredStrategy(plain, problem.space(), bounds, random(), uniform, turns);
    if (problem.schedule().candidates().selection() == SearchSettings.FinalSelection.PROPOSALS) {
      strategy.endWithProposals();
    }
    try {
      saved.ifPresentOrElse(strategy::restore, () -> prior().ifPresent(strategy::favour));
      return strategy;
    } catch (RuntimeException e) {
      strategy.close();
      throw e;
    }
  }

  private SessionSettings sessionOn(Device device) {
    try {
      if (device.isGpu()) {
        var _ = Gpus.open(config.session(device), config.gpuMath());
      }
      return config.session(device);
    } catch (GpuException e) { // a node with workers has refused such a GPU at its start
      return config.session(Device.CPU);
    }
  }

  /** An ordered policy begins near the first starting point. */
  private Optional<Architecture> prior() {
    return config.policy().logits().ordered() && !config.startWith().isEmpty()
        ? Optional.of(config.startingPoints().get(0).architecture())
        : problem.prior();
  }

  private Optional<SearchStrategy> pythonStrategy() {
    return config.run().strategy() == StrategyName.PYTHON
        ? Optional.of(
            Strategies.of(
                problem.space(),
                objectivesOfStrategy(),
                random(),
                new PythonStrategy(config, folder)))
        : Optional.empty();
  }

  /** With fixed weights, a strategy can compare all its results, as it does for a program. */
  private Objectives objectivesOfStrategy() {
    Objectives all = problem.objectives();
    return problem.schedule().hasFixedWeights()
        ? new Objectives(all.main(), Objectives.Span.SEARCH, all.others(), all.constraints())
        : all;
  }

  /**
   * Opens an engine on a device.
   *
   * @param progress a counter that the engine increments as it works
   */
  public Engine engine(Device device, AtomicLong progress) {
    return workload.engine(seat(device, progress));
  }

  public Workload.Seat seat(Device device, AtomicLong progress) {
    return new Workload.Seat(config.session(device), progress, folder, copier);
  }

  /**
   * Returns the out-of-memory handler. It halts the process, unless the search is embedded in a
   * Java program.
   */
  public ProcessEnd processEnd() {
    return java.isPresent() ? (resource, failure) -> {} : OutOfMemoryEnd.ofThisProcess();
  }

  public WorkerSettings workerSettings() {
    SearchConfig.Recovery recovery = config.workers().recovery();
    return new WorkerSettings(
        config.workers().leaseTimeout(), recovery.retryDelay(), recovery.maxRetryDelay());
  }

  /** Whether a worker on a device may compile the steps of shared weights. */
  public boolean mayCompileOn(Device device) {
    return sharedCorpus().isPresent() && config.session(device).compiles();
  }

  /** Returns a unique number for the name of an actor. */
  public long nextActor() {
    return actors.incrementAndGet();
  }

  /**
   * Returns the progress counter of a worker. It counts tokens if the search has shared weights. A
   * restarted worker continues with the same counter.
   */
  public AtomicLong progressOf(int worker) {
    return progress.computeIfAbsent(worker, number -> new AtomicLong());
  }

  /** Returns a worker's busy-time counter, which survives worker restarts. */
  public BusyTime busyOf(int worker) {
    return busy.computeIfAbsent(worker, number -> new BusyTime());
  }

  /**
   * Returns each worker's total computing time, in nanoseconds.
   *
   * @param now the monotonic time, in nanoseconds
   */
  public List<Long> busyNanos(long now) {
    return IntStream.rangeClosed(1, TrialResources.of(config).count())
        .mapToObj(worker -> busyOf(worker).nanos(now))
        .toList();
  }

  /** Returns how many tokens the workers have trained on or evaluated. */
  public long tokens() {
    return workload.tokens(progress.values().stream().mapToLong(AtomicLong::get).sum());
  }
}
