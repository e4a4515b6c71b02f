package org.actornas.cluster.hosting;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ProtocolException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.runs.FailedAttempt;
import org.actornas.runs.LeftFiles;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SnapshotKind;
import org.actornas.transfer.LeaderFolder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives worker nodes the snapshots of a run, and stores the files of their trials. */
final class LedFolder implements LeaderFolder {
  private static final Logger LOG = LoggerFactory.getLogger(LedFolder.class);
  private static final AtomicLong ARRIVALS = new AtomicLong();

  private final Path run;
  private final SearchConfig search;
  private final RunningDownloads downloads;
  private final Supplier<Future<ControllerProtocol.Status>> controller;

  /**
   * The node whose files this one could not take, by evaluation, until the disk has room for a
   * note. That node may send them after its lease, and the note lets it send them to a later
   * leader.
   */
  private final Map<String, String> refused = new ConcurrentHashMap<>();

  LedFolder(
      Path run,
      SearchConfig search,
      RunningDownloads downloads,
      Supplier<Future<ControllerProtocol.Status>> controller) {
    this.run = run;
    this.search = search;
    this.downloads = downloads;
    this.controller = controller;
  }

  @Override
  public Path copies() {
    return RunFile.copies(run);
  }

  @Override
  public void send(String label, String node, Download download) throws IOException {
    SnapshotKind kind =
        Stream.of(SnapshotKind.values())
            .filter(one -> one.label().equals(label))
            .findAny()
            .orElseThrow(() -> new ProtocolException("no snapshot is called " + label));
    downloads.send(search.run().id(), node, kind, kind.archive(search, run), download);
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
    String evaluation = delivery.evaluation();
    Receipt receipt = Receipt.NO_ROOM;
    try {
      receipt = store(delivery, files);
      return receipt;
    } finally {
      if (receipt == Receipt.NO_ROOM && delivery.isOfTrial()) {
        refused.put(evaluation, delivery.node());
      }
      noteRefusals();
    }
  }

  @Override
  public void close() {
    noteRefusals();
    refused.forEach(
        (evaluation, node) ->
            LogEvent.FOLDER_NOT_TIDIED.log(LOG, folder(evaluation), sentence(node)));
  }

  /**
   * Leaves a note for the files that have not arrived, so that no reader takes a folder for whole.
   */
  private synchronized void noteRefusals() {
    refused
        .entrySet()
        .removeIf(one -> Files.isDirectory(run) && note(folder(one.getKey()), one.getValue()));
  }

  /** Returns false if the note cannot be written yet. */
  private static boolean note(Path folder, String node) {
    try {
      if (!LeftFiles.areDue(folder, node)) {
        new LeftFiles(LeftFiles.Cause.UNDELIVERED, node, sentence(node), List.of())
            .write(Files.createDirectories(folder));
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static String sentence(String node) {
    return "The files of this trial stay on the node %s, below runs/.work, because the core node could not store them."
        .formatted(node);
  }

  private Path folder(String evaluation) {
    return RunFile.EVALUATIONS.in(run).resolve(evaluation);
  }

  private Receipt store(Delivery delivery, Arrival files) throws IOException {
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
      replace(name, arrived);
      return Receipt.TAKEN;
    } finally {
      Disk.deleteAny(arrived);
    }
  }

  private synchronized void replace(String evaluation, Path arrived) throws IOException {
    Path folder = folder(evaluation);
    Files.createDirectories(folder.resolveSibling(""));
    Disk.deleteAny(folder);
    Files.move(arrived, folder);
    refused.remove(evaluation);
  }

  /** A program's search has only controller steps, so a task has the number of its step. */
  private boolean isLeased(Delivery delivery) throws IOException {
    if (!delivery.isOfTrial()
        || delivery.node().equals(refused.get(delivery.evaluation()))
        || LeftFiles.areDue(folder(delivery.evaluation()), delivery.node())) {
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
