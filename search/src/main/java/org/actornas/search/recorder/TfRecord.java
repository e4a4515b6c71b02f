package org.actornas.search.recorder;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * Frames bytes as a record of TensorFlow's TFRecord format. A record consists of the length (8
 * bytes), the length's checksum (4 bytes), the data, and the data's checksum (4 bytes). Integers
 * are little-endian. A checksum is a masked CRC32C.
 */
final class TfRecord {
  private static final int MASK_DELTA = 0xA282EAD8;

  private TfRecord() {}

  static byte[] of(byte[] bytes) {
    ByteBuffer record = ByteBuffer.allocate(bytes.length + 16).order(ByteOrder.LITTLE_ENDIAN);
    record.putLong(bytes.length);
    record.putInt(maskedCrc(record.array(), Long.BYTES));
    record.put(bytes);
    return record.putInt(maskedCrc(bytes, bytes.length)).array();
  }

  /**
   * Computes a masked CRC, as the format requires. Without the mask, the CRC of data that end with
   * their own CRC would be a constant.
   */
  private static int maskedCrc(byte[] bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, length);
    return Integer.rotateRight((int) crc.getValue(), 15) + MASK_DELTA;
  }
}
