package org.actornas.search.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Fence;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.transfer.FolderShelf;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work.TrainModel;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.Run;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.InputWatch;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.lifecycle.RunInputs;
import org.actornas.search.lifecycle.WinnerFiles;
import org.actornas.search.problem.SearchProgram;
import org.actornas.search.problem.StartFolder;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.ExplainedFailureException;
import org.actornas.worker.engine.UnfitEngineException;
import org.actornas.worker.engine.Workload;

/**
 * Trains one architecture as the finals train their winner, but in this process and in a folder of
 * its own. The names of the saved states say how far it is.
 */
public record LocalTraining(Path folder, SearchConfig config, Architecture architecture) {
  private static final Pattern STATE =
      Pattern.compile(TrainModel.PREFIX + "([0-" + TrainModel.MAX_RESTARTS + "])-(\\d{1,9})\\.zip");

  /**
   * Finds the folder of this training, or creates it. Its default name follows from all that
   * decides the result, so a repeated command continues, and a changed one replaces nothing.
   *
   * @param run the search or the training run from which the configuration comes
   * @param notes receives the notes and warnings about the configuration
   */
  public static LocalTraining open(
      Optional<Path> run,
      ResolvedConfig wanted,
      Architecture architecture,
      Consumer<Diagnostic> notes)
      throws SearchFailedException, InvalidConfigException, IOException {
    ResolvedConfig config =
        wanted.with("nas.finals.minibatches", length(run, wanted)).with("nas.workers.count", 1);
    String json = config.settings().problem().json(architecture);
    String identity = identity(config.settings(), json);
    Path folder = folder(run, config, identity);
    boolean exists = has(folder, identity);
    for (int number = 2; exists && !hasSameInputs(folder, run, config); number++) {
      folder = folder(run, config, identity + number);
      exists = has(folder, identity);
    }
    if (!exists || Files.notExists(RunFile.TRAINING_RESULT.in(folder))) {
      if (run.isPresent()) {
        config = StartFolder.follow(run.get(), wanted.settings(), config, notes);
      }
      config = config.on(Runtime.getRuntime().availableProcessors());
      SearchProgram.require(config.settings());
      var _ = config.settings().problem().load();
    }
    if (!exists) {
      RunDirectory.create(
          config
              .with("nas.run.directory", String.valueOf(folder.toAbsolutePath().getParent()))
              .with("nas.run.id", String.valueOf(folder.getFileName())),
          "train");
      Files.createDirectories(RunFile.BEST.in(folder));
      FileChanges.unfenced()
          .write(
              RunFile.BEST_ARCHITECTURE.in(folder), (json + "\n").getBytes(StandardCharsets.UTF_8));
    }
    return new LocalTraining(folder, config.settings(), architecture);
  }

  /**
   * Whether the script and the files are those of a training.
   *
   * @throws SearchFailedException if they are not, and the user has named that training
   */
  private static boolean hasSameInputs(Path folder, Optional<Path> run, ResolvedConfig config)
      throws SearchFailedException {
    Path start = new StartFolder(config.settings()).ofResumed(folder);
    try {
      RunInputs.requireSame(
          folder, config.with("nas." + StartFolder.KEY, start.toString()).settings());
      return true;
    } catch (SearchFailedException e) {
      if (run.equals(Optional.of(folder)) || !config.settings().run().id().isEmpty()) {
        throw e;
      }
      return false;
    }
  }

  /** The minibatches that are asked for, or those of the winner, or those of shared training. */
  private static long length(Optional<Path> run, ResolvedConfig config) throws IOException {
    SearchConfig settings = config.settings();
    // a search by time has ignored its own finals.minibatches, but a training stores its length
    // there
    boolean isTimed =
        run.filter(Run::isTraining).isEmpty()
            && (!settings.search().budget().time().isZero()
                || !settings.finals().rounds().isEmpty());
    if (settings.finals().minibatches().isPresent()
        && (!isTimed || config.source("nas.finals.minibatches").startsWith("--"))) {
      return settings.finals().minibatches().getAsInt();
    }
    Optional<FinalsResult> held = run.isPresent() ? FinalsResult.read(run.get()) : Optional.empty();
    long length =
        held.map(FinalsResult::minibatches)
            .or(() -> settings.problem().finals().map(FinalsPlan::total))
            .orElse((long) settings.search().epochs() * settings.search().shared().minibatches());
    return Math.max(1, Math.min(Integer.MAX_VALUE, length));
  }

