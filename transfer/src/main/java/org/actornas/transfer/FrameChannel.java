package org.actornas.transfer;

import java.io.Closeable;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Sends and receives frames on a connection. Not thread-safe, except for {@link #close}.
 *
 * <pre>
 * frame := head array*
 * head  := kind:int8 request:int64 fieldBytes:int32 arrays:int32
 *          length:int32[arrays] fields:int8[fieldBytes] crc:int32
 * array := value:float32[length] crc:int32
 * </pre>
 *
 * Floats are little-endian. All other numbers are big-endian. Each {@code crc} is the CRC32C of the
 * preceding bytes of its head or array. A head has at most {@value #MAX_HEAD} bytes.
 */
final class FrameChannel implements Closeable {
  /** The most bytes that are moved at once. A peer has a time limit for each such piece. */
  static final int PIECE_BYTES = 1 << 20;

  /** Enough for 200,000 blocks whose names have 255 bytes. */
  private static final int MAX_HEAD = 64 << 20;

  private static final int PREFIX = Byte.BYTES + Long.BYTES + 2 * Integer.BYTES;

  /** Arrays are copied through the buffer in pieces of at most this many floats. */
  private static final int PIECE = PIECE_BYTES / Float.BYTES;

  /** The longest array that every JVM allows. */
  private static final int MAX_LENGTH = Integer.MAX_VALUE - 8;

  private final Connection connection;
  private final ByteBuffer buffer;
  private final FloatBuffer floats;
  private final CRC32C crc = new CRC32C();

  FrameChannel(Connection connection) {
    this.connection = connection;
    this.buffer = connection.newBuffer(PIECE_BYTES + Integer.BYTES);
    this.floats = buffer.duplicate().order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer();
  }

  void send(Frame frame) throws IOException {
    sendHead(frame.head());
    for (float[] array : frame.arrays()) {
      sendArray(array);
    }
  }

  private void sendHead(Frame.Head head) throws IOException {
    long bytes = headBytes(head.fields().length, head.lengths().length);
    if (bytes > MAX_HEAD) {
      throw new ProtocolException("a message has too many blocks: " + head.lengths().length);
    }
    ByteBuffer whole = ByteBuffer.allocate((int) bytes);
    whole.put(head.kind()).putLong(head.request());
    whole.putInt(head.fields().length).putInt(head.lengths().length);
    for (int length : head.lengths()) {
      whole.putInt(length);
    }
    whole.put(head.fields());
    crc.reset();
    crc.update(whole.flip());
    whole.limit((int) bytes).putInt((int) crc.getValue());
    for (int sent = 0; sent < bytes; sent += PIECE_BYTES) {
      connection.write(whole.slice(sent, Math.min(PIECE_BYTES, (int) bytes - sent)));
    }
  }

  private static long headBytes(int fieldBytes, int arrays) {
    return PREFIX + (long) Integer.BYTES * arrays + fieldBytes + Integer.BYTES;
  }

  private void sendArray(float[] array) throws IOException {
    crc.reset();
    int sent = 0;
    do {
      int count = Math.min(PIECE, array.length - sent);
      floats.clear().put(array, sent, count);
      sent += count;
      crc.update(buffer.clear().limit(count * Float.BYTES));
      if (sent == array.length) {
        buffer.limit(buffer.limit() + Integer.BYTES).putInt((int) crc.getValue());
      }
      connection.write(buffer.flip());
    } while (sent < array.length);
  }

  /**
   * Waits for the next frame and reads its head. The caller must then call {@link #receiveArrays}
   * or {@link #skipArrays}.
   *
   * @return empty if the peer has closed the connection
   * @throws ProtocolException if the bytes are damaged or are not a frame
   */
  Optional<Frame.Head> receiveHead() throws IOException {
    if (!connection.awaitMessage(buffer.clear().limit(PREFIX))) {
      return Optional.empty();
    }
    connection.read(buffer);
    buffer.flip();
    byte kind = buffer.get();
    long request = buffer.getLong();
    int fieldBytes = buffer.getInt();
    int arrays = buffer.getInt();
    if (fieldBytes < 0 || arrays < 0 || headBytes(fieldBytes, arrays) > MAX_HEAD) {
      throw new ProtocolException(
          "a message with %d bytes of fields and %d arrays".formatted(fieldBytes, arrays));
    }
    ByteBuffer whole = completeHead((int) headBytes(fieldBytes, arrays));
    crc.reset();
    crc.update(whole.flip().limit(whole.limit() - Integer.BYTES));
    requireCrc(whole.limit(whole.limit() + Integer.BYTES).getInt());

    whole.position(PREFIX);
    int[] lengths = new int[arrays];
    for (int i = 0; i < arrays; i++) {
      lengths[i] = whole.getInt();
      if (lengths[i] < 0 || lengths[i] > MAX_LENGTH) {
        throw new ProtocolException("an array of " + lengths[i] + " floats");
      }
    }
    byte[] fields = new byte[fieldBytes];
    whole.get(fields);
    return Optional.of(new Frame.Head(kind, request, fields, lengths));
  }

  /**
   * Reads the rest of the head whose prefix is in the buffer. Memory grows only as bytes arrive,
   * because the length may be damaged.
   */
  private ByteBuffer completeHead(int bytes) throws IOException {
    ByteBuffer whole = ByteBuffer.allocate(Math.min(bytes, PIECE_BYTES)).put(buffer.flip());
    while (whole.position() < bytes) {
      if (whole.position() == whole.capacity()) {
        whole = ByteBuffer.allocate(Math.min(bytes, 2 * whole.capacity())).put(whole.flip());
      }
      connection.read(whole.limit(Math.min(whole.capacity(), whole.position() + PIECE_BYTES)));
    }
    return whole;
  }

  /**
   * Reads the arrays of a frame. The caller must make sure that there is enough memory for them.
   */
  Frame receiveArrays(Frame.Head head) throws IOException {
    List<float[]> arrays = new ArrayList<>(head.lengths().length);
    for (int length : head.lengths()) {
      arrays.add(receiveArray(length));
    }
    return new Frame(head, arrays);
  }

  private float[] receiveArray(int length) throws IOException {
    float[] array = new float[length];
    crc.reset();
    int received = 0;
    do {
      int count = Math.min(PIECE, length - received);
      boolean last = received + count == length;
      int bytes = count * Float.BYTES;
      connection.read(buffer.clear().limit(last ? bytes + Integer.BYTES : bytes));
      crc.update(buffer.flip().limit(bytes));
      floats.clear().get(array, received, count);
      received += count;
      if (last) {
        requireCrc(buffer.limit(bytes + Integer.BYTES).getInt());
      }
    } while (received < length);
    return array;
  }

  /** Reads and drops the arrays of a frame that exceeds the memory limit. */
  void skipArrays(Frame.Head head) throws IOException {
    long left = head.arrayBytes() + (long) Integer.BYTES * head.lengths().length;
    while (left > 0) {
      int bytes = (int) Math.min(left, buffer.capacity());
      connection.read(buffer.clear().limit(bytes));
      left -= bytes;
    }
  }

  private void requireCrc(int received) throws ProtocolException {
    if (received != (int) crc.getValue()) {
      throw new ProtocolException("a message was damaged on its way: its CRC32C is wrong");
    }
  }

  /** Closes the connection. Any thread may do so. */
  @Override
  public void close() {
    connection.close();
  }
}
