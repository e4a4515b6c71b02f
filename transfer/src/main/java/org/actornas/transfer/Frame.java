package org.actornas.transfer;

import java.util.List;

/**
 * A message on a connection.
 *
 * @param head everything except the values of the arrays
 * @param arrays the arrays of the message. The head contains their lengths in the same order
 */
record Frame(Head head, List<float[]> arrays) {

  /**
   * The first part of a frame. A receiver reads it before it allocates memory for the arrays.
   *
   * @param kind the kind of the message, see {@link MessageFormat}
   * @param request the number of the request
   * @param fields the fields of the message, as bytes
   * @param lengths the number of floats in each array
   */
  @SuppressWarnings("ArrayRecordComponent") // the arrays are never changed or compared
  record Head(byte kind, long request, byte[] fields, int[] lengths) {
    /** The size of all arrays in bytes. */
    long arrayBytes() {
      long floats = 0;
      for (int length : lengths) {
        floats += length;
      }
      return floats * Float.BYTES;
    }
  }

  static Frame of(byte kind, long request, byte[] fields, List<float[]> arrays) {
    int[] lengths = arrays.stream().mapToInt(array -> array.length).toArray();
    return new Frame(new Head(kind, request, fields, lengths), arrays);
  }
}
