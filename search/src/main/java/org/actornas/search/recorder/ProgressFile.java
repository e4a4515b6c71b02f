package org.actornas.search.recorder;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.actornas.checkpoint.Fence;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.RunProgress;
import org.actornas.runs.json.JsonText;

/** Writes {@link RunProgress}. No checkpoint depends on the file, so failures are left to them. */
public final class ProgressFile {
  /** The seconds after which the file is written although only its times have changed. */
  private static final int REFRESH = 3;

  private final Fence fence;
  private Optional<RunProgress> written = Optional.empty();

  public ProgressFile(Fence fence) {
    this.fence = fence;
  }

  public void show(RunProgress now) {
    if (written.stream()
        .allMatch(
            before -> now.hasMovedSince(before) || now.seconds() - before.seconds() >= REFRESH)) {
      try {
        fence.write(
            RunFile.PROGRESS.in(fence.run()), JsonText.write(now).getBytes(StandardCharsets.UTF_8));
        written = Optional.of(now);
      } catch (IOException e) {
        written = Optional.empty();
      }
    }
  }

  public void delete() {
    written = Optional.empty();
    try {
      fence.delete(RunFile.PROGRESS.in(fence.run()));
    } catch (IOException e) {
      // readers ignore the file unless the search runs
    }
  }
}
