package org.actornas.recurrent.inference;

import java.util.List;

/**
 * A growing text that ends before the first of some stop texts. It holds back what may be the
 * beginning of one.
 */
final class StoppedText {
  private final List<String> stops;
  private final StringBuilder text = new StringBuilder();
  private int released;
  private boolean isStopped;

  StoppedText(List<String> stops) {
    this.stops = stops;
  }

  /** Appends a piece. Returns the further text that is certain now. */
  String add(String piece) {
    text.append(piece);
    String held = text.substring(released);
    int end = stops.stream().mapToInt(held::indexOf).filter(at -> at >= 0).min().orElse(-1);
    isStopped = end >= 0;
    if (isStopped) {
      text.setLength(released + end);
      return rest();
    }
    int certain = 0;
    while (certain < held.length() && !beginsStop(held.substring(certain))) {
      certain++;
    }
    released += certain;
    return held.substring(0, certain);
  }

  private boolean beginsStop(String end) {
    return stops.stream().anyMatch(stop -> stop.startsWith(end));
  }

  /** Returns the text that was held back. */
  String rest() {
    String rest = text.substring(released);
    released = text.length();
    return rest;
  }

  boolean isStopped() {
    return isStopped;
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
