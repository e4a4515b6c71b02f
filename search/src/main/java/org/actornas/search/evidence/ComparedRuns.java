package org.actornas.search.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.Allowance;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.RunVariant;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.Plan;
import org.actornas.runs.Run;
import org.actornas.runs.RunFacts;
import org.actornas.runs.UnreadableRunException;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.ShownObjectives;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.config.StrategyReference;

/** Reads the runs of one report and checks that they can be compared. */
final class ComparedRuns {
  /** The most characters of a differing value that a message quotes. */
  private static final int LONGEST_SHOWN = 300;

  private ComparedRuns() {}

  /**
   * Finds the runs in the given folders. A study folder expands to its finished runs.
   *
   * @throws IncomparableRunsException if a run is given twice
   */
  static List<Path> folders(List<Path> given)
      throws UnreadableRunException, IncomparableRunsException {
    List<Path> runs = new ArrayList<>();
    for (Path folder : given) {
      runs.addAll(Run.isTraining(folder) ? List.of(folder) : runsIn(folder));
    }
    Set<Path> folders = new HashSet<>();
    for (Path run : runs) {
      if (!folders.add(run.toAbsolutePath().normalize())) {
        throw new IncomparableRunsException(run + " is given twice");
      }
    }
    return runs;
  }

  /**
   * Reads runs, and gives each a name of its own.
   *
   * @throws IncomparableRunsException if they differ in one of their {@link Provenance#conditions}
   */
  static List<RunEvidence> read(List<Path> runs, Plan.Reader plans, EvidenceReader reader)
      throws UnreadableRunException, IncomparableRunsException {
    List<RunEvidence> evidence = new ArrayList<>();
    for (Path run : runs) {
      evidence.add(reader.read(new Run(run, plans)));
    }
    List<Map<String, String>> conditions =
        evidence.stream().map(run -> run.search().provenance().conditions()).toList();
    for (String what : conditions.get(0).keySet()) {
      requireSame(what, runs, conditions.stream().map(run -> run.getOrDefault(what, "")).toList());
    }
    List<String> names = names(runs, evidence.stream().map(RunEvidence::id).toList());
    Objectives shown =
        ShownObjectives.of(
            evidence.get(0).terms().objectives(),
            evidence.stream().flatMap(run -> run.trials().stream()).toList());
    List<SearchConfig> configs = new ArrayList<>();
    for (Path run : runs) {
      configs.add(config(run));
    }
    List<RunEvidence> named =
        IntStream.range(0, runs.size())
            .mapToObj(
                i ->
                    evidence
                        .get(i)
                        .named(names.get(i), configs.get(i).run().strategyName(), RunVariant.NONE))
            .toList();
    List<RunVariant> variants =
        RunVariants.of(
            IntStream.range(0, runs.size())
                .mapToObj(i -> RunVariants.Settings.of(named.get(i).label(), configs.get(i)))
                .toList());
    return IntStream.range(0, runs.size())
        .mapToObj(
            i ->
                named
                    .get(i)
                    .named(names.get(i), named.get(i).strategy(), variants.get(i))
                    .within(allowance(configs.get(i), named.get(i).epochs().size()))
                    .judgedBy(shown))
        .toList();
  }

  private static Allowance allowance(SearchConfig config, int epochs) {
    SearchSettings schedule = config.problem().schedule();
    SearchSettings.Candidates candidates = schedule.candidates();
    long retraining =
        config.text().isPresent()
            ? config.study().retrainEpochs()
            : config.study().retrainMinibatches();
    return new Allowance(
        Math.min(schedule.mostTrials(), epochs * schedule.trialsPerEpoch()),
        candidates.count(),
        config.run().strategy().hasPopulation()
            && candidates.selection() == SearchSettings.FinalSelection.BEST,
        candidates.retrained() > 0 ? retraining : 0);
  }

  /**
   * Returns the name by which a report knows a row. The user may also write it as in {@code
   * --strategy}.
   *
   * @throws IncomparableRunsException if the text means no row
   */
  static String row(List<RunEvidence> runs, String text) throws IncomparableRunsException {
    List<StrategyRuns> rows = StrategyRuns.of(runs);
    for (String name : List.of(text, StrategyReference.nameOf(text))) {
      if (rows.stream().anyMatch(row -> row.isCalled(name))) {
        return name;
      }
    }
    throw new IncomparableRunsException(
        "--against %s: the report has no such row. Expected a strategy, KEY=VALUE of a variant, or one of: %s"
            .formatted(
                text, String.join(", ", rows.stream().map(StrategyRuns::plainLabel).toList())));
  }

  private static SearchConfig config(Path run) throws UnreadableRunException {
    try {
      return new ConfigSources().run(RunFile.CONFIG.in(run)).resolve().settings();
    } catch (InvalidConfigException e) {
      throw new UnreadableRunException(run, String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Returns the finished runs in the folder of a study. Returns the folder itself if it is not a
   * study or has no finished runs.
   */
  private static List<Path> runsIn(Path folder) throws UnreadableRunException {
    if (RunFacts.exist(folder) || !Files.isRegularFile(RunFile.CONFIG.in(folder))) {
      return List.of(folder);
    }
    try (Stream<Path> inside = Files.list(folder)) {
      List<Path> runs = new ArrayList<>();
      for (Path run : inside.sorted().toList()) {
        if (RunFacts.exist(run)
            && facts(run).complete()) { // a study's folder can also contain interrupted runs
          runs.add(run);
        }
      }
      return runs.isEmpty() ? List.of(folder) : runs;
    } catch (IOException e) {
      throw new UnreadableRunException(folder, String.valueOf(e.getMessage()), e);
    }
  }

  private static RunFacts facts(Path run) throws UnreadableRunException {
    try {
      return RunFacts.read(run);
    } catch (IOException e) {
      throw new UnreadableRunException(run, String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Names each run by its id. If several runs have the same id, their names also contain the parent
   * folder. If the names still collide, uses the full paths.
   */
  static List<String> names(List<Path> runs, List<String> ids) {
    List<String> qualified = distinguish(ids, i -> parent(runs.get(i)) + "/" + ids.get(i));
    return distinguish(qualified, i -> runs.get(i).toAbsolutePath().normalize().toString());
  }

  private static List<String> distinguish(List<String> names, IntFunction<String> longer) {
    List<String> distinct = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      long same = names.stream().filter(name::equals).count();
      distinct.add(same == 1 ? name : longer.apply(i));
    }
    return distinct;
  }

  private static String parent(Path run) {
    Path parent = run.toAbsolutePath().normalize().getParent();
    return parent == null || parent.getFileName() == null ? "" : parent.getFileName().toString();
  }

  private static void requireSame(String what, List<Path> runs, List<String> values)
      throws IncomparableRunsException {
    for (int i = 1; i < runs.size(); i++) {
      if (!values.get(i).equals(values.get(0))) {
        String which =
            Math.max(values.get(0).length(), values.get(i).length()) > LONGEST_SHOWN
                ? "%s and %s".formatted(runs.get(0), runs.get(i))
                : "%s has %s, %s has %s"
                    .formatted(runs.get(0), values.get(0), runs.get(i), values.get(i));
        throw new IncomparableRunsException(
            "runs with different %s can't be compared: %s".formatted(what, which));
      }
    }
  }
}
