package org.actornas.recurrent.form;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.protocol.architecture.InvalidArchitectureException;

/**
 * The parts of a language model around its cell. As text they follow the cell, as in {@code 0 0 1 +
 * gate + copying 1600}.
 *
 * @param lstm whether an LSTM takes the place of the cell
 * @param gate whether the input gates the previous state
 * @param window the number of last tokens from which the model can copy; 0 for no copying
 */
public record Parts(boolean lstm, boolean gate, int window) {
  public static final int SHORTEST_WINDOW = 32;

  /** An exported model compares each token with its whole window, which takes time. */
  public static final int LONGEST_WINDOW = 25_600;

  public static final Parts NONE = new Parts(false, false, 0);

  /** The parts that shared weights have. */
  public static final Parts ALL = new Parts(true, true, LONGEST_WINDOW);

  static final String LSTM = "lstm";
  static final String GATE = "gate";
  static final String COPYING = "copying";

  private static final Pattern WINDOW = Pattern.compile(COPYING + "[\\s=]*(\\d{1,9})");

  /**
   * Checks the window.
   *
   * @throws InvalidArchitectureException if it is too short or too long
   */
  public Parts {
    if (window != 0 && (window < SHORTEST_WINDOW || window > LONGEST_WINDOW)) {
      throw new InvalidArchitectureException(
          "the window of copying is %d: expected %d to %d tokens"
              .formatted(window, SHORTEST_WINDOW, LONGEST_WINDOW));
    }
  }

  public boolean copies() {
    return window > 0;
  }

  public Parts withLstm() {
    return new Parts(true, gate, window);
  }

  /**
   * Adds the part that a text names, such as {@code copying 400}.
   *
   * @throws InvalidArchitectureException if there is no such part, or it is named twice
   */
  Parts plus(String text) {
    String name = text.strip().toLowerCase(Locale.ROOT);
    Matcher copying = WINDOW.matcher(name);
    if (copying.matches() && !copies()) {
      return new Parts(lstm, gate, Integer.parseInt(copying.group(1)));
    } else if (name.equals(GATE) && !gate) {
      return new Parts(lstm, true, window);
    }
    throw new InvalidArchitectureException(
        "the part '%s' is unknown or repeated: expected 'gate' and a window such as 'copying 1600', each at most once"
            .formatted(text.strip()));
  }

  /** The text that follows the cell; empty without parts. */
  String suffix() {
    return (gate ? " + " + GATE : "") + (copies() ? " + " + COPYING + " " + window : "");
  }
}
