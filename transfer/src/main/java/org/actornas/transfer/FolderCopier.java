package org.actornas.transfer;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.protocol.weights.WeightsAddress;

/**
 * Copies folders between this node and the leader's node. Each call opens a connection of its own
 * and blocks until the copy is complete.
 */
public final class FolderCopier implements FolderShelf {
  private final TransferSettings settings;
  private final String node;

  /** Empty between two leaders. */
  private Optional<WeightsAddress> leader;

  /**
   * @param leader the address of the {@link WeightsServer}
   * @param node the name of this node
   */
  public FolderCopier(WeightsAddress leader, TransferSettings settings, String node) {
    this.leader = Optional.of(leader);
    this.settings = settings;
    this.node = node;
  }

  public String node() {
    return node;
  }

  /** Returns a copier to the same leader, which changes its leader independently of this one. */
  public synchronized FolderCopier copy() {
    return new FolderCopier(leader.orElseThrow(), settings, node);
  }

  /** Lets all copies fail until this copier {@linkplain #follow follows} another one. */
  public synchronized void loseLeader() {
    leader = Optional.empty();
  }

  /** Copies to the leader of another copier from now on. */
  public synchronized void follow(FolderCopier other) {
    leader = other.leader;
    notifyAll();
  }

  public synchronized boolean hasLeader() {
    return leader.isPresent();
  }

  public synchronized void awaitLeader() throws InterruptedException {
    while (leader.isEmpty()) {
      wait();
    }
  }

  private synchronized WeightsAddress leader() throws ConnectException {
    return leader.orElseThrow(() -> new ConnectException("the search has no leader"));
  }

  @Override
  public void save(String name, Path folder, Map<String, Content> more, Runnable sent)
      throws IOException {
    try (FrameChannel frames = request(FolderCopies.SAVE, name)) {
      requireEnd(PieceStream.from(frames, () -> {}));
      FolderArchive.write(folder, FolderArchive.files(folder), more, PieceStream.to(frames), sent);
      requireEnd(PieceStream.from(frames, () -> {}));
    }
  }

  private static void requireEnd(InputStream answer) throws IOException {
    String failure = new String(answer.readAllBytes(), StandardCharsets.UTF_8);
    if (!failure.isEmpty()) {
      throw new IOException(failure);
    }
  }

  @Override
  public void load(String name, Path folder, Map<String, Reader> readers, Runnable received)
      throws IOException {
    try (FrameChannel frames = request(FolderCopies.LOAD, name)) {
      FolderArchive.read(PieceStream.from(frames, received), folder, readers);
    }
  }

  @Override
  public long find(String training, long minibatches) throws IOException {
    ByteArrayOutputStream fields = new ByteArrayOutputStream();
    new DataOutputStream(fields).writeUTF(training);
    new DataOutputStream(fields).writeLong(minibatches);
    try (FrameChannel frames = request(FolderCopies.FIND, fields.toByteArray())) {
      return ByteBuffer.wrap(PieceStream.from(frames, () -> {}).readAllBytes()).getLong();
    }
  }

  /** Reads a snapshot that is on its way. */
  public interface SnapshotReader<T> {
    T read(long bytes, InputStream content) throws IOException;
  }

  /**
   * Downloads one of the search's snapshots, and returns the reader's result.
   *
   * @param kind the name of the run's folder that has it
   */
  public <T> T download(String kind, SnapshotReader<T> reader) throws IOException {
    try (FrameChannel frames = request(LeaderRequests.SNAPSHOT, kind, node)) {
      InputStream content = PieceStream.from(frames, () -> {});
      return reader.read(new DataInputStream(content).readLong(), content);
    }
  }

  /**
   * Makes some files of a folder the leader's folder of an evaluation.
   *
   * @param sent a callback that runs whenever some bytes have been written
   */
  public LeaderFolder.Receipt deliver(
      LeaderFolder.Delivery delivery, Path folder, List<Path> files, Runnable sent)
      throws IOException {
    try (FrameChannel frames = request(LeaderRequests.DELIVER, LeaderRequests.fields(delivery))) {
      byte[] receipt = PieceStream.from(frames, sent).readAllBytes();
      if (receipt.length == 0) {
        FolderArchive.write(folder, files, Map.of(), PieceStream.to(frames), sent);
        receipt = PieceStream.from(frames, sent).readAllBytes();
      }
      return LeaderFolder.Receipt.valueOf(new String(receipt, StandardCharsets.UTF_8));
    }
  }

  /** Opens a connection and sends a request on it. */
  FrameChannel request(byte kind, String... names) throws IOException {
    ByteArrayOutputStream fields = new ByteArrayOutputStream();
    for (String name : names) {
      new DataOutputStream(fields).writeUTF(name);
    }
    return request(kind, fields.toByteArray());
  }

  private FrameChannel request(byte kind, byte[] fields) throws IOException {
    FrameChannel frames =
        new FrameChannel(Connection.open(leader(), settings.pieceTimeout(), settings.tls()));
    try {
      frames.send(Frame.of(kind, 0, fields, List.of()));
      return frames;
    } catch (IOException | RuntimeException e) {
      frames.close();
      throw e;
    }
  }
}
