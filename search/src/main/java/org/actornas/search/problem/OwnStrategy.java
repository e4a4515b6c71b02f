package org.actornas.search.problem;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.SearchConfig;
import org.actornas.strategies.Explorer;
import org.actornas.strategies.Member;
import org.actornas.worker.engine.ExplainedFailureException;

/** Creates the strategy that {@code run.strategy-class} names. */
public final class OwnStrategy {
  /** How many of the latest results a strategy gets. */
  public static final int RESULTS = 1_000;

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

  /** Checks that this process can create the user's strategy, if the search has one. */
  public static void require(SearchConfig config) throws SearchFailedException {
    try {
      if (config.run().strategy() == StrategyName.JAVA) {
        of(config).close();
      } else if (config.run().strategy() == StrategyName.PYTHON) {
        requireAllowed(config);
        if (!config
            .workers()
            .comeAndGo()) { // a core node runs no code before it has accepted the search
          loadPython(config);
        }
      }
    } catch (IllegalArgumentException | IOException e) {
      throw new SearchFailedException(
          SearchFailedException.Reason.CONFIGURATION, String.valueOf(e.getMessage()));
    }
  }

  /** Checks that this process is no core node, or one that may run a Python strategy. */
  static void requireAllowed(SearchConfig config) {
    if (config.workers().comeAndGo() && !config.cluster().access().allowPrograms()) {
      throw new IllegalArgumentException(
          "%s runs on the core node, which does not allow programs: set nas.cluster.allow-programs = true on each core node, and start it again"
              .formatted(config.run().strategyClass()));
    }
  }

  private static void loadPython(SearchConfig config) throws IOException {
    Path scratch = Files.createTempDirectory("nas-strategy-");
    PythonStrategy strategy = new PythonStrategy(config, scratch);
    try {
      var _ = strategy.started();
    } catch (ExplainedFailureException | IllegalArgumentException | UncheckedIOException e) {
      String deleted = ". Its output is in " + RunFile.STRATEGY_OUTPUT.in(scratch);
      throw unfit(
          config.run().strategyClass(), String.valueOf(e.getMessage()).replace(deleted, ""), e);
    } finally {
      strategy.close();
      Disk.deleteAll(scratch);
    }
  }

  /** The highest reward that a strategy sees for an evaluation that was stopped early. */
  public static double belowComplete(List<Member> population) {
    return population.stream()
        .filter(member -> !member.wasStopped() && Float.isFinite(member.reward()))
        .mapToDouble(member -> Math.nextDown(member.reward()))
        .min()
        .orElse(Double.POSITIVE_INFINITY);
  }

  /**
   * Returns a hash of the strategy's Python file, or of the content of its jar. It is empty for a
   * built-in strategy, an installed module, and code that cannot be read.
   */
  public static Optional<String> fingerprint(SearchConfig config) {
    return config
        .run()
        .ownStrategy()
        .flatMap(own -> StrategyHash.of(own, config.evaluation().program().folders().start()));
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
          "there is no such class. Put its jar into the folder lib of actor-nas; on a cluster, do so on each core node before it starts. A Python strategy is named as FILE.py:NAME",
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
