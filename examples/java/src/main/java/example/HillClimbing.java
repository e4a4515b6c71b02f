package example;

import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import org.actornas.api.Choices;
import org.actornas.api.Strategy;

/**
 * A strategy of your own: it changes one decision of the best recent architecture.
 *
 * <p>Shared weights improve during a search, so an old reward cannot be compared with a new one.
 * That is why only the latest results count. The class has no fields, so a resumed search goes on
 * as if it had never stopped.
 */
public final class HillClimbing implements Strategy {
  private static final int RECENT = 20;
  private static final double RANDOM_SHARE = 0.1;

  @Override
  public Choices propose(List<Result> results, Space space, RandomGenerator random) {
    if (results.size() < RECENT || random.nextDouble() < RANDOM_SHARE) {
      return space.draw(random);
    }
    Result best =
        results.subList(results.size() - RECENT, results.size()).stream()
            .max(Comparator.comparingDouble(Result::reward))
            .orElseThrow();
    return space.mutate(best.choices(), random);
  }
}
