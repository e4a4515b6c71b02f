package org.actornas.deploy.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.deploy.study.StudyRun;
import org.actornas.deploy.study.StudyRun.Method;
import org.actornas.deploy.study.VariedKeys;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.config.StrategyReference;
import org.actornas.search.notes.SettingNote;
import org.actornas.search.notes.SettingNotes;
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

  /** Whether an option or the configuration asks for a study. */
  boolean areGiven(SearchConfig.Study study) {
    return Stream.of(seeds, strategies, varied, study.seeds(), study.strategies(), study.vary())
        .anyMatch(list -> !list.isEmpty());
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
    if (!settings.recipe().cells().layout().hasGradients()
        && methods.stream().map(Method::name).anyMatch(StrategyName::learnsFromGradients)) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "darts cannot decide the parts, and all searches of a study need one search space. "
              + (settings.recipeChoice().isNamed()
                  ? "Choose --recipe fixed or bounded, without parts"
                  : "Add --set search-space.parts=false"));
    }
    List<Long> given = seeds.isEmpty() ? study.seeds() : seeds;
    List<Map<String, String>> variants = variants(study);
    List<StudyRun> plan =
        StudyRun.plan(
            methods.isEmpty() ? usualStrategies : methods,
            variants,
            given.isEmpty() ? List.of(settings.run().seed()) : given);
    for (String key : variants.get(0).keySet()) {
      if (plan.stream().noneMatch(run -> run.variant().containsKey(key))) {
        throw new CommandException(
            ExitCode.CONFIGURATION,
            "%s: no strategy of the study reads %s. Add one that does, such as enas-memory, or do not vary the key"
                .formatted(sourceOfVariants(), key));
      }
    }
    Set<String> ids = new LinkedHashSet<>();
    for (StudyRun run : plan) {
      if (!ids.add(run.id())) {
        throw new CommandException(
            ExitCode.USAGE,
            "two strategies of the study are called %s. Rename one"
                .formatted(run.method().label()));
      }
    }
    return plan;
  }

  /**
   * Resolves each variant and each class of the user's once. So a wrong value is found now, and not
   * after the searches before it.
   *
   * @param shared the sources that all searches share
   * @param notes receives a note on each varied key that has no effect
   */
  List<SearchConfig> resolveVariants(
      List<StudyRun> plan, Supplier<ConfigSources> shared, Consumer<String> notes)
      throws InvalidConfigException {
    List<SearchConfig> variants = new ArrayList<>();
    Set<String> idle = new LinkedHashSet<>();
    for (StudyRun run : plan) {
      boolean isPlain = run.variant().isEmpty() && run.method().ownClass().isEmpty();
      if (!isPlain && run.seed() == plan.get(0).seed()) {
        ResolvedConfig resolved =
            withVariant(shared.get(), run)
                .option("--strategies", "run.strategy", run.method().name().label())
                .option("--strategies", "run.strategy-class", run.method().ownClass())
                .resolve();
        SettingNotes.ofEvaluation(resolved).stream()
            .map(SettingNote::text)
            .filter(text -> run.variant().keySet().stream().anyMatch(text::contains))
            .forEach(idle::add);
        variants.add(resolved.settings());
      }
    }
    idle.forEach(notes);
    return variants;
  }

  /** Adds the values of the varied keys. */
  ConfigSources withVariant(ConfigSources sources, StudyRun run) {
    run.variant()
        .forEach((key, value) -> sources.assignment(sourceOfVariants(), key + "=" + value));
    return sources;
  }

  /** The option or key that says what is varied. */
  private String sourceOfVariants() {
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
    Optional<StrategyReference> own = StrategyReference.of(text);
    if (own.isPresent()) {
      return new Method(own.get().language(), text);
    }
    List<StrategyName> known =
        Arrays.stream(StrategyName.values()).filter(name -> !name.isOwn()).toList();
    return known.stream()
        .filter(name -> name.label().equals(text))
        .findFirst()
        .map(Method::new)
        .orElseThrow(
            () ->
                new CommandException(
                    strategies.isEmpty() ? ExitCode.CONFIGURATION : ExitCode.USAGE,
                    "%s: there is no strategy '%s'; expected %s, FILE.py:NAME, or a class with its package"
                        .formatted(
                            strategies.isEmpty() ? "nas.study.strategies" : "--strategies",
                            text,
                            known.stream()
                                .map(StrategyName::label)
                                .collect(Collectors.joining(", ")))));
  }
}
