package org.actornas.programs.supernet;

import java.util.List;

/** The function of the Python package that has started the search of a supernet. */
public enum Caller {
  NONE("none", ""),
  SEARCH_MODEL("actornas.search_model", "actornas._choices"),
  SHRINK("actornas.shrink", "actornas._shrink.job");

  private final String function;
  private final String module;

  Caller(String function, String module) {
    this.function = function;
    this.module = module;
  }

  /** The value of {@code facts.caller}. */
  public String function() {
    return function;
  }

  /**
   * Returns the caller of a run without {@code facts.caller}. A job for a cluster names its module.
   * Stored runs and older packages have a fixed command in its place.
   */
  public static Caller implied(List<String> command) {

    for (Caller one : List.of(SEARCH_MODEL, SHRINK)) {
      if (command.contains(one.module)
          || command.contains(
              "eval \"${ACTORNAS_RELAY:?only %s can continue this search}\""
                  .formatted(one.function))) {
        return one;
      }
    }
    return NONE;
  }
}
