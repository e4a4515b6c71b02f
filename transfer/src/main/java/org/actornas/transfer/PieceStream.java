package org.actornas.transfer;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.util.Arrays;
import java.util.List;

/**
 * Carries a stream of unknown length over a connection. Each piece is a frame of kind 8 whose
 * fields hold the data. An empty piece ends the stream.
 */
final class PieceStream {
  private static final byte PIECE = 8;
  private static final int PIECE_BYTES = FrameChannel.PIECE_BYTES / 2;

  private PieceStream() {}

  /** Returns a stream that sends its data in pieces. Closing it sends the end marker. */
  static OutputStream to(FrameChannel frames) {
    OutputStream pieces =
        new OutputStream() {
          @Override
          public void write(int single) throws IOException {
            write(new byte[] {(byte) single}, 0, 1);
          }

          @Override
          public void write(byte[] bytes, int from, int count) throws IOException {
            for (int at = from; at < from + count; at += PIECE_BYTES) {
              int to = Math.min(at + PIECE_BYTES, from + count);
              send(Arrays.copyOfRange(bytes, at, to), frames);
            }
          }

          @Override
          public void close() throws IOException {
            end(frames);
          }
        };
    return new BufferedOutputStream(pieces, PIECE_BYTES);
  }

  /** Sends the end of a stream. */
  static void end(FrameChannel frames) throws IOException {
    send(new byte[0], frames);
  }

  private static void send(byte[] bytes, FrameChannel frames) throws IOException {
    frames.send(Frame.of(PIECE, 0, bytes, List.of()));
  }

  /**
   * Receives a stream. The caller must read it to its end.
   *
   * @param received a callback that runs after each piece
   */
  static InputStream from(FrameChannel frames, Runnable received) {
    return new InputStream() {
      private ByteArrayInputStream piece = new ByteArrayInputStream(new byte[0]);
      private boolean ended;

      @Override
      public int read() throws IOException {
        return awaitBytes() ? piece.read() : -1;
      }

      @Override
      public int read(byte[] bytes, int from, int count) throws IOException {
        return count == 0 ? 0 : awaitBytes() ? piece.read(bytes, from, count) : -1;
      }

      private boolean awaitBytes() throws IOException {
        if (piece.available() == 0 && !ended) {
          Frame.Head next =
              frames
                  .receiveHead()
                  .orElseThrow(() -> new EOFException("the peer closed the connection"));
          if (next.kind() != PIECE) {
            throw new ProtocolException("a message of kind %d in a stream".formatted(next.kind()));
          }
          piece = new ByteArrayInputStream(next.fields());
          ended = next.fields().length == 0;
          received.run();
        }
        return !ended;
      }
    };
  }
}
