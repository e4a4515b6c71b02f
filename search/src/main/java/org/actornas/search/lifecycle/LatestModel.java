package org.actornas.search.lifecycle;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.task.Finalist;
import org.actornas.protocol.work.Work;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.UnfinishedModel;
import org.actornas.runs.json.JsonText;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.problem.SentText;
import org.actornas.search.recorder.RunStorage;
import org.actornas.search.text.FailureText;
import org.actornas.transfer.FolderShelf;
import org.actornas.worker.engine.Problem;

/**
 * Exports the leading model of a search whose final stage has not ended. It only reads what the
 * search has saved, so the search may be running, stopped or crashed.
 */
public final class LatestModel {

  /** A running search deletes a state once it has saved the next one. */
  private static final int ATTEMPTS = 3;

  private final Path run;
  private final Problem problem;

  /**
   * @param problem reads the text where this machine has it
   */
  public LatestModel(Path run, Problem problem) {
    this.run = run;
    this.problem = problem;
  }

  /** Takes the text that the run has recorded, or else the run's own copy. */
  public static LatestModel of(Path run) throws SearchFailedException, InvalidConfigException {
    return new LatestModel(run, SentText.orOfRun(LifeCycle.stored(run), run).settings().problem());
  }

  /** Brings the folder latest/ up to date, and returns it. Empty if no model can be had yet. */
  public Optional<Path> export() throws IOException, SearchFailedException {
    if (problem.stateExporter().isEmpty()
        || !RunFile.hasCheckpoints(run)
        || RunDirectory.isComplete(run)) {
      return Optional.empty();
    }
    RunFile.requireOnlyFiles(run);
    for (int attempt = 1; ; attempt++) {
      try {
        return exportLeaders();
      } catch (NoSuchFileException e) {
        if (attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /** Explains an exception of {@link #export} to a user. */
  public static String failure(String run, Throwable cause) {
    return "the training of %s is unfinished, and its model can't be exported. That needs its saved state, any text, and the right to write into its folder: %s"
        .formatted(run, cause instanceof IOException io ? FailureText.of(io) : cause.getMessage());
  }

  private Optional<Path> exportLeaders() throws IOException, SearchFailedException {
    Optional<FinalStage.Snapshot> stage = RunStorage.finalStage(run);
    List<Finalist> leaders = new ArrayList<>();
    for (Finalist leader :
        stage.map(saved -> saved.leaders(problem.objectives())).orElse(List.of())) {
      // A worker may have been lost while it saved the latest state.
      long saved =
          FolderShelf.in(RunFile.copies(run)).await(leader.training(), leader.done(), () -> {});
      leaders.add(saved == 0 ? leader : leader.trained(leader.trial(), saved));
    }
    if (leaders.isEmpty()) {
      return Optional.empty();
    }
    if (!has(leaders)) {
      // a finished search deletes all that has this prefix, and so what a killed export has left
      Path workspace =
          Files.createTempDirectory(RunFile.copies(run), Work.TrainModel.PREFIX + "export");
      try {
        Path models = workspace.resolve("model");
        for (int place = 0; place < leaders.size(); place++) {
          write(
              leaders.get(place),
              stage.orElseThrow().plan().total(),
              workspace.resolve("state"),
              at(place, models));
        }
        install(models, leaders);
      } finally {
        Disk.deleteAny(workspace);
      }
    }
    return Optional.of(RunFile.LATEST.in(run));
  }

  /** The models of a front lie as they do in best/. */
  private static Path at(int place, Path models) {
    return place == 0
        ? models
        : models.resolve(Path.of(RunFile.frontModel(place + 1)).getFileName());
  }

  private boolean has(List<Finalist> leaders) {
    try {
      for (int place = 0; place < leaders.size(); place++) {
        Optional<String> state =
            UnfinishedModel.in(at(place, RunFile.LATEST.in(run))).map(UnfinishedModel::state);
        if (!state.equals(Optional.of(leaders.get(place).state()))) {
          return false;
        }
      }
      return true;
    } catch (IOException e) {
      return false; // the folder is written again
    }
  }

  private void write(Finalist leader, long total, Path state, Path model)
      throws IOException, SearchFailedException {
    Problem.StateExporter exporter = problem.stateExporter().orElseThrow();
    long bytes = Files.size(RunFile.copies(run).resolve(leader.state() + ".zip"));
    requireHeap(exporter.copies() ? 0 : bytes);
    FolderShelf.in(RunFile.copies(run)).load(leader.state(), state, () -> {});
    exporter.export(leader.work(total, total), state, Files.createDirectory(model));
    Disk.deleteAny(state);
    var facts =
        new UnfinishedModel(
            leader.state(),
            leader.done(),
            total,
            problem.objectives().of(leader.trial()),
            leader.bracket());
    Files.writeString(model.resolve(UnfinishedModel.FILE), JsonText.write(facts) + "\n");
  }

  /**
   * An export needs about as much heap as its state has bytes, and must leave a core node its own.
   */
  private static void requireHeap(long bytes) throws IOException {
    long heap = Runtime.getRuntime().maxMemory();
    if (2 * bytes > heap) {
      throw new IOException(
          "the heap has %d MiB, and needs %d. Raise -Xmx in NAS_JAVA_OPTS"
              .formatted(heap >> 20, (2 * bytes) >> 20));
    }
  }

  /** Another command may export the same model at the same time. */
  private void install(Path model, List<Finalist> leaders) throws IOException {
    Path latest = RunFile.LATEST.in(run);
    try {
      if (Files.exists(latest) && !has(leaders)) {
        Files.move(latest, model.resolveSibling("outdated"));
      }
      Files.move(model, latest);
    } catch (FileSystemException e) {
      if (!has(leaders)) {
        throw e;
      }
    }
  }
}
