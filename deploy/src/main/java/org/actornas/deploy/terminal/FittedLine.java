package org.actornas.deploy.terminal;

import java.util.function.UnaryOperator;
import org.actornas.search.text.Style;

/**
 * A line that is never wider than the terminal. The line is cut before the first string that does
 * not fit.
 */
final class FittedLine {
  private final StringBuilder text = new StringBuilder();
  private final Style style;
  private int room;

  FittedLine(Style style) {
    this.style = style;
    this.room = style.width();
  }

  /** Appends a string if all of it fits. Otherwise ignores this string and all later ones. */
  FittedLine add(String plain, UnaryOperator<String> colour) {
    if (plain.length() > room) {
      room = 0;
      return this;
    }
    room -= plain.length();
    text.append(colour.apply(plain));
    return this;
  }

  /**
   * Appends a name in a dimmed colour, followed by its value.
   *
   * @param width the fixed width of name and value together, so that the next field does not move
   *     when the value gets longer
   */
  FittedLine field(String name, String value, int width, UnaryOperator<String> colour) {
    int length = name.length() + 1 + value.length();
    if (length > room) {
      room = 0;
      return this;
    }
    int padding = Math.min(Math.max(length + 1, width), room) - length;
    return add(name, style::dim)
        .add(" ", UnaryOperator.identity())
        .add(value, colour)
        .add(" ".repeat(padding), UnaryOperator.identity());
  }

  int room() {
    return room;
  }

  @Override
  public String toString() {
    return text.toString().stripTrailing();
  }
}
