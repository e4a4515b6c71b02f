package org.actornas.deploy.command;

import com.fasterxml.jackson.annotation.JsonValue;

/**
 * One finding of {@code nas doctor}.
 *
 * @param state the severity
 * @param name what was checked
 * @param detail what was found, and what was expected
 */
record Check(State state, String name, String detail) {
  enum State {
    OK("ok"),
    /** Searches can run, but may perform poorly. */
    WARNING("warn"),
    /** A search cannot run. */
    BAD("bad");

    private final String label;

    State(String label) {
      this.label = label;
    }

    @JsonValue
    String label() {
      return label;
    }
  }

  static Check ok(String name, String detail) {
    return new Check(State.OK, name, detail);
  }

  static Check warning(String name, String detail) {
    return new Check(State.WARNING, name, detail);
  }

  static Check bad(String name, String detail) {
    return new Check(State.BAD, name, detail);
  }

  /** Returns a line such as {@code ok memory 23.4 GiB}. */
  String text() {
    return "%-6s%-15s%s".formatted(state.label(), name, detail);
  }
}
