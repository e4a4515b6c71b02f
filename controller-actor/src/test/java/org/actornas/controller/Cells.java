package org.actornas.controller;

import java.util.List;
import java.util.stream.LongStream;
import org.actornas.protocol.architecture.Architecture;

/** Assigns a number to each of the 128 three-node cells. */
public final class Cells {
  private Cells() {}

  /** Returns a cell. The numbers wrap around after 128. */
  public static Architecture cell(long number) {
    int rest = (int) (number % 128);
    return Architecture.of(rest % 4, 0, rest / 4 % 4, rest / 16 % 2, rest / 32);
  }

  /** Returns consecutive cells. */
  public static List<Architecture> cells(long first, int count) {
    return LongStream.range(first, first + count).mapToObj(Cells::cell).toList();
  }
}
