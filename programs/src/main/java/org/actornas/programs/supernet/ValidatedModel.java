package org.actornas.programs.supernet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.transfer.FolderArchive;
import org.actornas.worker.engine.StorageException;

/**
 * The files that a program has written at the best validation of a training. They go into each
 * saved state, so that a user gets a model without running the program.
 *
 * @param workspace a folder of this worker, which is created on demand
 */
record ValidatedModel(Path workspace) {

  private interface Change {
    void make() throws IOException;
  }

  /** Returns an empty folder for the files of the next validation. */
  Path candidate() {
    Path folder = workspace.resolve("candidate");
    change(
        () -> {
          Disk.deleteAny(folder);
          Files.createDirectories(folder);
        });
    return folder;
  }

  /** Makes the candidate the best, if there is one. */
  void accept() {
    change(() -> take(workspace.resolve("candidate")));
  }

  /** Takes the files out of an unpacked state. */
  void load(Path state) throws IOException {
    take(RunFile.LATEST.in(state));
  }

  private void take(Path folder) throws IOException {
    Disk.deleteAny(RunFile.LATEST.in(Files.createDirectories(workspace)));
    if (Files.exists(folder)) {
      Files.move(folder, RunFile.LATEST.in(workspace));
    }
  }

  void save(Path state) throws IOException {
    copy(workspace, RunFile.LATEST.in(state));
  }

  /**
   * Copies the files of a saved state into a folder. A program need not write any. The state of a
   * finished training has its export instead.
   */
  static void copy(Path state, Path folder) throws IOException {
    Path model = (Files.exists(RunFile.BEST.in(state)) ? RunFile.BEST : RunFile.LATEST).in(state);
    if (Files.exists(model)) {
      for (Path file : FolderArchive.files(model)) {
        Path copy = folder.resolve(model.relativize(file));
        Files.createDirectories(copy.resolveSibling(""));
        Files.copy(file, copy);
      }
    }
  }

  void clear() {
    change(() -> Disk.deleteAny(workspace));
  }

  private void change(Change change) {
    try {
      change.make();
    } catch (IOException e) {
      throw new StorageException("the model of a training can't be written: " + e, e);
    }
  }
}
