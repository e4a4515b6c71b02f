package org.actornas.runs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.actornas.checkpoint.Disk;

/**
 * The folder of a trial that has failed on one node of a cluster. The next node must not continue
 * from its checkpoints, which may be the cause.
 */
public final class FailedAttempt {
  /** The empty file that marks such a folder. */
  public static final String MARK = ".failed";

  /** The folder beside the trials that keeps the output of such attempts. */
  public static final String FOLDER = "failed";

  private FailedAttempt() {}

  public static boolean isIn(Path folder) {
    return Files.exists(folder.resolve(MARK));
  }

  /**
   * Clears the folder of an evaluation that has failed, and keeps its output in {@code failed/}.
   */
  public static void clear(Path evaluations, String name) throws IOException {
    Path folder = evaluations.resolve(name);
    if (isIn(folder)) {
      Path kept = Files.createDirectories(evaluations.resolve(FOLDER).resolve(name));
      for (String output : List.of("stdout.txt", "stderr.txt")) {
        if (Files.exists(folder.resolve(output))) {
          Files.move(
              folder.resolve(output), kept.resolve(output), StandardCopyOption.REPLACE_EXISTING);
        }
      }
      Disk.deleteAll(folder);
    }
  }
}
