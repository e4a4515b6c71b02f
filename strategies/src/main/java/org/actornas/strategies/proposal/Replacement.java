package org.actornas.strategies.proposal;

/** What a search evaluates if its strategy insists on architectures that it has tried. */
public enum Replacement {
  /** A study turns this into {@link #RANDOM}. Any other search takes a neighbour. */
  AUTO,
  /** This is a local search, which helps any strategy that repeats its best result. */
  NEIGHBOUR,
  RANDOM
}