  private static Path folder(Optional<Path> run, ResolvedConfig config, String identity)
      throws SearchFailedException, InvalidConfigException, IOException {
    SearchConfig.Run named = config.settings().run();
    boolean isBeside = run.isPresent() && !config.source("nas.run.directory").startsWith("--");
    if (isBeside && named.id().isEmpty() && has(run.get(), identity)) {
      return run.get();
    }
    Optional<Path> origin = run.map(path -> path.toAbsolutePath().normalize());
    String prefix =
        origin
            .map(path -> "%.80s-".formatted(path.getFileName()))
            .filter(SearchConfig.Run::isId)
            .orElse("");
    String id =
        named.id().isEmpty() ? "%strain-%08x".formatted(prefix, identity.hashCode()) : named.id();
    return isBeside ? origin.orElseThrow().resolveSibling(id) : named.directory().resolve(id);
  }

  private static String identity(SearchConfig config, String json) {
    return List.of(
            config.finals().minibatches().orElse(0),
            config.run().seed(),
            config.evaluation().program().command(),
            json.strip())
        .toString();
  }

  private static boolean has(Path folder, String identity)
      throws SearchFailedException, InvalidConfigException, IOException {
    return Run.isTraining(folder)
        && identity.equals(
            identity(
                LifeCycle.stored(folder).settings(),
                Files.readString(RunFile.BEST_ARCHITECTURE.in(folder))));
  }

  public int minibatches() {
    return config.finals().minibatches().orElseThrow();
  }

  /**
   * Trains from the last saved state to the end, and puts the model into best/. The caller must
   * hold the {@code FolderLock}.
   *
   * @param done receives each work once its state is saved, or its training has diverged
   * @throws java.util.concurrent.CancellationException if the thread was interrupted
   */
  public void run(BiConsumer<TrainModel, Report> done) throws SearchFailedException, IOException {
    Workload.Seat seat =
        new Workload.Seat(
            config.session(config.workers().device(0)), new AtomicLong(), folder, Optional.empty());
    TrainModel work = resumed();
    try (InputWatch inputs = new InputWatch(folder, config);
        Engine engine = config.problem().load().engine(seat)) {
      inputs.start();
      while (true) {
        Report report = engine.trainModel(work.continuing(), () -> {}).reports().get(0);
        long saved =
            FolderShelf.in(RunFile.copies(folder)).await(work.name(), work.until(), () -> {});
        done.accept(work, report);
        if (!report.hasFailed() && work.until() == work.total()) {
          break;
        }
        if (report.hasFailed() && work.restarts() == TrainModel.MAX_RESTARTS) {
          throw new SearchFailedException(
              Reason.SEARCH,
              "the training has diverged at each learning rate: " + report.failure());
        }
        if (report.hasFailed() || saved == work.until()) {
          Files.deleteIfExists(
              RunFile.copies(folder).resolve(TrainModel.state(work.name(), work.from()) + ".zip"));
        }
        work =
            report.hasFailed() ? work(work.restarts() + 1, 0) : work(work.restarts(), work.until());
      }
    } catch (ExplainedFailureException | UnfitEngineException e) {
      throw new SearchFailedException(
          Reason.SEARCH,
          "the training failed: %s. Correct the program, and repeat the command"
              .formatted(e.getMessage()),
          e);
    }
    WinnerFiles files = new WinnerFiles(Fence.take(folder, Disk.local()));
    if (!files.install(TrainModel.state(work.name(), work.total()))) {
      throw new IOException("its last state in %s is lost".formatted(RunFile.copies(folder)));
    }
    files.deleteStates();
  }

  private TrainModel resumed() throws IOException {
    return Disk.list(Files.createDirectories(RunFile.copies(folder))).stream()
        .map(file -> STATE.matcher(file.getFileName().toString()))
        .filter(name -> name.matches() && Integer.parseInt(name.group(2)) < minibatches())
        .map(name -> work(Integer.parseInt(name.group(1)), Integer.parseInt(name.group(2))))
        .max(Comparator.comparingInt(TrainModel::restarts).thenComparingLong(TrainModel::from))
        .orElse(work(0, 0));
  }

  private TrainModel work(int restarts, long from) {
    FinalsPlan.Stretch next =
        new FinalsPlan(1, minibatches(), minibatches(), config.finals().lease()).next(from, false);
    return new TrainModel(
        List.of(architecture),
        TrainModel.PREFIX + restarts,
        false,
        restarts,
        from,
        next.goal(),
        next.total());
  }
}
