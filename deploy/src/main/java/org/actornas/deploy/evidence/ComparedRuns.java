package org.actornas.deploy.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ProgramEvidence;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.SearchEvidence;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.config.SearchConfig;
import org.actornas.deploy.folder.CorpusFacts;
import org.actornas.deploy.folder.Run;
import org.actornas.deploy.folder.RunFacts;
import org.actornas.deploy.folder.UnreadableRunException;

/** Reads the runs of one report and checks that they can be compared. */
final class ComparedRuns {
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
      runs.addAll(runsIn(folder));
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
   * Whether the runs used an evaluation program.
   *
   * @throws IncomparableRunsException if only some of the runs used a program
   */
  static boolean areByProgram(List<Path> runs)
      throws UnreadableRunException, IncomparableRunsException {
    List<String> evaluations = new ArrayList<>();
    for (Path run : runs) {
      evaluations.add(config(run).evaluation().isByProgram() ? "a program" : "shared weights");
    }
    requireSame("evaluations", runs, evaluations);
    return evaluations.contains("a program");
  }

  /**
   * Reads runs in which a program evaluated the architectures.
   *
   * @throws IncomparableRunsException if they have different programs, search spaces, corpora or
   *     training settings
   */
  static List<ProgramEvidence> programs(List<Path> runs, EvidenceReader reader)
      throws UnreadableRunException, IncomparableRunsException {
    List<ProgramEvidence> evidence = new ArrayList<>();
    for (Path run : runs) {
      evidence.add(reader.readByProgram(Run.in(run)));
    }
    requireSame("programs", runs, texts(evidence, run -> run.provenance().corpus()));
    requireSame("search spaces", runs, texts(evidence, run -> run.space().decisions().toString()));
    requireSameCorpus(runs);
    List<SearchConfig> configs = new ArrayList<>();
    for (Path run : runs) {
      configs.add(config(run));
    }
    for (String key : configs.get(0).problem().identity().keySet()) {
      requireSame(
          "values of " + key,
          runs,
          texts(configs, config -> config.values().getOrDefault(key, "")));
    }
    return named(runs, evidence, ProgramEvidence::named);
  }

  /**
   * Reads runs that searched for recurrent cells.
   *
   * @throws IncomparableRunsException if they have different corpora or numbers of cell nodes
   */
  static List<RunEvidence> cells(List<Path> runs, EvidenceReader reader)
      throws UnreadableRunException, IncomparableRunsException {
    List<RunEvidence> evidence = new ArrayList<>();
    for (Path run : runs) {
      evidence.add(reader.read(Run.in(run)));
    }
    requireSameCorpus(runs);
    requireSame(
        "numbers of nodes",
        runs,
        texts(
            evidence,
            run -> Integer.toString(run.cell(run.candidates().get(0).architecture()).nodes())));
    return named(runs, evidence, RunEvidence::named);
  }

  private static void requireSameCorpus(List<Path> runs)
      throws UnreadableRunException, IncomparableRunsException {
    List<String> corpora = new ArrayList<>();
    for (Path run : runs) {
      corpora.add(facts(run).corpus().map(CorpusFacts::hash).orElse(""));
    }
    requireSame("corpora", runs, corpora);
  }

  private static <R extends SearchEvidence> List<R> named(
      List<Path> runs, List<R> evidence, BiFunction<R, String, R> naming) {
    List<String> names = names(runs, texts(evidence, SearchEvidence::id));
    return IntStream.range(0, runs.size())
        .mapToObj(i -> naming.apply(evidence.get(i), names.get(i)))
        .toList();
  }

  private static <R> List<String> texts(List<R> runs, Function<R, String> text) {
    return runs.stream().map(text).toList();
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

  private static SearchConfig config(Path run) throws UnreadableRunException {
    return Run.in(run).finished((facts, config) -> config);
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
        throw new IncomparableRunsException(
            "runs with different %s can't be compared: %s has %s, %s has %s"
                .formatted(what, runs.get(0), values.get(0), runs.get(i), values.get(i)));
      }
    }
  }
}
