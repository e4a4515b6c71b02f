package org.actornas.search.lifecycle;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.RunFile;
import org.actornas.programs.command.ProgramSettings.WorkingDirectory;
import org.actornas.programs.files.InputFiles;
import org.actornas.programs.files.ScriptHash;
import org.actornas.runs.Run;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.runs.json.JsonText;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchProgram;

/**
 * The hashes of all that a run's results depend on, beside its settings. This is the content of
 * inputs.json. A run without that file takes the inputs with which it is next resumed.
 *
 * @param arguments what a Python call has hashed, such as rows, weights and functions
 * @param sources the script, and the source files that it uses
 * @param files the other files and folders that the command or the code names
 */
public record RunInputs(List<Hash> arguments, List<Hash> sources, List<Hash> files) {
  private static final int SHOWN_NAMES = 5;

  /** One input. */
  public record Hash(String name, String sha256) {}

  /** The value of {@code facts.job}. */
  record Call(Map<String, String> hashes, List<String> files) {
    static Call of(SearchConfig config) {
      Call none = new Call(Map.of(), List.of());
      try {
        Call call = JsonText.read(config.job(), Call.class);
        return call.hashes() == null ? none : call;
      } catch (JsonProcessingException e) {
        return none; // no Python call has made the run, or one of a release without hashes
      }
    }
  }

  /** Hashes the inputs of a search as they are now. */
  public static RunInputs of(SearchConfig config) {
    InputFiles named = filesOf(config);
    Call call = Call.of(config);
    List<String> words = new ArrayList<>(call.files());
    List<Path> scripts = List.of();
    if (config.hasCommand() && !SearchProgram.isRelay(config)) {
      scripts = new ScriptHash(config.command(), named.start(), _ -> true).sources();
      scripts = scripts.stream().filter(file -> !isOurs(file)).toList();
      words.addAll(named.ofCommand(config.command()));
      words.addAll(config.shipping().data());
      words.addAll(
          named.ofChoices(
              config.space().decisions().stream()
                  .flatMap(decision -> decision.choices().stream())
                  .filter(String.class::isInstance)
                  .map(String::valueOf)));
      boolean runsInStart =
          config.evaluation().program().folders().working() == WorkingDirectory.START;
      scripts.forEach(script -> words.addAll(named.ofSource(script, runsInStart)));
    }
    List<String> sources = expanded(named, scripts.stream().map(Path::toString).toList());
    List<String> files =
        expanded(named, words).stream().filter(name -> !sources.contains(name)).toList();
    List<Hash> arguments = new ArrayList<>();
    new TreeMap<>(call.hashes()).forEach((name, hash) -> arguments.add(new Hash(name, hash)));
    return new RunInputs(arguments, hashed(named, sources), hashed(named, files));
  }

  private static boolean isOurs(Path source) {
    return source.toString().contains("/actornas/");
  }

  private static List<String> expanded(InputFiles named, List<String> words) {
    return words.stream()
        .distinct()
        .flatMap(word -> named.expanded(word).stream())
        .distinct()
        .toList();
  }

  private static List<Hash> hashed(InputFiles named, List<String> names) {
    return names.stream()
        .flatMap(name -> named.hash(name).map(hash -> new Hash(name, hash)).stream())
        .toList();
  }

  static InputFiles filesOf(SearchConfig config) {
    return new InputFiles(config.evaluation().program().folders().start());
  }

  /** Returns the inputs to which a run's results belong. Empty if it has no results yet. */
  static Optional<RunInputs> binding(Path run, SearchConfig config) throws IOException {
    Optional<RunInputs> stored = JsonText.readFile(RunFile.INPUTS.in(run), RunInputs.class);
    boolean isBound = stored.isPresent() && (hasTrials(run) || hasTrained(run, config));
    return isBound ? stored : Optional.empty();
  }

  private static boolean hasTrials(Path run) {
    return Files.exists(RunFile.HISTORY.in(run)) && Correction.hasResult(run);
  }

  /** Shared weights learn long before the first trial. A checkpoint then has a file of them. */
  private static boolean hasTrained(Path run, SearchConfig config) throws IOException {
    if (Files.exists(RunFile.TRAINING_RESULT.in(run))) {
      return true;
    }
    Path states = Run.isTraining(run) ? RunFile.copies(run) : RunFile.CHECKPOINTS.in(run);
    return config.problem().schedule().usesSharedWeights()
        && Files.isDirectory(states)
        && !Disk.list(states).isEmpty();
  }

  /**
   * Checks that a run's results belong to the inputs as they are now. It writes nothing.
   *
   * @throws SearchFailedException if one has changed; the message names it
   */
  public static void requireSame(Path run, SearchConfig now) throws SearchFailedException {
    List<String> changed;
    try {
      changed = binding(run, now).map(stored -> stored.changed(now)).orElse(List.of());
    } catch (IOException e) {
      throw new SearchFailedException(Reason.FILES, String.valueOf(e.getMessage()), e);
    }
    if (changed.isEmpty()) {
      return;
    }
    String names = String.join(", ", changed.subList(0, Math.min(SHOWN_NAMES, changed.size())));
    throw new SearchFailedException(
        Reason.CONFIGURATION,
        "the run in %s was made with other inputs. Changed: %s%s. Start a new run under another name. If the change affects no result, delete %s to continue this one."
            .formatted(
                run,
                names.replaceAll("\\p{Cc}", "?"),
                changed.size() > SHOWN_NAMES ? ", ..." : "",
                RunFile.INPUTS.in(run)));
  }

  /** Checks one search of a study that has results. The others were checked against such a one. */
  public static void requireSameOfAny(Path study, SearchConfig now)
      throws SearchFailedException, IOException {
    for (Path search : Disk.list(study).stream().sorted().toList()) {
      if (binding(search, now).isPresent()) {
        requireSame(search, now);
        return;
      }
    }
  }

  private List<String> changed(SearchConfig now) {
    List<String> changed = new ArrayList<>();
    Map<String, String> given = Call.of(now).hashes();
    for (Hash argument : arguments) {
      if (!given.getOrDefault(argument.name(), argument.sha256()).equals(argument.sha256())) {
        changed.add(argument.name());
      }
    }
    InputFiles named = filesOf(now);
    List<String> words = now.command().stream().flatMap(InputFiles::words).toList();
    for (Hash file : Stream.concat(sources.stream(), files.stream()).toList()) {
      Optional<String> hash = named.hash(file.name());
      if (hash.isPresent() && !hash.get().equals(file.sha256())) {
        changed.add(file.name());
      } else if (hash.isEmpty()
          && (sources.contains(file) || words.contains(file.name().replaceFirst("/$", "")))) {
        changed.add(file.name() + " (missing)");
      }
    }
    return changed;
  }

  /** Returns a copy without some of the files. */
  RunInputs without(Set<String> names) {
    return new RunInputs(
        arguments, sources, files.stream().filter(file -> !names.contains(file.name())).toList());
  }

  /** Returns the hash of each source and file, by its name. */
  public Map<String, String> ofFiles() {
    Map<String, String> hashes = new TreeMap<>();
    Stream.concat(sources.stream(), files.stream())
        .forEach(file -> hashes.put(file.name(), file.sha256()));
    return hashes;
  }

  /** Writes inputs.json, unless a new run has no such inputs. */
  void write(Path run) throws IOException {
    Path file = RunFile.INPUTS.in(run);
    if (!arguments.isEmpty() || !ofFiles().isEmpty() || Files.exists(file)) {
      FileChanges.unfenced("inputs")
          .write(file, (JsonText.write(this) + "\n").getBytes(StandardCharsets.UTF_8));
    }
  }
}
