package org.actornas.deploy.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.controller.policy.EntropyUse;
import org.actornas.controller.policy.PolicySnapshot;
import org.actornas.controller.recorder.HistoryFile;
import org.actornas.controller.search.ControllerSettings;
import org.actornas.controller.search.LeaseDesk;
import org.actornas.controller.strategy.Explorer;
import org.actornas.controller.strategy.SearchStrategy;
import org.actornas.controller.strategy.StrategyName;
import org.actornas.deploy.config.SearchConfig;
import org.actornas.deploy.folder.CorpusFacts;
import org.actornas.deploy.folder.RemainingTime;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.transfer.FolderCopier;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Work;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.ProcessEnd;
import org.actornas.weights.block.SharedWeights;
import org.actornas.weights.block.StalenessScaling;
import org.actornas.worker.BusyTime;
import org.actornas.worker.corpus.Corpus;
import org.actornas.worker.corpus.Split;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.EngineSettings;
import org.actornas.worker.engine.WorkerEngine;
import org.actornas.worker.lease.WorkerSettings;
import org.actornas.worker.model.InitialWeights;
import org.actornas.worker.model.ModelSettings;
import org.actornas.worker.model.RecurrentSupernet;
import org.actornas.worker.program.CheckedProgram;
import org.actornas.worker.program.EvaluationMethod;
import org.actornas.worker.program.PortableProgram;
import org.actornas.worker.program.Program;
import org.actornas.worker.program.ProgramEngine;
import org.actornas.worker.program.StepWatch;

/**
 * Creates the parts of a search from its configuration and corpus. If a program evaluates the
 * architectures, the pool of shared weights is empty.
 */
public final class SearchParts {
  private final SearchConfig config;
  private final Path folder;
  private final Optional<Corpus> corpus;
  private final Optional<JavaParts> java;
  private final Optional<FolderCopier> copier;
  private final Map<Integer, AtomicLong> progress = new ConcurrentHashMap<>();
  private final Map<Integer, BusyTime> busy = new ConcurrentHashMap<>();
  private final AtomicLong actors = new AtomicLong();
  private final AtomicBoolean programWorks = new AtomicBoolean();
  private final StepWatch steps;

  /** Creates an in-process {@link EvaluationMethod} for each worker. */
  @FunctionalInterface
  public interface EvaluatorSource {
    /**
     * Creates the evaluation method for one worker.
     *
     * @param progress a callback to invoke at least once a second during an evaluation
     */
    EvaluationMethod open(Runnable progress);
  }

  /**
   * The evaluator and the strategy that the user supplies through the Java API.
   *
   * @param explorer the user's strategy; empty unless the configured strategy is {@link
   *     StrategyName#JAVA}
   */
  public record JavaParts(EvaluatorSource evaluators, Optional<Explorer> explorer) {}

  /**
   * @param folder the folder of the run. Programs that evaluate architectures write their files
   *     there
   * @param corpus the corpus; empty if the search needs no corpus
   */
  public SearchParts(SearchConfig config, Path folder, Optional<Corpus> corpus) {
    this(config, folder, corpus, Optional.empty(), Optional.empty());
  }

  /**
   * @param java the evaluator and strategy supplied through the Java API; empty for a search
   *     started by the {@code nas} command
   */
  SearchParts(SearchConfig config, Path folder, Optional<Corpus> corpus, Optional<JavaParts> java) {
    this(config, folder, corpus, java, Optional.empty());
  }

  private SearchParts(
      SearchConfig config,
      Path folder,
      Optional<Corpus> corpus,
      Optional<JavaParts> java,
      Optional<FolderCopier> copier) {
    this.config = config;
    this.folder = folder;
    this.corpus = corpus;
    this.java = java;
    this.copier = copier;
    this.steps = new StepWatch(config.evaluation().compareFromStep());
  }

  /**
   * Returns a variant that copies each evaluation program's folder to the leader while the program
   * runs. Use it on nodes that share no storage with the leader.
   */
  public SearchParts copying(FolderCopier toLeader) {
    return new SearchParts(config, folder, corpus, java, Optional.of(toLeader));
  }

