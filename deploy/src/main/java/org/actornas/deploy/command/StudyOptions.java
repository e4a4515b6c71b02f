package org.actornas.deploy.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.actornas.deploy.study.StudyRun;
import org.actornas.deploy.study.StudyRun.Method;
import org.actornas.deploy.study.VariedKeys;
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

  @Option(
      names = "--vary",
      paramLabel = "KEY=V1,V2",
      description =
          "Compare values of a key, such as policy.entropy-weight=0,0.01; may be repeated.")
  private List<String> varied = new ArrayList<>();

  boolean areGiven() {
    return !seeds.isEmpty() || !strategies.isEmpty() || !varied.isEmpty();
  }

  /**
   * Lists the searches. An option replaces the list that the configuration has under {@code study}.
   *
   * @param usualStrategies the default strategies
   * @param settings the settings that all searches share, with the default seed
   */
  List<StudyRun> plan(List<Method> usualStrategies, SearchConfig settings) throws CommandException {
    SearchConfig.Study study = settings.study();
    List<Method> methods = new ArrayList<>();
    for (String text : strategies.isEmpty() ? study.strategies() : strategies) {
      methods.add(method(text.strip()));
    }
    if (!settings.model().cells().layout().hasGradients()
        && methods.stream().map(Method::name).anyMatch(StrategyName::learnsFromGradients)) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "darts cannot decide the parts, and all searches of a study need one search space. "
              + (settings.recipeChoice().isNamed()
                  ? "Choose --recipe fixed or bounded, without parts"
                  : "Add --set search-space.parts=false"));
    }
    List<Long> given = seeds.isEmpty() ? study.seeds() : seeds;
    return StudyRun.plan(
        methods.isEmpty() ? usualStrategies : methods,
        variants(study),
        given.isEmpty() ? List.of(settings.run().seed()) : given);
  }

  /** The option or key that says what is varied. */
  String sourceOfVariants() {
    return varied.isEmpty() ? "nas.study.vary" : "--vary";
  }

  private List<Map<String, String>> variants(SearchConfig.Study study) throws CommandException {
    try {
      return VariedKeys.combinations(varied.isEmpty() ? study.vary() : varied);
    } catch (IllegalArgumentException e) {
      throw new CommandException(
          varied.isEmpty() ? ExitCode.CONFIGURATION : ExitCode.USAGE,
          sourceOfVariants() + " " + e.getMessage(),
          e);
    }
  }

  private Method method(String text) throws CommandException {
    if (SearchConfig.Run.isClassName(text)) {
      return new Method(StrategyName.JAVA, text);
    }
    List<StrategyName> known =
        Arrays.stream(StrategyName.values()).filter(name -> name != StrategyName.JAVA).toList();
    return known.stream()
        .filter(name -> name.label().equals(text))
        .findFirst()
        .map(Method::new)
        .orElseThrow(
            () ->
                new CommandException(
                    strategies.isEmpty() ? ExitCode.CONFIGURATION : ExitCode.USAGE,
                    "%s: there is no strategy '%s'; expected %s, or a class with its package"
                        .formatted(
                            strategies.isEmpty() ? "nas.study.strategies" : "--strategies",
                            text,
                            known.stream()
                                .map(StrategyName::label)
                                .collect(Collectors.joining(", ")))));
  }
}
