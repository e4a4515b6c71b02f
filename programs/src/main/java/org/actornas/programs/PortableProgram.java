package org.actornas.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import org.actornas.checkpoint.Disk;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.transfer.DaemonThreads;
import org.actornas.protocol.transfer.FolderCopier;
import org.actornas.protocol.work.Report;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the user's program so that an interrupted evaluation can resume on another node. When the
 * program prints the result of a step, its folder is copied to the node that leads the search. A
 * worker that repeats the evaluation starts from this copy.
 */
public final class PortableProgram implements EvaluationMethod {
  private static final Logger LOG = LoggerFactory.getLogger(PortableProgram.class);

  private final Program program;
  private final FolderCopier copier;
  private final Duration interval;
  private final Runnable progress;
  private final LongSupplier nanoTime;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(DaemonThreads.named("folder-copier"));

  /**
   * @param interval the minimum time before the first copy and between later copies
   * @param progress a callback that signals progress while the worker downloads a copy
   * @param nanoTime a monotonic clock
   */
  public PortableProgram(
      Program program,
      FolderCopier copier,
      Duration interval,
      Runnable progress,
      LongSupplier nanoTime) {
    this.program = program;
    this.copier = copier;
    this.interval = interval;
    this.progress = progress;
    this.nanoTime = nanoTime;
  }

  @Override
  public Report run(String name, String architectureJson, StepListener steps) {
    load(name);
    return program.run(name, architectureJson, new CopyingListener(name, steps));
  }

  /** Replaces the folder of an evaluation by the leader's copy, if there is one. */
  private void load(String name) {
    Path folder = program.folder(name);
    Path arriving = folder.resolveSibling(folder.getFileName() + ".copy");
    try {
      deleteAll(arriving);
      copier.load(name, arriving, progress);
      if (Files.exists(arriving)) {
        deleteAll(folder);
        Files.move(arriving, folder);
        LogEvent.EVALUATION_CONTINUED.log(LOG, name);
      }
    } catch (IOException e) {
      LogEvent.FOLDER_NOT_COPIED.log(LOG, name, e.toString());
    }
  }

  private static void deleteAll(Path folder) throws IOException {
    if (Files.exists(folder)) {
      Disk.deleteAll(folder);
    }
  }

  private void save(String name) {
    try {
      copier.save(name, program.folder(name));
    } catch (IOException e) {
      LogEvent.FOLDER_NOT_COPIED.log(LOG, name, e.toString());
    }
  }

  @Override
  public void close() {
    program.close();
    thread.shutdownNow();
  }

  /** Copies the folder after a step, unless the previous copy is recent or still in progress. */
  private final class CopyingListener implements StepListener {
    private final String name;
    private final StepListener listener;
    private long copied = nanoTime.getAsLong();
    private Future<?> copy = CompletableFuture.completedFuture(null);

    CopyingListener(String name, StepListener listener) {
      this.name = name;
      this.listener = listener;
    }

    @Override
    public void doubted(String reason) {
      listener.doubted(reason);
    }

    @Override
    public void sawUnit(String name, String unit) {
      listener.sawUnit(name, unit);
    }

    @Override
    public void measured(double step, double reward) {
      listener.measured(step, reward);
    }

    @Override
    public void printed(Report result) {
      listener.printed(result);
    }

    @Override
    public synchronized void reached(long step, Report result) {
      listener.reached(step, result);
      long now = nanoTime.getAsLong();
      if (copy.isDone() && now - copied >= interval.toNanos()) {
        copied = now;
        copy = thread.submit(() -> save(name));
      }
    }
  }
}