  public SearchConfig config() {
    return config;
  }

  /** The corpus; empty if the search needs none. */
  public Optional<Corpus> corpus() {
    return corpus;
  }

  /** The corpus for training the shared weights; empty if a program evaluates the architectures. */
  Optional<Corpus> sharedCorpus() {
    return config.evaluation().isByProgram() ? Optional.empty() : corpus;
  }

  /** Creates the estimate for a search that begins or is resumed now. */
  public RemainingTime remainingTime() {
    return RemainingTime.of(config, sharedCorpus().map(CorpusFacts::of));
  }

  /** The hash of the corpus that each worker must have; empty without a corpus. */
  public String corpusHash() {
    return corpus.map(Corpus::hash).orElse("");
  }

  /** Creates a random number generator from the run's seed. */
  public CounterRandom random() {
    return new CounterRandom(config.run().seed());
  }

  /** The model whose weights are shared; empty if there is none. */
  public Optional<Supernet> supernet() {
    InitialWeights initial = new InitialWeights(random(), config.model().initialRange());
    return sharedCorpus()
        .map(text -> text.streams(Split.TRAIN, config.model().batch()))
        .map(streams -> new RecurrentSupernet(model(), initial, streams.length()));
  }

  private Map<BlockName, BlockSize> blocks() {
    return supernet().map(Supernet::blocks).orElse(Map.of());
  }

