package org.actornas.programs.files;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.KeptFiles;
import org.actornas.runs.LeftFiles;
import org.actornas.runs.LeftFiles.Cause;
import org.actornas.transfer.FolderArchive;
import org.actornas.transfer.FolderCopier;
import org.actornas.transfer.LeaderFolder;
import org.actornas.transfer.LeaderFolder.Receipt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the files of evaluations to the node that leads the search. Calls block. */
public final class TrialFiles {
  /** The list of the files that an evaluation's folder on the core node lacks. */
  public static final String LEFT = KeptFiles.LEFT;

  private static final String LIMIT = "evaluation.max-files";
  private static final Logger LOG = LoggerFactory.getLogger(TrialFiles.class);

  /** The folders that are being offered again. All workers of a node find the same ones. */
  private static final Set<Path> OFFERED = ConcurrentHashMap.newKeySet();

  private final FolderCopier copier;

  private final long maxBytes;

  /**
   * @param maxBytes the limit on the files of one evaluation, besides its output
   */
  public TrialFiles(FolderCopier copier, long maxBytes) {
    this.copier = copier;
    this.maxBytes = maxBytes;
  }

  public FolderCopier copier() {
    return copier;
  }

  /**
   * Sends what a running program has printed, unless it still has the known size. Returns the size.
   */
  public long sendOutput(String name, Path folder, long known) {
    List<Path> files = output(folder);
    long bytes = bytes(files);
    try {
      if (bytes != known) {
        var _ = send(name, folder, files, () -> {});
      }
      return bytes;
    } catch (IOException e) {
      return known; // the end of the evaluation sends it again, and reports a failure
    }
  }

  /**
   * Sends the smallest files, up to the limit. If the core node cannot take them, sends only the
   * output, and returns {@code NO_ROOM}.
   */
  public Receipt sendAll(String name, Path folder, Runnable sent) throws IOException {
    Receipt receipt;
    try {
      receipt = sendOrLeave(name, folder, sent);
    } catch (ConnectException e) {
      receipt = Receipt.NOT_LEASED; // the search has ended, or has another leader
    }
    Path left = folder.resolve(LEFT);
    if (receipt == Receipt.NOT_LEASED) {
      Files.deleteIfExists(left);
    } else if (maxBytes > 0 && Files.exists(left)) {
      LogEvent.FILES_LEFT.log(LOG, folder, Files.readAllLines(left).get(0));
    }
    return receipt;
  }

  private Receipt sendOrLeave(String name, Path folder, Runnable sent) throws IOException {
    List<Path> files = List.of();
    String reason = "the files need more than a tenth of the core node's free disk space";
    try {
      files = written(folder);
      Receipt receipt = sendWithinLimit(name, folder, files, sent);
      if (receipt != Receipt.NO_ROOM) {
        return receipt;
      }
    } catch (IOException e) {
      reason = "the transfer failed with " + e;
    }
    leave(folder, files, Cause.UNDELIVERED, reason);
    Receipt ofOutput = send(name, folder, output(folder), sent);
    return ofOutput == Receipt.TAKEN ? Receipt.NO_ROOM : ofOutput;
  }

  /** Names the evaluations in a folder that have left files, also under an earlier leader. */
  public static List<String> left(Path evaluations) {
    return numbered(evaluations)
        .flatMap(step -> Stream.concat(Stream.of(step), numbered(step)))
        .filter(folder -> Files.exists(folder.resolve(LEFT)))
        .map(folder -> evaluations.relativize(folder).toString())
        .toList();
  }

  /** Tolerates a missing folder, because other workers delete what they have sent. */
  private static Stream<Path> numbered(Path folder) {
    return Stream.ofNullable(folder.toFile().list())
        .flatMap(Arrays::stream)
        .filter(name -> name.matches("\\d+"))
        .map(folder::resolve);
  }

  /**
   * Offers the files again that the core node could not take. Returns {@code NOT_LEASED} if they
   * are not due from this node, and {@code NO_ROOM} if they must be offered once more.
   */
  public Receipt sendAgain(String name, Path folder, Runnable sent) throws IOException {
    if (!OFFERED.add(folder)) {
      return Receipt.NO_ROOM;
    }
    try {
      return LeftFiles.areDue(folder, copier.node())
          ? sendDue(name, folder, sent)
          : Receipt.NOT_LEASED;
    } finally {
      OFFERED.remove(folder);
    }
  }

  private Receipt sendDue(String name, Path folder, Runnable sent) throws IOException {
    byte[] note = Files.readAllBytes(folder.resolve(LEFT));
    Receipt receipt = Receipt.NO_ROOM;
    try {
      receipt = sendWithinLimit(name, folder, written(folder), sent);
      return receipt;
    } finally {
      if (receipt != Receipt.TAKEN
          && LeftFiles.in(folder).filter(left -> left.cause() == Cause.LIMIT).isPresent()) {
        Files.write(folder.resolve(LEFT), note); // the files within the limit are still due
      }
    }
  }

  /** Lists the files that the program has written, the smallest first. */
  private static List<Path> written(Path folder) throws IOException {
    List<Path> files = new ArrayList<>(FolderArchive.files(folder));
    files.removeAll(output(folder));
    files.remove(folder.resolve(KeptFiles.IN_USE));
    files.sort(Comparator.comparingLong(file -> file.toFile().length()));
    return files;
  }

  private Receipt sendWithinLimit(String name, Path folder, List<Path> files, Runnable sent)
      throws IOException {
    int count = 0;
    for (long room = maxBytes; count < files.size(); count++) {
      room -= Files.size(files.get(count));
      if (room < 0) {
        break;
      }
    }
    boolean isWhole = count == files.size();
    if (!isWhole) {
      leave(
          folder,
          files.subList(count, files.size()),
          Cause.LIMIT,
          String.format(
              Locale.ROOT,
              "the trial's files have %,d bytes, and %s is %,d",
              bytes(files),
              LIMIT,
              maxBytes));
    }
    Stream<Path> output = output(folder).stream().filter(file -> !isWhole || !file.endsWith(LEFT));
    Receipt receipt =
        send(name, folder, Stream.concat(output, files.stream().limit(count)).toList(), sent);
    if (isWhole && receipt == Receipt.TAKEN) {
      Files.deleteIfExists(folder.resolve(LEFT));
    }
    return receipt;
  }

  public void leave(Path folder, List<Path> files, Cause cause, String reason) throws IOException {
    String sentence =
        "These files stay on the node %s, in %s, because %s."
            .formatted(copier.node(), folder, reason);
    List<String> names = files.stream().map(file -> folder.relativize(file).toString()).toList();
    new LeftFiles(cause, copier.node(), sentence, names).write(folder);
  }

  private Receipt send(String name, Path folder, List<Path> files, Runnable sent)
      throws IOException {
    return copier.deliver(
        new LeaderFolder.Delivery(copier.node(), name, bytes(files)), folder, files, sent);
  }

  private static List<Path> output(Path folder) {
    return KeptFiles.OUTPUT.stream().map(folder::resolve).filter(Files::isRegularFile).toList();
  }

  private static long bytes(List<Path> files) {
    return files.stream().mapToLong(file -> file.toFile().length()).sum();
  }
}
