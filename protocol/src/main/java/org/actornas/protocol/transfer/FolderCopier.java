package org.actornas.protocol.transfer;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.file.Path;
import java.util.List;
import org.actornas.protocol.weights.WeightsAddress;

/**
 * Copies folders between this node and the leader's node. Each call opens a connection of its own
 * and blocks until the copy is complete.
 */
public final class FolderCopier implements FolderShelf {
  private final WeightsAddress leader;
  private final TransferSettings settings;

  /**
   * @param leader the address of the {@link WeightsServer}
   */
  public FolderCopier(WeightsAddress leader, TransferSettings settings) {
    this.leader = leader;
    this.settings = settings;
  }

  /** Saves a copy without reporting progress. */
  public void save(String name, Path folder) throws IOException {
    save(name, folder, () -> {});
  }

  @Override
  public void save(String name, Path folder, Runnable sent) throws IOException {
    try (FrameChannel frames = request(FolderCopies.SAVE, name)) {
      FolderArchive.write(folder, PieceStream.to(frames), sent);
      requireEnd(PieceStream.from(frames, () -> {}));
    }
  }

  private static void requireEnd(InputStream answer) throws IOException {
    if (answer.read() >= 0) {
      throw new ProtocolException("the leader has not confirmed the copy");
    }
  }

  @Override
  public void load(String name, Path folder, Runnable received) throws IOException {
    try (FrameChannel frames = request(FolderCopies.LOAD, name)) {
      FolderArchive.read(PieceStream.from(frames, received), folder);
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
