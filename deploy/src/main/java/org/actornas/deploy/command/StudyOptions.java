package org.actornas.deploy.command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.study.StudyLists;
import org.actornas.deploy.study.StudyRun;
import org.actornas.deploy.study.StudyRun.Method;
import org.actornas.deploy.study.VariedKeys;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.notes.SettingNotes;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that select the strategies and seeds to compare. */
final class StudyOptions {
  @Option(
      names = "--seeds",
      paramLabel = "N",
      split = ",",
      converter = Seed.class,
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

  /** Reads one seed, and shows the form of the whole list if that fails. */
  static final class Seed implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      try {
        return Long.valueOf(text);
      } catch (NumberFormatException e) {
        throw new TypeConversionException(
            "expected whole numbers with commas between them, such as 1,2,3, but found '%s'"
                .formatted(text));
      }
    }
  }

  /** Whether an option asks for a study. */
  boolean areGiven() {
    return Stream.of(seeds, strategies, varied).anyMatch(list -> !list.isEmpty());
  }

  /** Whether an option or the configuration asks for a study. */
  boolean areGiven(SearchConfig.Study study) {
    return areGiven()
        || Stream.of(study.seeds(), study.strategies(), study.vary())
            .anyMatch(list -> !list.isEmpty());
  }

  /** Returns the lists of a new study. An option replaces the list of the configuration. */
  StudyLists lists(SearchConfig.Study study) throws CommandException {
    return lists(study, key -> true, VariedKeys::combinations);
  }

  private StudyLists lists(
      SearchConfig.Study study,
      Predicate<String> isNamed,
      Function<List<String>, List<Map<String, String>>> combinations)
      throws CommandException {
    List<Method> methods = new ArrayList<>();
    for (String text :
        strategies.isEmpty() && isNamed.test("study.strategies")
            ? study.strategies()
            : strategies) {
      methods.add(method(text.strip()));
    }
    List<String> entries = varied.isEmpty() && isNamed.test("study.vary") ? study.vary() : varied;
    try {
      return new StudyLists(
          methods,
          entries.isEmpty() ? List.of() : combinations.apply(entries),
          seeds.isEmpty() && isNamed.test("study.seeds") ? study.seeds() : seeds);
    } catch (IllegalArgumentException e) {
      throw new CommandException(
          varied.isEmpty() ? ExitCode.CONFIGURATION : ExitCode.USAGE,
          sourceOfVariants() + " " + e.getMessage(),
          e);
    }
  }

  /** As {@link #lists}, for an earlier study, to which a single value can be added. */
  StudyLists furtherLists(SearchConfig.Study study) throws CommandException {
    return lists(study, key -> true, VariedKeys::further);
  }

  /** Returns only the lists that this command names, and not those in the study's config.conf. */
  StudyLists furtherLists(ResolvedConfig config, Path study)
      throws CommandException, SearchFailedException, InvalidConfigException {
    String stored = RunFile.CONFIG.in(study).toString();
    StudyLists named =
        lists(
            config.settings().study(),
            key -> !config.source("nas." + key).startsWith(stored),
            VariedKeys::further);
    long seed = config.settings().run().seed();
    boolean namesSeed =
        config.source("nas.run.seed").startsWith("--seed")
            || seed != LifeCycle.stored(study).settings().run().seed();
    return namesSeed ? named.or(new StudyLists(List.of(), List.of(), List.of(seed))) : named;
  }

  /** Checks that the strategies suit the search space and the varied keys. */
  void check(StudyLists lists, SearchConfig settings) throws CommandException {
    if (!settings.recipe().cells().layout().hasGradients()
        && lists.strategies().stream()
            .map(Method::name)
            .anyMatch(StrategyName::learnsFromGradients)) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "darts cannot decide the parts, and all searches of a study need one search space. Choose --recipe fixed or bounded, without parts");
    }
    Map<String, Method> labels = new HashMap<>();
    for (Method method : lists.strategies()) {
      Method first = labels.computeIfAbsent(method.inFolders(), any -> method);
      if (!first.equals(method)) {
        throw new CommandException(
            ExitCode.USAGE,
            "two strategies of the study are called %s. Rename %s, or write %s if it is the same one"
                .formatted(method.label(), method.text(), first.text()));
      }
    }
    List<StudyRun> plan = lists.runs();
    for (String key : lists.variants().stream().flatMap(one -> one.keySet().stream()).toList()) {
      if (plan.stream().noneMatch(run -> run.variant().containsKey(key))) {
        throw new CommandException(
            ExitCode.CONFIGURATION,
            "%s: no strategy of the study reads %s. Add one that does, such as enas-memory, or do not vary the key"
                .formatted(sourceOfVariants(), key));
      }
    }
  }

  /** Returns a note on each varied key of a search that has no effect. */
  static List<String> idleKeys(StudyRun run, ResolvedConfig config) {
    return run.variant().isEmpty()
        ? List.of()
        : SettingNotes.ofEvaluation(config).stream()
            .map(Diagnostic::line)
            .filter(text -> run.variant().keySet().stream().anyMatch(text::contains))
            .toList();
  }

  /** The option or key that says what is varied. */
  String sourceOfVariants() {
    return varied.isEmpty() ? "nas.study.vary" : "--vary";
  }

  private Method method(String text) throws CommandException {
    try {
      return Method.parse(text);
    } catch (IllegalArgumentException e) {
      throw new CommandException(
          strategies.isEmpty() ? ExitCode.CONFIGURATION : ExitCode.USAGE,
          (strategies.isEmpty() ? "nas.study.strategies: " : "--strategies: ") + e.getMessage(),
          e);
    }
  }
}
