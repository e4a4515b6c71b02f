package org.actornas.deploy.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.actornas.deploy.study.StudyRun;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.SearchConfig;
import picocli.CommandLine.Option;

/** The options that select the strategies and seeds to compare. */
final class StudyOptions {
  @Option(
      names = "--seeds",
      paramLabel = "N",
      split = ",",
      description = "Seeds, such as 1,2,3; every strategy runs with each.")
  private List<Long> seeds = new ArrayList<>();

  @Option(
      names = "--strategies",
      paramLabel = "NAME",
      split = ",",
      description = "Strategies, such as random,enas,enas-memory.")
  private List<String> strategies = new ArrayList<>();

  boolean areGiven() {
    return !seeds.isEmpty() || !strategies.isEmpty();
  }

  /**
   * Lists the searches.
   *
   * @param usualStrategies the default strategies
   * @param settings the settings that all searches share, with the default seed
   */
  List<StudyRun> plan(List<StrategyName> usualStrategies, SearchConfig settings)
      throws CommandException {
    List<StrategyName> names = new ArrayList<>();
    for (String text : strategies) {
      names.add(strategy(text.strip()));
    }
    if (!settings.model().cells().layout().hasGradients()
        && names.stream().anyMatch(StrategyName::learnsFromGradients)) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "darts cannot decide the parts, and all searches of a study need one search space. "
              + (settings.recipeChoice().isNamed()
                  ? "Choose --recipe fixed or bounded, without parts"
                  : "Add --set search-space.parts=false"));
    }
    return StudyRun.plan(
        names.isEmpty() ? usualStrategies : names.stream().distinct().toList(),
        seeds.isEmpty() ? List.of(settings.run().seed()) : seeds.stream().distinct().toList());
  }

  private static StrategyName strategy(String text) throws CommandException {
    List<StrategyName> known =
        Arrays.stream(StrategyName.values()).filter(name -> name != StrategyName.JAVA).toList();
    return known.stream()
        .filter(name -> name.label().equals(text))
        .findFirst()
        .orElseThrow(
            () ->
                new CommandException(
                    ExitCode.USAGE,
                    "--strategies: there is no strategy '%s'; expected %s"
                        .formatted(
                            text,
                            known.stream()
                                .map(StrategyName::label)
                                .collect(Collectors.joining(", ")))));
  }
}
