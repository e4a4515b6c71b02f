package org.actornas.deploy.study;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.SearchConfig;

/**
 * One search of a study.
 *
 * @param seed the seed of all random numbers
 */
public record StudyRun(StrategyName strategy, long seed) {

  /**
   * Lists the runs of a study: all strategies with the first seed, then all with the next seed.
   * With this order, the strategies can be compared even if the study is interrupted.
   */
  public static List<StudyRun> plan(List<StrategyName> strategies, List<Long> seeds) {
    List<StudyRun> runs = new ArrayList<>();
    for (long seed : seeds) {
      for (StrategyName strategy : strategies) {
        runs.add(new StudyRun(strategy, seed));
      }
    }
    return List.copyOf(runs);
  }

  /**
   * Returns the strategy and seed of this search, and the settings that all searches of a study
   * share.
   */
  public Map<String, String> settings(SearchConfig.Study study) {
    Map<String, String> settings = new HashMap<>();
    settings.put("run.strategy", strategy.label());
    settings.put("run.seed", Long.toString(seed));
    // do not drop bad candidates early, because the report needs full scores for all of them
    settings.put("search.race-size", "1");
    settings.put("search.retrained-cells", Integer.toString(study.retrainedCells()));
    settings.put("finals.budget", "0"); // a study trains only the best cell of all its searches
    if (strategy == StrategyName.RANDOM) {
      settings.put("run.warm-start", ""); // random search cannot use a warm start
    }
    return settings;
  }

  /** The name of the run and of its folder in the study. */
  public String id() {
    return strategy.label() + "-" + seed;
  }
}
