package org.actornas.text.file;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;

/**
 * Decodes bytes as they arrive, and drops byte order marks. An invalid sequence, or a run of NULs,
 * is a fault and becomes U+FFFD. Unlike Java's reader, this one can name the line of a fault.
 */
final class RepairingReader extends Reader {
  private static final char REPLACEMENT = '\uFFFD';

  /** A text in another encoding has more faults than one in this many characters. */
  private static final int CHARACTERS_PER_FAULT = 10_000;

  /** Receives the first fault, and may reject the input. */
  interface FirstFault {
    void accept(long line, byte value) throws IOException;
  }

  private final InputStream source;
  private final CharsetDecoder decoder;
  private final boolean keepsMarks;
  private final FirstFault firstFault;
  private final ByteBuffer bytes = ByteBuffer.allocate(TextFile.BUFFER).flip();
  private final CharBuffer decoded = CharBuffer.allocate(TextFile.BUFFER).flip();
  private boolean hasEnded;
  private char previous = ' ';
  private long line = 1;
  private long characters;
  private long beyondAscii;
  private long faults;

  RepairingReader(InputStream source, Charset charset, boolean keepsMarks, FirstFault firstFault) {
    this.source = source;
    this.decoder = charset.newDecoder();
    this.keepsMarks = keepsMarks;
    this.firstFault = firstFault;
  }

  /** Whether the faults so far are damage to a text in this encoding, and no sign of another. */
  boolean hasFewFaults() {
    return faults < beyondAscii || faults <= characters / CHARACTERS_PER_FAULT;
  }

  @Override
  public int read(char[] buffer, int offset, int length) throws IOException {
    while (length > 0 && !decoded.hasRemaining()) {
      if (hasEnded) {
        return -1;
      }
      fill();
    }
    int count = Math.min(length, decoded.remaining());
    decoded.get(buffer, offset, count);
    return count;
  }

  /** Reads the source once. No byte gives more than one character, so all of them fit. */
  private void fill() throws IOException {
    bytes.compact();
    int count = source.read(bytes.array(), bytes.position(), bytes.remaining());
    hasEnded = count < 0;
    bytes.position(bytes.position() + Math.max(0, count)).flip();
    decoded.clear();
    for (CoderResult result = decode(); result.isError(); result = decode()) {
      replace(bytes.get(bytes.position()));
      bytes.position(bytes.position() + result.length());
      previous = REPLACEMENT;
    }
    decoded.flip();
  }

  private CoderResult decode() throws IOException {
    int from = decoded.position();
    CoderResult result = decoder.decode(bytes, decoded, hasEnded);
    int to = decoded.position();
    decoded.position(from);
    for (int at = from; at < to; at++) {
      char c = decoded.get(at);
      if (c == 0 && previous != 0) {
        replace((byte) 0);
      } else if (c != 0 && (c != TextFile.BYTE_ORDER_MARK || (keepsMarks && characters > 0))) {
        decoded.put(c);
      }
      line += c == '\n' ? 1 : 0;
      beyondAscii += c > 0x7F ? 1 : 0;
      characters++;
      previous = c;
    }
    return result;
  }

  private void replace(byte value) throws IOException {
    if (faults++ == 0) {
      firstFault.accept(line, value);
    }
    decoded.put(REPLACEMENT);
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
