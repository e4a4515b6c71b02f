package org.actornas.strategies.predictor;

import java.util.List;
import java.util.random.RandomGenerator;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.Levels;
import org.actornas.protocol.architecture.SearchSpace;

/** Spreads the first architectures of a search over each decision, as a Latin hypercube does. */
public final class FirstDesign {

  private static final int ATTEMPTS = 8;

  private FirstDesign() {}

  /** For each decision, takes the least crowded of a few random levels. */
  public static Architecture next(
      SearchSpace space, List<Architecture> taken, RandomGenerator random) {
    List<boolean[]> active = taken.stream().map(one -> space.active(one.decisions())).toList();
    int[] values = new int[space.size()];
    for (int step = 0; step < values.length; step++) {
      Levels levels = space.levels(step);
      double least = Double.POSITIVE_INFINITY;
      for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        int level = levels.draw(random);
        double crowd = 0;
        for (int i = 0; i < taken.size(); i++) {
          double distance = levels.distance(level, taken.get(i).decision(step));
          crowd += active.get(i)[step] ? Math.max(0, 1 - (taken.size() + 1) * distance) : 0;
        }
        if (crowd < least) {
          least = crowd;
          values[step] = level;
        }
      }
      if (taken.isEmpty() && levels.isOrdered()) { // people put their best guess in the middle
        values[step] = levels.level(0.4 + 0.2 * random.nextFloat());
      }
    }
    return space.architecture(values);
  }
}
