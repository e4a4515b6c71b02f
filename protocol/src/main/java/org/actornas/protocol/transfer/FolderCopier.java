package org.actornas.protocol.transfer;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ProtocolException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.actornas.protocol.weights.WeightsAddress;

/**
 * Copies folders between this node and the leader's node. Each call opens a connection of its own
 * and blocks until the copy is complete.
 */
public final class FolderCopier {
  private final WeightsAddress leader;
  private final TransferSettings settings;

  /**
   * @param leader the address of the {@link WeightsServer}
   */
  public FolderCopier(WeightsAddress leader, TransferSettings settings) {
    this.leader = leader;
    this.settings = settings;
  }

  /**
   * Sends a folder to the leader. The new copy replaces the previous one. Links and special files
   * are left out. Other processes may write to the folder at the same time.
   *
   * @param name the name of the evaluation
   * @throws IOException if the transfer fails or a file is deleted during it. The leader then keeps
   *     the previous copy
   */
  public void save(String name, Path folder) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(folder)) {
      files = all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)).toList();
    } catch (UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    }
    try (FrameChannel frames = request(FolderCopies.SAVE, name)) {
      OutputStream pieces = PieceStream.to(frames);
      ZipOutputStream zip = new ZipOutputStream(pieces);
      zip.setLevel(Deflater.NO_COMPRESSION); // weights cannot be compressed much
      for (Path file : files) {
        zip.putNextEntry(new ZipEntry(folder.relativize(file).toString()));
        Files.copy(file, zip);
      }
      // no try-with-resources, because closing marks the copy as complete even after a failure
      zip.close();
      requireEnd(PieceStream.from(frames, () -> {}));
    }
  }

  private static void requireEnd(InputStream answer) throws IOException {
    if (answer.read() >= 0) {
      throw new ProtocolException("the leader has not confirmed the copy");
    }
  }

  /**
   * Downloads the leader's copy into a folder, which should not exist yet. If the leader has no
   * copy, the folder is not created.
   *
   * @param name the name of the evaluation
   * @param received a callback that runs whenever some bytes have arrived
   */
  public void load(String name, Path folder, Runnable received) throws IOException {
    try (FrameChannel frames = request(FolderCopies.LOAD, name);
        ZipInputStream zip = new ZipInputStream(PieceStream.from(frames, received))) {
      for (ZipEntry file = zip.getNextEntry(); file != null; file = zip.getNextEntry()) {
        Path target = folder.resolve(file.getName()).normalize();
        if (!target.startsWith(folder)) {
          throw new ProtocolException("a copied file is outside its folder: " + file.getName());
        }
        Files.createDirectories(target.resolveSibling(""));
        Files.copy(zip, target);
      }
    }
  }

  /** Opens a connection and sends a request on it. */
  FrameChannel request(byte kind, String name) throws IOException {
    FrameChannel frames =
        new FrameChannel(Connection.open(leader, settings.pieceTimeout(), settings.tls()));
    try {
      ByteArrayOutputStream fields = new ByteArrayOutputStream();
      new DataOutputStream(fields).writeUTF(name);
      frames.send(Frame.of(kind, 0, fields.toByteArray(), List.of()));
      return frames;
    } catch (IOException | RuntimeException e) {
      frames.close();
      throw e;
    }
  }
}
