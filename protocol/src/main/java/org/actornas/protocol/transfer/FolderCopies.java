package org.actornas.protocol.transfer;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Pattern;

/**
 * Stores a backup copy of each evaluation program's working folder. Workers on other nodes send the
 * copies to this node with a {@link FolderCopier}. If a worker's node is lost, the next worker gets
 * the copy, so that the program can continue.
 *
 * <p>Each copy is a ZIP file. It is transferred in {@linkplain PieceStream pieces}:
 *
 * <pre>
 * kind      fields       followed by               answer
 * 6 Save    name:UTF     the pieces of the copy    an empty piece
 * 7 Load    name:UTF                               the pieces of the copy; none if there is no copy
 * </pre>
 */
final class FolderCopies {
  static final byte SAVE = 6;
  static final byte LOAD = 7;

  /**
   * Matches the name of an evaluation. The name is the controller step number, followed by an index
   * if the step has several architectures.
   */
  private static final Pattern NAME = Pattern.compile("(\\d{1,18})(/\\d{1,9})?");

  private final Path folder;

  /**
   * @param folder the folder for the copies, which is created on demand
   */
  FolderCopies(Path folder) {
    this.folder = folder;
  }

  /** Whether a message is a Save or Load request. */
  static boolean isRequest(Frame.Head message) {
    return message.kind() == SAVE || message.kind() == LOAD;
  }

  void answer(Frame.Head request, FrameChannel frames) throws IOException {
    String name = new DataInputStream(new ByteArrayInputStream(request.fields())).readUTF();
    if (!NAME.matcher(name).matches()) {
      throw new ProtocolException("no evaluation is called " + name);
    }
    Path copy = folder.resolve(name.replace('/', '-') + ".zip");
    if (request.kind() == SAVE) {
      save(copy, frames);
      PieceStream.end(frames);
    } else {
      OutputStream pieces = PieceStream.to(frames);
      if (Files.exists(copy)) {
        Files.copy(copy, pieces);
      }
      // no try-with-resources, because closing marks the copy as complete even after a failure
      pieces.close();
    }
  }

  /** Receives a copy. The previous copy is replaced only after the new one is complete. */
  private void save(Path copy, FrameChannel frames) throws IOException {
    Files.createDirectories(folder);
    String name = copy.getFileName().toString();
    Path incomplete = Files.createTempFile(folder, name, "");
    try {
      write(
          PieceStream.from(frames, () -> {}),
          incomplete,
          Files.getFileStore(folder).getUsableSpace());
      Files.move(incomplete, copy, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(incomplete);
    }
  }

  /**
   * Writes a copy. The copy may use at most a tenth of the free space, so that the disk has room
   * for checkpoints.
   *
   * @param free the free space of the disk, in bytes
   */
  static void write(InputStream copy, Path file, long free) throws IOException {
    long room = free / 10;
    try (OutputStream out = Files.newOutputStream(file)) {
      byte[] bytes = new byte[1 << 16];
      for (int count = copy.read(bytes); count >= 0; count = copy.read(bytes)) {
        room -= count;
        if (room < 0) {
          throw new ProtocolException(
              "the copy of a program's folder needs more than a tenth of the %,d free bytes in %s"
                  .formatted(free, file.getParent()));
        }
        out.write(bytes, 0, count);
      }
    }
  }
}
