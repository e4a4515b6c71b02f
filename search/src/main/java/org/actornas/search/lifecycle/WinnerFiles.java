package org.actornas.search.lifecycle;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Fence;
import org.actornas.checkpoint.RunFile;
import org.actornas.controller.finals.TrainedModels;
import org.actornas.controller.task.Finalist;
import org.actornas.protocol.work.Work;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.ProblemDefinition;
import org.actornas.runs.json.JsonText;
import org.actornas.transfer.FolderShelf;

/** The files that the finals leave in the folder of a run. */
public final class WinnerFiles {

  private final Fence fence;
  private final Path run;

  public WinnerFiles(Fence fence) {
    this.fence = fence;
    this.run = fence.run();
  }

  /**
   * Puts the winner's model and checkpoint into the run. A leader that repeats this after a crash
   * gets the same files.
   *
   * @return false if the winner's saved state is lost, so that the run has no model
   */
  boolean install(TrainedModels result, FinalsResult numbers, ProblemDefinition problem)
      throws IOException {
    Files.createDirectories(RunFile.BEST.in(run));
    fence.write(
        RunFile.FINALS_RESULT.in(run),
        (JsonText.write(numbers) + "\n").getBytes(StandardCharsets.UTF_8));
    if (Files.exists(RunFile.TRAINING_RESULT.in(run))) {
      return true;
    }
    if (result.yardstick().isPresent()) {
      Path unpacked = unpack(result.yardstick().get().state());
      if (Files.exists(RunFile.YARDSTICK.in(unpacked))) {
        copy(unpacked, RunFile.YARDSTICK);
      } else {
        install(unpacked, result.yardstick().get(), RunFile.YARDSTICK.toString(), problem);
      }
    }
    for (Finalist one : result.winners().subList(1, result.winners().size())) {
      install(unpack(one.state()), one, result.folder(one), problem);
    }
    return install(result.winner().state());
  }

  /** Puts a model that was exported like a winner into another folder, unless its state is lost. */
  private void install(Path unpacked, Finalist one, String folder, ProblemDefinition problem)
      throws IOException {
    if (Files.exists(RunFile.TRAINING_RESULT.in(unpacked))) {
      Files.writeString(
          RunFile.BEST_ARCHITECTURE.in(unpacked), problem.json(one.trial().architecture()) + "\n");
      copy(RunFile.BEST.in(unpacked), run.resolve(folder));
    }
  }

  /** Returns a folder with the files of a state. It has none if the state is lost. */
  private Path unpack(String state) throws IOException {
    Path copies = Files.createDirectories(RunFile.copies(run));
    Path unpacked = Files.createTempDirectory(copies, Work.TrainModel.PREFIX);
    try {
      FolderShelf.in(copies).load(state, unpacked, () -> {});
    } catch (ZipException e) {
      Disk.deleteAll(unpacked);
    }
    return unpacked;
  }

  /** Unpacks the last state of a training into the run. Returns false if the state is lost. */
  public boolean install(String state) throws IOException {
    Path unpacked = unpack(state);
    if (Files.notExists(RunFile.TRAINING_RESULT.in(unpacked))) {
      return false;
    }
    if (Files.exists(RunFile.WINNER_CHECKPOINT.in(run))) {
      fence.require();
      Disk.deleteAll(RunFile.WINNER_CHECKPOINT.in(run));
    }
    if (Files.exists(RunFile.WINNER_CHECKPOINT.in(unpacked))) {
      copy(unpacked, RunFile.WINNER_CHECKPOINT);
    }
    copy(unpacked, RunFile.BEST);
    return true;
  }

  private void copy(Path unpacked, RunFile folder) throws IOException {
    copy(folder.in(unpacked), folder.in(run));
  }

  /** Copies a folder. Its result.json comes last, because it marks the model as complete. */
  private void copy(Path from, Path to) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(from)) {
      files =
          all.filter(Files::isRegularFile)
              .sorted(
                  Comparator.comparing(from.resolve(RunFile.TRAINING_RESULT.fileName())::equals))
              .toList();
    }
    for (Path file : files) {
      Path parent = Files.createDirectories(to.resolve(from.relativize(file)).resolveSibling(""));
      fence.create(parent, () -> file.getFileName().toString(), out -> stream(file, out)).close();
      fence.forceNames(parent);
    }
  }

  private static void stream(Path file, OutputStream out) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] chunk = new byte[1 << 18];
      for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
        out.write(chunk, 0, count);
        out.flush();
      }
    }
  }

  /** Deletes the saved states of all finalists, and any model that was exported from one. */
  public void deleteStates() {
    try {
      Disk.deleteAny(RunFile.LATEST.in(run));
      for (Path state : Disk.list(RunFile.copies(run))) {
        if (state.getFileName().toString().startsWith(Work.TrainModel.PREFIX)) {
          Disk.deleteAll(state);
        }
      }
      Files.delete(RunFile.copies(run));
      Files.delete(RunFile.EVALUATIONS.in(run));
    } catch (IOException e) {
      // The folders are missing or have other files. What remains costs only space.
    }
  }
}
