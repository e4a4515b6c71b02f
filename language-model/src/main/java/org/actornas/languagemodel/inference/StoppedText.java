package org.actornas.languagemodel.inference;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * A growing text that ends before the first of some stop texts. It holds back what may be the
 * beginning of one.
 */
final class StoppedText {
  private final List<String> stops;
  private final StringBuilder text = new StringBuilder();
  private final boolean stripsEnd;
  private final Deque<ScoredToken> held = new ArrayDeque<>();

  // places in the text:
  private int taken;
  private int certain;

  private boolean hasEnded;

  /**
   * @param stripsEnd whether the text loses the white space at its end
   */
  StoppedText(List<String> stops, boolean stripsEnd) {
    this.stops = stops;
    this.stripsEnd = stripsEnd;
  }

  void add(ScoredToken token) {
    held.add(token);
    String open = text.append(token.text()).substring(certain);
    int stop = stops.stream().mapToInt(open::indexOf).filter(at -> at >= 0).min().orElse(-1);
    if (stop >= 0) {
      text.setLength(certain + stop);
      end();
      return;
    }
    int safe = 0;
    while (safe < open.length() && !beginsStop(open.substring(safe))) {
      safe++;
    }
    certain += kept(open.substring(0, safe));
  }

  private boolean beginsStop(String end) {
    return stops.stream().anyMatch(stop -> stop.startsWith(end));
  }

  private int kept(String end) {
    return (stripsEnd ? end.stripTrailing() : end).length();
  }

  /** Releases the tokens that were held back. */
  void end() {
    hasEnded = true;
    certain += kept(text.substring(certain));
    text.setLength(certain);
  }

  boolean hasEnded() {
    return hasEnded;
  }

  /** Whether a further token is certain to belong to the text. */
  boolean hasCertain() {
    return !held.isEmpty()
        && (taken + held.element().text().length() <= certain || (hasEnded && taken < certain));
  }

  /** Returns the next certain token. The last one may lack its end. */
  ScoredToken take() {
    ScoredToken token = held.remove();
    int from = taken;
    taken = Math.min(certain, from + token.text().length());
    return new ScoredToken(
        text.substring(from, taken), token.logProbability(), token.alternatives());
  }

  /** The tokens that have not been taken. */
  Stream<ScoredToken> held() {
    return held.stream();
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
