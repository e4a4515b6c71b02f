package org.actornas.checkpoint;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * An append-only file. It buffers written bytes in memory until {@link #flush}. If a {@link #flush}
 * or {@link #force} fails, for example because the disk is full, no bytes are lost and the caller
 * can retry.
 */
public final class GrowingFile extends OutputStream {
  private final Disk.OpenFile file;
  private final ByteArrayOutputStream pending = new ByteArrayOutputStream();

  /**
   * The bytes flushed since the last successful call to {@link #force}; empty before the first
   * call. If a call fails, the operating system may drop these bytes. They must be rewritten before
   * a retry, or the retry could succeed without persisting them.
   */
  private final ByteArrayOutputStream unforced = new ByteArrayOutputStream();

  private final CRC32C checksum = new CRC32C();
  private long length;
  private boolean hasBeginning;
  private boolean mayLackBytes;

  /**
   * @param file an empty file. It is closed with this stream
   */
  GrowingFile(Disk.OpenFile file) {
    this.file = file;
  }

  @Override
  public void write(int value) {
    pending.write(value);
  }

  @Override
  public void write(byte[] bytes, int offset, int count) {
    pending.write(bytes, offset, count);
  }

  /** Passes the buffered bytes to the operating system. */
  @Override
  public void flush() throws IOException {
    if (pending.size() > 0) {
      byte[] bytes = pending.toByteArray();
      file.write(ByteBuffer.wrap(bytes), length);
      length += bytes.length;
      checksum.update(bytes);
      pending.reset();
      if (hasBeginning) {
        unforced.writeBytes(bytes);
      }
    }
  }

  /** Waits until all written bytes are on the disk. */
  public void force() throws IOException {
    flush();
    if (mayLackBytes) {
      file.write(ByteBuffer.wrap(unforced.toByteArray()), length - unforced.size());
    }
    mayLackBytes = true;
    file.force();
    mayLackBytes = false;
    unforced.reset();
    hasBeginning = true;
  }

  /** The length and checksum of the file after the last flush. */
  public Extent extent() {
    return new Extent(length, checksum.getValue());
  }

  /** Flushes the file and closes it. It is closed even if the flush fails. */
  @Override
  public void close() throws IOException {
    try (Disk.OpenFile closing = file) {
      flush();
    }
  }
}
