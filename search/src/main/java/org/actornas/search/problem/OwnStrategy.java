package org.actornas.search.problem;

import java.lang.reflect.InvocationTargetException;
import java.util.ServiceLoader;
import org.actornas.controller.strategy.Explorer;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.SearchConfig;

/** Creates the strategy that {@code run.strategy-class} names. */
public final class OwnStrategy {
  private OwnStrategy() {}

  /** The public API extends this, because its interface of a strategy is not visible here. */
  public abstract static class Adapter {
    /**
     * Creates an instance of the class.
     *
     * @throws ClassCastException if the class is no strategy
     */
    protected abstract Explorer adapt(Class<?> type, SearchSpace space)
        throws ReflectiveOperationException;
  }

  /** Checks that this process can create the strategy {@code java}, if the search has it. */
  public static void require(SearchConfig config) throws SearchFailedException {
    try {
      if (config.run().strategy() == StrategyName.JAVA) {
        of(config).close();
      }
    } catch (IllegalArgumentException e) {
      throw new SearchFailedException(
          SearchFailedException.Reason.CONFIGURATION, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Creates the strategy.
   *
   * @throws IllegalArgumentException if the class is missing or unfit; the message says why
   */
  static Explorer of(SearchConfig config) {
    String name = config.run().strategyClass();
    if (name.isEmpty()) {
      throw new IllegalArgumentException(
          "nas.run.strategy = java needs a strategy. Name its class in nas.run.strategy-class, or pass it to strategy(Strategy) in a Java program that runs the search");
    }
    try {
      // no code of the class runs before it is known to be a strategy
      Class<?> type = Class.forName(name, false, OwnStrategy.class.getClassLoader());
      return ServiceLoader.load(Adapter.class, OwnStrategy.class.getClassLoader())
          .findFirst()
          .orElseThrow()
          .adapt(type, config.space());
    } catch (ClassNotFoundException e) {
      throw unfit(
          name,
          "there is no such class. Put its jar into the folder lib of actor-nas; on a cluster, do so on each core node before it starts",
          e);
    } catch (ClassCastException e) {
      throw unfit(name, "the class does not implement org.actornas.api.Strategy", e);
    } catch (InvocationTargetException e) {
      throw unfit(name, "its constructor has thrown " + e.getCause(), e);
    } catch (ReflectiveOperationException e) {
      throw unfit(name, "expected a public class with a public constructor without parameters", e);
    } catch (LinkageError e) {
      throw unfit(name, "the class cannot be loaded: " + e, e);
    }
  }

  private static IllegalArgumentException unfit(String name, String reason, Throwable cause) {
    return new IllegalArgumentException(
        "nas.run.strategy-class = %s: %s".formatted(name, reason), cause);
  }
}
