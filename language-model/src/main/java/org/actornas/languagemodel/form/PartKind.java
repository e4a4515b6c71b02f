package org.actornas.languagemodel.form;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.protocol.log.Labelled;

/**
 * A part of a language model around its cell, as users write it. {@code PartModel} has its
 * equations. A part has a size, which is 1 if it is only on or off, and 0 if a model lacks it.
 */
public enum PartKind {
  /** The input gates the previous state. */
  GATE("with a gated state", Optional.empty()),
  /**
   * The model copies from a window of its last tokens. An exported model compares each token with
   * the whole window, so that has a limit.
   */
  COPYING(
      "that copies from its last %,d tokens",
      Optional.of(new Size("window", "tokens", 32, 25_600, 1600))),

  /** The model copies from its training text, which it therefore contains. */
  LOOKUP(
      "that looks up %,d matches in its training text",
      Optional.of(new Size("size", "matches", 2, 1024, 256))),

  /** A cell follows the LSTM as a residual layer. The size is its number of nodes. */
  LAYER(
      "that has a %d-node cell as a residual layer",
      Optional.of(new Size("depth", "nodes", 1, RecurrentCell.MAX_NODES, 1)));

  /** The size that follows a part's name, as in {@code copying 1600}. */
  record Size(String name, String unit, int least, int most, int example) {}

  private final String phrase;

  @SuppressWarnings("ImmutableEnumChecker") // the record has only numbers and strings
  private final Optional<Size> size;

  PartKind(String phrase, Optional<Size> size) {
    this.phrase = phrase;
    this.size = size;
  }

  /** The name in a model's text, in architecture.json and in a search space. */
  public String label() {
    return Labelled.labelOf(this);
  }

  public int largest() {
    return size.map(Size::most).orElse(1);
  }

  /**
   * Checks a size other than 0.
   *
   * @throws InvalidArchitectureException if it is too small or too large
   */
  void require(int value) {
    Size range = size.orElse(new Size("size", "", 1, 1, 1));
    if (value < range.least() || value > range.most()) {
      throw new InvalidArchitectureException(
          "%s is %d: expected %d to %d %s"
              .formatted(sizeName(), value, range.least(), range.most(), range.unit())
              .strip());
    }
  }

  /** Names the size in a message, as in "the window of copying". */
  String sizeName() {
    return "the %s of %s".formatted(size.map(Size::name).orElse("size"), label());
  }

  /** Returns the size in a text such as {@code copying 400}; empty if that names another part. */
  OptionalInt read(String text) {
    if (size.isEmpty()) {
      return text.equals(label()) ? OptionalInt.of(1) : OptionalInt.empty();
    }
    Matcher named = Pattern.compile(label() + "[\\s=]*(\\d{1,9})").matcher(text);
    return named.matches() ? OptionalInt.of(Integer.parseInt(named.group(1))) : OptionalInt.empty();
  }

  /** Returns the size that a value of architecture.json gives. */
  int read(JsonNode value) {
    return size.isPresent() ? value.asInt() : value.asBoolean() ? 1 : 0;
  }

  String text(int value) {
    return size.isPresent() ? label() + " " + value : label();
  }

  /** Returns a size as a value of JSON. */
  Object json(int value) {
    return size.isPresent() ? (Object) value : (Object) (value > 0);
  }

  /** The key of the size in the HTTP API. */
  String key() {
    return this == COPYING ? "window" : label();
  }

  /** Returns a size as the choice of a decision. */
  String choice(int value) {
    return size.map(of -> value == 0 ? "none" : value + " " + of.unit())
        .orElse(value == 0 ? "no" : "yes");
  }

  /** Shows in a message how the part is written. */
  String example() {
    if (this == LAYER) {
      return "a cell such as 'layer 0 0 1'";
    }
    return size.map(of -> "a %s such as '%s'".formatted(of.name(), text(of.example())))
        .orElse("'" + label() + "'");
  }

  /** Describes the part for people, in words that follow "an LSTM". */
  String phrase(int value) {
    return String.format(Locale.ROOT, phrase, value);
  }
}
