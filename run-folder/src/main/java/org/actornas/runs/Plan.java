package org.actornas.runs;

import java.io.IOException;
import java.nio.file.Path;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.StrategyName;

/** What a run was asked to do, as far as its readers need to know. */
public record Plan(
    ProblemDefinition problem,
    StrategyName strategy,
    long seed,
    PolicySettings policy,
    String strategyName) {
  /** A plan with a built-in strategy, which people know by its label. */
  public Plan(ProblemDefinition problem, StrategyName strategy, long seed, PolicySettings policy) {
    this(problem, strategy, seed, policy, strategy.label());
  }

  /** Reads the plan in a run's config.conf. */
  @FunctionalInterface
  public interface Reader {
    /**
     * Reads the file.
     *
     * @throws IOException if the file is missing or invalid; the message says why
     */
    Plan read(Path config) throws IOException;

    /** Reads only the objectives, for a run whose run.json lacks them. */
    default Objectives objectives(Path config) throws IOException {
      return read(config).problem().objectives();
    }
  }
}
