package org.actornas.programs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.programs.files.TrialFiles;
import org.actornas.programs.process.Supervisor;
import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.work.Report;
import org.actornas.runs.LeftFiles;
import org.actornas.transfer.DaemonThreads;
import org.actornas.transfer.FolderCopier;
import org.actornas.transfer.LeaderFolder.Receipt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the user's program so that an interrupted evaluation can resume on another node. When the
 * program prints the result of a step, its folder is copied to the node that leads the search. A
 * worker that repeats the evaluation starts from this copy. When the evaluation ends, its files
 * move to the leader before the result does.
 */
public final class PortableProgram implements EvaluationMethod {
  private static final Logger LOG = LoggerFactory.getLogger(PortableProgram.class);

  private static final long OUTPUT_SECONDS = 3;
  private static final long OFFER_SECONDS = 1;

  /** A transfer that moves no byte for this long is given up. */
  private static final long SILENT_SECONDS = 30;

  private final Program program;
  private final TrialFiles files;

  /** The evaluations whose files are all on the leader's node, and still on this one. */
  private final Set<String> delivered = ConcurrentHashMap.newKeySet();

  /** The evaluations whose files the leader's node could not take. */
  private final Queue<String> waiting = new ConcurrentLinkedQueue<>();

  /**
   * The evaluations whose files an earlier worker has left. They are not deleted here, because
   * after a crash of the leader another worker may repeat them in the same folder.
   */
  private final List<String> inherited;

