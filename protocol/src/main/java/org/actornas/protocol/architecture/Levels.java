package org.actornas.protocol.architecture;

import java.util.random.RandomGenerator;

/**
 * The values of a decision, numbered from 0. An {@link Architecture} holds one such level for each
 * decision. Each level also has a position from 0 to 1, and random search draws positions
 * uniformly.
 */
public sealed interface Levels permits ListedLevels, NumberRange {

  int count();

  /** Whether levels with close positions are alike. */
  boolean isOrdered();

  double position(int level);

  /** The level at a position, or at the nearer end if it is outside 0 to 1. */
  int level(double position);

  /** The index of the decision's choice that a level belongs to. */
  int choice(int level);

  int draw(RandomGenerator random);

  /** How much two levels differ, from 0 to 1. */
  default double distance(int one, int other) {
    return one == other ? 0 : isOrdered() ? Math.abs(position(one) - position(other)) : 1;
  }

  /** Draws another level, of at least two. If they have an order, near ones are likelier. */
  default int other(int level, RandomGenerator random) {
    for (int attempt = 0; attempt < 20 && isOrdered(); attempt++) {
      double u = 2 * random.nextFloat() - 1;
      int near = level(position(level) + Math.copySign(0.5 / count(), u) + 0.5 * u * u * u);
      if (near != level) {
        return near;
      }
    }
    int any = random.nextInt(count() - 1);
    return any < level ? any : any + 1;
  }
}
