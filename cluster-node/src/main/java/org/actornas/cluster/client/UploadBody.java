package org.actornas.cluster.client;

import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.runs.snapshots.SnapshotArchive;
import org.actornas.transfer.DaemonThreads;

/** Writes an archive while the HTTP client reads it, so that it needs neither heap nor disk. */
final class UploadBody implements Closeable {
  private final Pipe pipe = Pipe.open();
  private final AtomicLong sent = new AtomicLong();
  private final CompletableFuture<String> hash = new CompletableFuture<>();

  UploadBody(SnapshotArchive archive) throws IOException {
    DaemonThreads.named("upload").newThread(() -> write(archive)).start();
  }

  /** A failure leaves the pipe open, because its end would tell the node that all has arrived. */
  private void write(SnapshotArchive archive) {
    try {
      String written = archive.write(Channels.newOutputStream(pipe.sink()));
      pipe.sink().close();
      hash.complete(written);
    } catch (IOException | RuntimeException e) {
      hash.completeExceptionally(e);
    }
  }

  InputStream content() {
    return new FilterInputStream(Channels.newInputStream(pipe.source())) {
      @Override
      public int read(byte[] bytes, int from, int most) throws IOException {
        int count = in.read(bytes, from, most);
        sent.addAndGet(Math.max(0, count));
        return count;
      }

      @Override
      public void close() {} // the writer must not mistake a broken connection for a broken file
    };
  }

  /** The number of bytes that the client has read. */
  long sent() {
    return sent.get();
  }

  /** The hash of the whole archive, or the reason why its files cannot be read. */
  CompletableFuture<String> hash() {
    return hash;
  }

  @Override
  public void close() throws IOException {
    pipe.source().close();
    pipe.sink().close();
  }
}
