package org.actornas.deploy.fuzz;

import java.util.List;
import java.util.Set;

/**
 * A part of the product that reads bytes from a socket or a disk.
 *
 * @param name the name used in reports
 * @param samples valid inputs
 * @param rejections the reader's documented exceptions
 */
record Target(
    String name, List<Sample> samples, Set<Class<? extends Exception>> rejections, Reader reader) {

  /**
   * A valid input.
   *
   * @param kind the type of the input, for readers that need it
   */
  @SuppressWarnings("ArrayRecordComponent") // the array is never modified
  record Sample(String kind, byte[] bytes) {}

  /** Reads bytes as the product does. */
  interface Reader {
    void read(String kind, byte[] bytes) throws Exception;
  }

  @Override
  public String toString() {
    return name;
  }
}
