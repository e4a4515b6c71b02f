package org.actornas.programs.supernet;

/** The function of the Python package that has started the search of a supernet. */
public enum Caller {
  NONE("none"),
  SEARCH_MODEL("actornas.search_model"),
  SHRINK("actornas.shrink");

  private final String function;

  Caller(String function) {
    this.function = function;
  }

  /** The value of {@code facts.caller}. */
  public String function() {
    return function;
  }
}
