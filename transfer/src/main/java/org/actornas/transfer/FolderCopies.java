package org.actornas.transfer;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.protocol.work.Work;

/**
 * Stores a backup copy of each evaluation program's working folder. Workers on other nodes send the
 * copies to this node with a {@link FolderCopier}. If a worker's node is lost, the next worker gets
 * the copy, so that the program can continue. The states of finalists are kept in the same way.
 *
 * <p>Each copy is a ZIP file. It is transferred in {@linkplain PieceStream pieces}:
 *
 * <pre>
 * kind      fields                      followed by              answer
 * 6 Save    name:UTF                    the pieces of the copy   an empty stream when it may begin; then
 *                                                                why it failed, or nothing if it is saved
 * 7 Load    name:UTF                                             the pieces of the copy; none if there is no copy
 * 16 Find   training:UTF, steps:long                             the result of {@link #find}, as a long
 * </pre>
 */
final class FolderCopies implements FolderShelf {
  static final byte SAVE = 6;
  static final byte LOAD = 7;
  static final byte FIND = 16;
  static final String EVALUATION = "(\\d{1,18})(/\\d{1,9})?";

  /**
   * Matches the name of an evaluation. The name is the controller step number, followed by an index
   * if the step has several architectures. Also matches the name of a finalist's state.
   */
  private static final Pattern NAME =
      Pattern.compile(EVALUATION + "|" + Work.TrainModel.PREFIX + "[-\\d]{1,80}");

  /**
   * A program's folder may take a tenth of the free space, because its trial can do without a copy.
   */
  private static final int PROGRAM_SHARE = 10;

  /** A finalist's state may take half. The rest is for checkpoints. */
  private static final int STATE_SHARE = 2;

  /** An incomplete copy that stays unchanged for this long has lost its writer. */
  private static final long SILENCE_MILLIS = 30_000;

  /** The writer also gets the time to force its copy to a disk of this speed. */
  private static final long BYTES_PER_MILLI = 20_000;

  private final Path folder;

  /**
   * @param folder the folder for the copies, which is created on demand
   */
  FolderCopies(Path folder) {
    this.folder = folder;
  }

  /** Whether a message is a Save, Load or Find request. */
  static boolean isRequest(Frame.Head message) {
    return message.kind() == SAVE || message.kind() == LOAD || message.kind() == FIND;
  }

  void answer(Frame.Head request, FrameChannel frames) throws IOException {
    DataInputStream fields = new DataInputStream(new ByteArrayInputStream(request.fields()));
    String name = fields.readUTF();
    Path copy = file(name);
    if (request.kind() == SAVE) {
      save(copy, name.startsWith(Work.TrainModel.PREFIX) ? STATE_SHARE : PROGRAM_SHARE, frames);
    } else if (request.kind() == FIND) {
      DataOutputStream answer = new DataOutputStream(PieceStream.to(frames));
      answer.writeLong(find(name, fields.readLong()));
      answer.close();
    } else {
      OutputStream pieces = PieceStream.to(frames);
      if (Files.exists(copy)) {
        Files.copy(copy, pieces);
      }
      // no try-with-resources, because closing marks the copy as complete even after a failure
      pieces.close();
    }
  }

  /** A failure reaches the worker only if its whole copy is read first. */
  private void save(Path copy, int share, FrameChannel frames) throws IOException {
    InputStream pieces = PieceStream.from(frames, () -> {});
    String failure = "";
    try {
      replace(
          copy,
          file -> {
            PieceStream.end(frames);
            write(pieces, file, FreeSpace.orUnlimited(folder), share);
          });
    } catch (NoRoomException e) {
      pieces.transferTo(OutputStream.nullOutputStream());
      failure = String.valueOf(e.getMessage());
    }
    OutputStream answer = PieceStream.to(frames);
    answer.write(failure.getBytes(StandardCharsets.UTF_8));
    answer.close();
  }

  private Path file(String name) throws ProtocolException {
    if (!NAME.matcher(name).matches()) {
      throw new ProtocolException("no evaluation is called " + name);
    }
    return folder.resolve(name.replace('/', '-') + ".zip");
  }

  @Override
  public void save(String name, Path source, Map<String, Content> more, Runnable sent)
      throws IOException {
    replace(
        file(name),
        file -> {
          try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            FolderArchive.write(source, FolderArchive.files(source), more, out, sent);
          }
        });
  }

  @Override
  public void load(String name, Path target, Map<String, Reader> readers, Runnable received)
      throws IOException {
    if (Files.exists(file(name))) {
      FolderArchive.read(
          new BufferedInputStream(Files.newInputStream(file(name))), target, readers);
    }
  }

  @Override
  public long find(String training, long minibatches) throws IOException {
    Path wanted = file(Work.TrainModel.state(training, minibatches));
    Pattern state = Pattern.compile(Pattern.quote(training) + "-(\\d{1,18})\\.zip");
    long newest = 0;
    boolean isOnItsWay = false;
    File[] files = folder.toFile().listFiles();
    for (File file : files == null ? new File[0] : files) {
      Matcher name = state.matcher(file.getName());
      if (name.matches() && Long.parseLong(name.group(1)) < minibatches) {
        newest = Math.max(newest, Long.parseLong(name.group(1)));
      }
      isOnItsWay |= file.getName().startsWith(wanted.getFileName() + ".") && hasWriter(file);
    }
    // This check comes last, because the copy may have become complete in the meantime.
    return Files.exists(wanted) ? minibatches : isOnItsWay ? ON_ITS_WAY : newest;
  }

  /** Asks the storage for the time, because its clock may differ from this node's. */
  private boolean hasWriter(File incomplete) throws IOException {
    Path now = Files.createTempFile(folder, Work.TrainModel.PREFIX, "");
    long silence = now.toFile().lastModified() - incomplete.lastModified();
    Files.deleteIfExists(now);
    return silence < SILENCE_MILLIS + incomplete.length() / BYTES_PER_MILLI;
  }

  private interface Writing {
    void to(Path file) throws IOException;
  }

  /** Replaces the previous copy only after the new one is complete and on disk. */
  private void replace(Path copy, Writing writing) throws IOException {
    Files.createDirectories(folder);
    // The umask decides who may read the copy, because nodes may run as different users.
    Path incomplete =
        Files.createTempFile(
            folder,
            copy.getFileName() + ".",
            "",
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-rw-rw-")));
    try {
      writing.to(incomplete);
      try (FileChannel written = FileChannel.open(incomplete, StandardOpenOption.WRITE)) {
        written.force(true);
      }
      Files.move(incomplete, copy, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(incomplete);
    }
  }

  /**
   * Writes a copy.
   *
   * @param free the free space of the disk, in bytes
   * @param share the copy may take one of this many parts of it
   */
  static void write(InputStream copy, Path file, long free, int share) throws IOException {
    long room = free / share;
    try (OutputStream out = Files.newOutputStream(file)) {
      byte[] bytes = new byte[1 << 16];
      for (int count = copy.read(bytes); count >= 0; count = copy.read(bytes)) {
        room -= count;
        if (room < 0) {
          throw new NoRoomException(
              String.format(
                  Locale.ROOT,
                  "the core node's disk is nearly full: the copy needs more than %d %% of the %,d free bytes in %s",
                  100 / share,
                  free,
                  file.getParent()));
        }
        out.write(bytes, 0, count);
      }
    }
  }

  private static final class NoRoomException extends IOException {
    private static final long serialVersionUID = 1L;

    NoRoomException(String message) {
      super(message);
    }
  }
}