  /** Returns the blocks of the shared weights that a worker needs for a piece of work. */
  public List<BlockName> blocksOf(Work work) {
    if (work instanceof Work.TrainFromScratch) {
      return List.of();
    }
    return work instanceof Work.Evaluate && config.run().strategy().learnsFromGradients()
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
  Identity identity() {
    return config.searchOf(corpusHash());
  }

  /**
   * Creates the shared weights.
   *
   * @param saved the weights in the last checkpoint; empty for new weights
   * @throws IllegalArgumentException if the saved weights have other sizes
   */
  public SharedWeights weights(Optional<WeightsSnapshot> saved) {
    return SharedWeights.of(
        blocks(),
        saved.orElseGet(
            () ->
                WeightsSnapshot.untrained(
                    supernet().map(Supernet::initialValues).orElse(List.of()))),
        new StalenessScaling(config.stalenessExponent()));
  }

  public ControllerSettings controllerSettings() {
    return new ControllerSettings(
        config.evaluation().isByProgram() ? config.search().byProgram() : config.search(),
        config.run().strategy().usesMemory(),
        config.run().strategy().hasPolicy() && config.policy().entropy().use() == EntropyUse.REWARD
            ? config.policy().entropy().weight()
            : 0f,
        new ControllerSettings.TrainingData(
            id -> supernet().orElseThrow().start(id),
            sharedCorpus().map(text -> text.vocabulary().size()).orElse(0)),
        new LeaseDesk.Rules(
            corpusHash(),
            config.workers().leaseTimeout(),
            config.workers().mostTrainingAtOnce(),
            config.workers().recovery().maxAttempts(),
            config.workers().recovery().stallTimeouts()),
        config.checkpoints(),
        config.evaluation().isByProgram() && config.evaluation().repeats() > 0
            ? Optional.of(
                new ControllerSettings.Distinct(
                    config.space(),
                    config.evaluation().repeats(),
                    random(),
                    config.evaluation().program()::allowsMoreTime))
            : Optional.empty());
  }

  /**
   * Opens the strategy. Its network is small and always runs on the CPU.
   *
   * @param saved what the strategy has learned before; empty if it starts untrained
   */
  public SearchStrategy strategy(Optional<PolicySnapshot> saved) {
    SearchStrategy strategy =
        java.flatMap(JavaParts::explorer)
            .map(explorer -> SearchStrategy.of(config.space(), random(), explorer))
            .orElseGet(
                () ->
                    SearchStrategy.open(
                        config.run().strategy(),
                        config.policy(),
                        config.space(),
                        random(),
                        config.session(Device.CPU)));
    try {
      saved.ifPresent(strategy::restore);
      return strategy;
    } catch (RuntimeException e) {
      strategy.close();
      throw e;
    }
  }

  /** Returns the settings of the shared model. The search must have a corpus. */
  public ModelSettings model() {
    return new ModelSettings(
        config.shape(sharedCorpus().orElseThrow().vocabulary().size()),
        config.model().batch(),
        config.model().bpttSteps(),
        config.regularization());
  }

  /**
   * Opens an engine on a device.
   *
   * @param progress a counter that the engine increments as it works
   */
  public Engine engine(Device device, AtomicLong progress) {
    if (config.evaluation().isByProgram()) {
      return new ProgramEngine(
          java.map(parts -> parts.evaluators().open(progress::incrementAndGet))
              .orElseGet(() -> program(device, progress)),
          config::json,
          steps);
    }
    return new WorkerEngine(
        new EngineSettings(
            model(),
            config.model().cells().output(),
            config.evaluation().batch(),
            config.evaluation().splitStreams(),
            config.run().strategy().learnsFromGradients(),
            config.retraining()),
        corpus.orElseThrow(),
        config.session(device),
        random(),
        progress);
  }

  private EvaluationMethod program(Device device, AtomicLong progress) {
    Map<String, String> environment =
        new HashMap<>(
            SearchProgram.environment(
                device, System.getenv().getOrDefault("CUDA_VISIBLE_DEVICES", "")));
    environment.putAll(
        SearchProgram.threads(
            Runtime.getRuntime().availableProcessors(), config.workers().count(), System.getenv()));
    Program program =
        new Program(
            SearchProgram.settings(config, device),
            RunFile.EVALUATIONS.in(folder),
            environment,
            progress::incrementAndGet);
    if (copier.isEmpty() && Files.notExists(RunFile.CLUSTER_SEARCH.in(folder))) {
      return new CheckedProgram(program, this::succeeded, programWorks, System::nanoTime);
    }
    return copier.isEmpty()
        ? program
        : new PortableProgram(
            program,
            copier.get(),
            config.checkpoints().interval(),
            progress::incrementAndGet,
            System::nanoTime);
  }

  /** Returns the JSON of the best architecture in the run's history. */
  private Optional<String> succeeded() {
    try {
      List<Trial> history = HistoryFile.read(RunFile.HISTORY.in(folder), config.space()).lines();
      return Trial.best(history, 1).stream()
          .findFirst()
          .map(line -> config.json(line.architecture()));
    } catch (IOException e) {
      return Optional.empty(); // the recorder reports what is wrong with the file
    }
  }

  /**
   * Returns the out-of-memory handler. It halts the process, unless the search is embedded in a
   * Java program.
   */
  ProcessEnd processEnd() {
    return java.isPresent() ? (resource, failure) -> {} : OutOfMemoryEnd.ofThisProcess();
  }

  public WorkerSettings workerSettings() {
    SearchConfig.Recovery recovery = config.workers().recovery();
    return new WorkerSettings(
        config.workers().leaseTimeout(), recovery.retryDelay(), recovery.maxRetryDelay());
  }

  /** Returns a unique number for the name of an actor. */
  long nextActor() {
    return actors.incrementAndGet();
  }

  /**
   * Returns the progress counter of a worker. It counts tokens if the search has shared weights. A
   * restarted worker continues with the same counter.
   */
  AtomicLong progressOf(int worker) {
    return progress.computeIfAbsent(worker, number -> new AtomicLong());
  }

  /** Returns a worker's busy-time counter, which survives worker restarts. */
  BusyTime busyOf(int worker) {
    return busy.computeIfAbsent(worker, number -> new BusyTime());
  }

  /**
   * Returns each worker's total computing time, in nanoseconds.
   *
   * @param now the monotonic time, in nanoseconds
   */
  public List<Long> busyNanos(long now) {
    return IntStream.rangeClosed(1, config.workers().count())
        .mapToObj(worker -> busyOf(worker).nanos(now))
        .toList();
  }

  /**
   * Returns how many tokens the workers have trained on or evaluated; 0 if a program evaluates the
   * architectures.
   */
  public long tokens() {
    return config.evaluation().isByProgram()
        ? 0
        : progress.values().stream().mapToLong(AtomicLong::get).sum();
  }
}
