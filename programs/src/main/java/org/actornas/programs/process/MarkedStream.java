package org.actornas.programs.process;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * A stream of a kept process. It seems to end at each mark, and then has the next trial's output.
 */
public final class MarkedStream extends InputStream {
  public static final String MARK = "\u001Enas: end of trial\n";

  private final InputStream stream;

  public MarkedStream(InputStream stream) {
    this.stream = new BufferedInputStream(stream);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (length > 0 && skipsMark()) {
      return -1;
    }
    stream.mark(length);
    int count = stream.read(bytes, offset, length);
    for (int i = 1; i < count; i++) {
      if (bytes[offset + i] == MARK.charAt(0)) {
        stream.reset();
        stream.skipNBytes(i);
        return i;
      }
    }
    return count;
  }

  private boolean skipsMark() throws IOException {
    stream.mark(MARK.length());
    for (int i = 0; i < MARK.length(); i++) {
      if (stream.read() != MARK.charAt(i)) {
        stream.reset();
        return false;
      }
    }
    return true;
  }
}
