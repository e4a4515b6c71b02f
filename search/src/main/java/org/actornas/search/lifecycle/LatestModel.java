package org.actornas.search.lifecycle;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.recorder.RunStorage;
import org.actornas.controller.task.Finalist;
import org.actornas.protocol.transfer.FolderShelf;
import org.actornas.protocol.work.Work;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.UnfinishedModel;
import org.actornas.runs.json.JsonText;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.problem.SentText;
import org.actornas.search.text.FailureText;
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
        return exportLeader();
      } catch (NoSuchFileException e) {
        if (attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /** Explains an exception of {@link #export} to a user. */
  public static String failure(String run, Throwable cause) {
    return "the training of %s is unfinished, and its model can't be exported. That needs its text, its saved state and the right to write into its folder: %s"
        .formatted(run, cause instanceof IOException io ? FailureText.of(io) : cause.getMessage());
  }

  private Optional<Path> exportLeader() throws IOException, SearchFailedException {
    Optional<FinalStage.Snapshot> stage = RunStorage.finalStage(run);
    Finalist leader = stage.flatMap(saved -> saved.leader(problem.objectives())).orElse(null);
    if (leader == null) {
      return Optional.empty();
    }
    if (!has(leader)) {
      // a finished search deletes all that has this prefix, and so what a killed export has left
      Path workspace =
          Files.createTempDirectory(RunFile.copies(run), Work.TrainModel.PREFIX + "export");
      try {
        install(write(leader, stage.orElseThrow().plan().total(), workspace), leader);
      } finally {
        Disk.deleteAny(workspace);
      }
    }
    return Optional.of(RunFile.LATEST.in(run));
  }

  private boolean has(Finalist leader) {
    try {
      return UnfinishedModel.in(RunFile.LATEST.in(run))
          .filter(model -> model.state().equals(leader.state()))
          .isPresent();
    } catch (IOException e) {
      return false; // the folder is written again
    }
  }

  private Path write(Finalist leader, long total, Path workspace)
      throws IOException, SearchFailedException {
    Path archive = RunFile.copies(run).resolve(leader.state() + ".zip");
    requireHeap(Files.size(archive));
    Path state = workspace.resolve("state");
    FolderShelf.in(RunFile.copies(run)).load(leader.state(), state, () -> {});

    Path model = Files.createDirectory(workspace.resolve("model"));
    problem.stateExporter().orElseThrow().export(leader.work(total, total), state, model);
    var facts =
        new UnfinishedModel(
            leader.state(), leader.done(), total, problem.objectives().of(leader.trial()));
    Files.writeString(model.resolve(UnfinishedModel.FILE), JsonText.write(facts) + "\n");
    return model;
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
  private void install(Path model, Finalist leader) throws IOException {
    Path latest = RunFile.LATEST.in(run);
    try {
      if (Files.exists(latest) && !has(leader)) {
        Files.move(latest, model.resolveSibling("outdated"));
      }
      Files.move(model, latest);
    } catch (FileSystemException e) {
      if (!has(leader)) {
        throw e;
      }
    }
  }
}
