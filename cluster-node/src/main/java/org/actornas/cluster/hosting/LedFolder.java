package org.actornas.cluster.hosting;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.transfer.LeaderFolder;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.FailedAttempt;

/** Gives worker nodes the code and the text of a run, and stores the files of their trials. */
record LedFolder(
    Path run,
    CodeVersion version,
    CodeVersion sentText,
    Supplier<Future<ControllerProtocol.Status>> controller)
    implements LeaderFolder {
  private static final AtomicLong ARRIVALS = new AtomicLong();

  @Override
  public Path copies() {
    return RunFile.copies(run);
  }

  @Override
  public Path code() {
    return version.in(RunFile.CODE.in(run));
  }

  @Override
  public Path text() {
    return sentText.in(RunFile.TEXT.in(run));
  }

  /** Deletes the files that were on their way when an earlier leader ended. */
  void clear() throws IOException {
    Disk.deleteAny(arriving());
  }

  private Path arriving() {
    return RunFile.EVALUATIONS.in(run).resolve(".arriving");
  }

  @Override
  public Receipt receive(Delivery delivery, Arrival files) throws IOException {
    if (!isLeased(delivery)) {
      return Receipt.NOT_LEASED;
    }
    if (delivery.bytes() > run.toFile().getUsableSpace() / 10) {
      return Receipt.NO_ROOM; // checkpoints need the rest
    }
    Path arrived =
        Files.createDirectories(arriving().resolve(Long.toString(ARRIVALS.incrementAndGet())));
    try {
      files.unpack(arrived);
      if (!isLeased(delivery)) {
        return Receipt.NOT_LEASED;
      }
      String name =
          delivery.evaluation()
              + (delivery.isOfTrial() ? "" : "-on-" + delivery.node().replaceAll("[^\\w.-]", "_"));
      FailedAttempt.clear(RunFile.EVALUATIONS.in(run), name);
      if (FailedAttempt.isIn(arrived)) {
        Files.deleteIfExists(copies().resolve(name.replace('/', '-') + ".zip"));
      }
      Path folder = RunFile.EVALUATIONS.in(run).resolve(name);
      Files.createDirectories(folder.resolveSibling(""));
      Disk.deleteAny(folder);
      Files.move(arrived, folder);
      return Receipt.TAKEN;
    } finally {
      Disk.deleteAny(arrived);
    }
  }

  /** A program's search has only controller steps, so a task has the number of its step. */
  private boolean isLeased(Delivery delivery) throws IOException {
    if (!delivery.isOfTrial()) {
      return true;
    }
    long task = Long.parseLong(delivery.evaluation().replaceFirst("/.*", ""));
    return workers().stream()
        .filter(worker -> WorkerDescription.nodeOf(worker.id()).equals(delivery.node()))
        .flatMap(worker -> worker.lease().stream())
        .anyMatch(lease -> lease.id().taskId() == task);
  }

  private List<WorkerStatus> workers() throws IOException {
    try {
      return controller.get().get().workers();
    } catch (ExecutionException e) {
      throw new IOException("the controller does not answer", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }
}