  private final FolderCopier copier;
  private final Duration interval;
  private final Runnable progress;
  private final LongSupplier nanoTime;
  private final AtomicLong moved = new AtomicLong();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("folder-copier"));

  /**
   * @param interval the minimum time before the first copy and between later copies
   * @param progress a callback that signals progress while the worker downloads a copy
   * @param nanoTime a monotonic clock
   */
  public PortableProgram(
      Program program,
      TrialFiles files,
      Duration interval,
      Runnable progress,
      LongSupplier nanoTime) {
    this.program = program;
    this.files = files;
    this.copier = files.copier();
    this.interval = interval;
    this.progress = progress;
    this.nanoTime = nanoTime;
    this.inherited = TrialFiles.left(program.folder(""));
    waiting.addAll(inherited);
    var _ =
        thread.scheduleWithFixedDelay(
            this::offerWaiting, OFFER_SECONDS, OFFER_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public Report run(String name, String architectureJson, StepListener steps) {
    if (Thread.currentThread().isInterrupted()) {
      throw Supervisor.cancelled(); // the task was stopped between two of its evaluations
    }
    waiting.remove(name);
    load(name);
    delivered.remove(name);
    Path folder = program.folder(name);
    AtomicLong printed = new AtomicLong();
    Future<?> output =
        thread.scheduleWithFixedDelay(
            () -> printed.set(files.sendOutput(name, folder, printed.get())),
            OUTPUT_SECONDS,
            OUTPUT_SECONDS,
            TimeUnit.SECONDS);
    Report result;
    boolean isLeased;
    try {
      result = program.run(name, architectureJson, new CopyingListener(name, steps));
    } finally { // a trial that is stopped early has files too
      output.cancel(false);
      isLeased = !thread.isShutdown() && deliverToLeader(name);
    }
    if (!isLeased) {
      throw Supervisor.cancelled(); // the result must not count beside another node's files
    }
    return result.explained(
        result.failure().replace(folder.toString(), RunFile.EVALUATIONS + "/" + name));
  }

  /** Waits if the search is between two leaders. Returns false if the node has lost the lease. */
  private boolean deliverToLeader(String name) {
    while (!copier.hasLeader() || !deliver(name)) {
      if (copier.hasLeader()) {
        return false;
      }
      try {
        copier.awaitLeader();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return true;
  }

  /** Returns false if the node has lost the lease. */
  private boolean deliver(String name) {
    Path folder = program.folder(name);
    try {
      if (!await(thread.submit(() -> send(name)))) {
        return false;
      }
    } catch (ExecutionException | TimeoutException e) {
      keep(name, e);
      return true; // the result is worth having without its files
    }
    if (Files.notExists(folder.resolve(TrialFiles.LEFT))) {
      delivered.add(name);
    }
    delivered.removeIf(one -> !program.mayUse(one, name) && delete(one));
    return true;
  }

  /** Also sends earlier files, because the search may end with this result. */
  private boolean send(String name) throws IOException {
    Receipt receipt = files.sendAll(name, program.folder(name), moved::incrementAndGet);
    offerWaiting();
    if (receipt == Receipt.NO_ROOM) {
      waiting.add(name);
    }
    return receipt != Receipt.NOT_LEASED;
  }

  /** Stops at the first refusal, and begins with another evaluation the next time. */
  private void offerWaiting() {
    for (String name = waiting.poll(); name != null; name = waiting.poll()) {
      Path folder = program.folder(name);
      Receipt receipt;
      try {
        receipt = files.sendAgain(name, folder, moved::incrementAndGet);
      } catch (IOException | UncheckedIOException e) {
        receipt = Receipt.NO_ROOM; // files-left has named the first failure
      }
      if (receipt == Receipt.NO_ROOM) {
        waiting.add(name);
        return;
      }
      if (receipt == Receipt.TAKEN) {
        LogEvent.FILES_DELIVERED.log(LOG, name);
        if (!inherited.contains(name) && Files.notExists(folder.resolve(TrialFiles.LEFT))) {
          delivered.add(name);
        }
      }
    }
  }

  /** Marks files that did not arrive, unless their search is ending and cannot take them. */
  private void keep(String name, Exception cause) {
    Path folder = program.folder(name);
    try {
      if (Thread.currentThread().isInterrupted()) {
        Files.deleteIfExists(folder.resolve(TrialFiles.LEFT));
      } else {
        LogEvent.FILES_LEFT.log(LOG, folder, cause.toString());
        files.leave(folder, List.of(), LeftFiles.Cause.UNDELIVERED, "the transfer failed");
        waiting.add(name);
      }
    } catch (IOException e) {
      LogEvent.FOLDER_NOT_TIDIED.log(LOG, folder, e.toString());
    }
  }

  /** Waits despite an interrupt, which early stopping may send at any time. */
  private boolean await(Future<Boolean> transfer) throws ExecutionException, TimeoutException {
    boolean isInterrupted = false;
    try {
      for (int silent = 0; silent < SILENT_SECONDS; silent++) {
        try {
          return transfer.get(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
          isInterrupted = true;
        } catch (TimeoutException e) {
          progress.run();
          silent = moved.getAndSet(0) > 0 ? 0 : silent;
        }
      }
      transfer.cancel(true);
      throw new TimeoutException("the core node does not answer");
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private boolean delete(String name) {
    try {
      Disk.deleteAny(program.folder(name));
    } catch (IOException e) {
      LogEvent.FOLDER_NOT_TIDIED.log(LOG, program.folder(name), e.toString());
    }
    return true;
  }

  @Override
  public String code() {
    return program.code();
  }

  /** Replaces the folder of an evaluation by the leader's copy, if there is one. */
  private void load(String name) {
    Path folder = program.folder(name);
    Path arriving = folder.resolveSibling(folder.getFileName() + ".copy");
    try {
      Files.deleteIfExists(folder.resolve(TrialFiles.LEFT));
      Disk.deleteAny(arriving);
      copier.load(name, arriving, progress);
      if (Files.exists(arriving)) {
        Disk.deleteAny(folder);
        Files.move(arriving, folder);
        LogEvent.EVALUATION_CONTINUED.log(LOG, name);
      }
    } catch (IOException e) {
      LogEvent.FOLDER_NOT_COPIED.log(LOG, name, e.toString());
      var _ = delete(name + ".copy");
    }
  }

  private void save(String name) {
    try {
      copier.save(name, program.folder(name), moved::incrementAndGet);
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
    public void rejected(String reason) {
      listener.rejected(reason);
    }

    @Override
    public void sawUnit(String name, String unit) {
      listener.sawUnit(name, unit);
    }

    @Override
    public void recorded(String name, String text) {
      listener.recorded(name, text);
    }

    @Override
    public void quoted(String name, String line) {
      listener.quoted(name, line);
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
      if (copier.hasLeader() && copy.isDone() && now - copied >= interval.toNanos()) {
        copied = now;
        copy = thread.submit(() -> save(name));
      }
    }
  }
}
