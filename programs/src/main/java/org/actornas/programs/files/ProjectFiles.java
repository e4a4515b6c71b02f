package org.actornas.programs.files;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.GitView;
import org.actornas.checkpoint.RunFile;
import org.actornas.programs.command.CommandPaths;
import org.actornas.programs.trial.TrialFileNames;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.snapshots.Credentials;

/**
 * Chooses the files of a project that travel with a search. docs/cluster-reference.md has the
 * rules.
 */
public final class ProjectFiles {
  private static final int MOST_FILES = 10_000;
  private static final long DATA_BYTES = 5L << 20;
  private static final long SETTINGS_BYTES = 64 << 10;
  private static final int DATA_FILES = 1_000;
  private static final int MOST_VISITS = 200_000;
  private static final String DATA = "large data";
  private static final String HIDDEN = "hidden";
  private static final String SECRET = "a credential";
  private static final String UNNAMED = "neither code, tracked nor named; evaluation.data sends it";

  private static final Pattern SOURCE =
      Pattern.compile(
          CommandPaths.CODE.pattern()
              + "|.+\\.(ya?ml|toml|conf|cfg|ini|gin|pyx|c|cc|cpp|cu|h|hpp|rs|go|m|scala|class|so)|Makefile");
  private static final Pattern LOGS =
      Pattern.compile(".+\\.log|(nohup|slurm-.+)\\.out|report\\.html");
  private static final Set<String> ENVIRONMENTS = Set.of("node_modules", "site-packages");
  private static final Set<String> RUNS = Set.of("wandb", "mlruns", "lightning_logs");

  private final Path project;
  private final Predicate<Path> isSecret;
  private final List<Path> sentApart;
  private final List<Path> taken = new ArrayList<>();
  private final Map<Path, String> leftOut = new TreeMap<>();

  /** The endings of the large data, in the order in which it was found. */
  private final List<String> data = new ArrayList<>();

  /** The taken files that may go only if something names them. */
  private final Set<Path> needName = new HashSet<>();

  private int visits;

  /**
   * @param isSecret whether a file holds the cluster's token
   * @param sentApart the files and folders that travel in a snapshot of data
   * @param arguments the words that the program may get, from its command or as choices
   */
  public ProjectFiles(
      Path project, Predicate<Path> isSecret, List<Path> sentApart, List<String> arguments)
      throws IOException {
    this.sentApart = sentApart;
    this.project = project;
    this.isSecret = isSecret;
    visit(project, GitView.of(project), "");
    leaveOutUnnamed(arguments);
  }

  private void leaveOutUnnamed(List<String> arguments) throws IOException {
    NamedFiles named = new NamedFiles();
    arguments.forEach(named::addArgument);
    Set<Path> unnamed = new HashSet<>(taken);
    unnamed.retainAll(needName);
    List<Path> naming = taken.stream().filter(file -> !unnamed.contains(file)).toList();
    do { // a named file of settings may name further files
      for (Path file : naming) {
        if (namesFiles(file)) {
          named.addSource(file);
        }
      }
      naming = unnamed.stream().filter(file -> named.has(project.relativize(file))).toList();
      naming.forEach(unnamed::remove);
    } while (!naming.isEmpty());
    unnamed.forEach(file -> leftOut.put(file, UNNAMED));
    // The folder stays, because the program may write to it.
    taken.replaceAll(file -> unnamed.contains(file) ? file.resolveSibling("") : file);
    List<Path> distinct = taken.stream().filter(path -> !path.equals(project)).distinct().toList();
    taken.clear();
    taken.addAll(distinct);
  }

  private static boolean namesFiles(Path file) {
    boolean isSettings = name(file).endsWith(".json") && file.toFile().length() < SETTINGS_BYTES;
    return Files.isRegularFile(file) && (isSource(file) || isSettings || Files.isExecutable(file));
  }

  /** Whether a file stays behind because it holds a credential. */
  public boolean isCredential(Path file) {
    return SECRET.equals(leftOut.get(file));
  }

  /** The files and the empty folders, in a fixed order. */
  public List<Path> taken() {
    return List.copyOf(taken);
  }

  /** The reason for each file or folder that stays behind, except for hidden ones and caches. */
  public Map<Path, String> leftOut() {
    return Collections.unmodifiableMap(leftOut);
  }

  public long bytes() {
    return bytes(taken);
  }

  private static long bytes(List<Path> files) {
    return files.stream().map(Path::toFile).filter(File::isFile).mapToLong(File::length).sum();
  }

  /** The limit that the project exceeds. */
  public Optional<String> excess() {
    if (visits > MOST_VISITS || taken.size() > MOST_FILES) {
      return Optional.of(String.format(Locale.ROOT, "%,d files", MOST_FILES));
    }
    return Optional.of((CodeVersion.MOST_BYTES >> 20) + " MiB")
        .filter(any -> bytes() > CodeVersion.MOST_BYTES);
  }

  /**
   * @param untracked why only tracked files are taken here; empty if others are too
   */
  private void visit(Path folder, GitView git, String untracked) throws IOException {
    List<Path> entries = new ArrayList<>(Disk.list(folder));
    entries.removeAll(sentApart);
    // A folder with only Git's own files must arrive empty, so that it leads to the node's own.
    entries.removeIf(
        path ->
            git.tracks(path)
                ? GitView.OWN_FILES.contains(name(path))
                : isHidden(path) || untracked.equals(HIDDEN));
    Map<String, Long> counts =
        entries.stream()
            .filter(path -> !isSource(path))
            .collect(Collectors.groupingBy(ProjectFiles::ending, Collectors.counting()));
    counts.entrySet().removeIf(kind -> kind.getKey().isEmpty() || kind.getValue() <= DATA_FILES);
    data.addAll(counts.keySet());
    counts.keySet().forEach(ending -> leftOut.put(folder.resolve("*" + ending), DATA));
    entries.removeIf(path -> counts.containsKey(ending(path)));
    Collections.sort(entries);
    for (int i = 0; i < entries.size() && visits++ < MOST_VISITS; i++) {
      Path path = entries.get(i);
      String unwanted = untracked.isEmpty() ? unwanted(path, git) : untracked;
      String reason = unwanted.isEmpty() || git.tracks(path) ? unfit(path) : unwanted;
      if (reason.equals(DATA)) {
        data.add(ending(path));
      } else if (reason.isEmpty() && Files.isDirectory(path)) {
        reason = enter(path, git, Files.exists(path.resolve(".git")) ? "" : unwanted);
      } else if (reason.isEmpty()) {
        taken.add(path);
        if (!isSource(path) && !git.tracks(path)) {
          needName.add(path);
        }
      }
      if (!reason.isEmpty()) {
        leftOut.put(path, reason);
      }
    }
  }

  /** A set of data stays behind whole, because a program could mistake a part for all of it. */
  private String enter(Path folder, GitView git, String untracked) throws IOException {
    int takenBefore = taken.size();
    int dataBefore = data.size();
    visit(folder, git.in(folder), untracked);
    List<Path> inside = taken.subList(takenBefore, taken.size());
    Set<String> endings = Set.copyOf(data.subList(dataBefore, data.size()));
    if (inside.stream().noneMatch(ProjectFiles::isSource)
        && (!endings.isEmpty() || inside.size() > DATA_FILES || bytes(inside) > DATA_BYTES)) {
      inside.stream()
          .max(Comparator.comparingLong(file -> file.toFile().length()))
          .filter(any -> endings.isEmpty())
          .ifPresent(largest -> data.add(ending(largest)));
      inside.clear();
      leftOut.keySet().removeIf(path -> path.startsWith(folder));
      return DATA;
    }
    inside.stream()
        .filter(file -> endings.contains(ending(file)) && !isSource(file))
        .forEach(file -> leftOut.put(file, DATA));
    inside.removeIf(leftOut::containsKey);
    if (inside.isEmpty()) {
      taken.add(folder); // the program may write to it
    }
    return "";
  }

  /** A program may miss its .env, so that file is listed as a credential. */
  private static boolean isHidden(Path path) {
    boolean isListed = path.endsWith(".env") && Files.isRegularFile(path);
    return (name(path).startsWith(".") && !isListed) || path.endsWith("__pycache__");
  }

  /** Why a file or folder stays behind unless Git tracks it; empty if it does not. */
  private static String unwanted(Path path, GitView git) throws IOException {
    if (isHidden(path)) {
      return HIDDEN;
    }
    if (git.rules().ignore(path)) {
      return "in .gitignore";
    }
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(path)) {
      return ofFolder(path);
    }
    return Files.isRegularFile(path) && LOGS.matcher(name(path)).matches() ? "runs" : "";
  }

  /** Why a file or folder stays behind even if Git tracks it; empty if it does not. */
  private String unfit(Path path) throws IOException {
    if (!Files.isReadable(path) || !(Files.isDirectory(path) || Files.isRegularFile(path))) {
      return "not readable";
    }
    if (Files.isSymbolicLink(path) && !isFollowed(path)) {
      return "a link";
    }
    if (Files.isDirectory(path)) {
      return Files.isSymbolicLink(path) ? ofFolder(path) : "";
    }
    if (Credentials.areIn(path) || isSecret.test(path)) {
      return SECRET;
    }
    return Files.size(path) > DATA_BYTES && !isSource(path) ? DATA : "";
  }

  /** A link to a folder is followed only inside the project, and not from behind another link. */
  private boolean isFollowed(Path link) throws IOException {
    Path real = project.toRealPath();
    Path target = link.toRealPath();
    if (!Files.isDirectory(link)) {
      return isSource(target) || target.startsWith(real);
    }
    Path folder = link.resolveSibling("");
    Path place = real.resolve(project.relativize(folder));
    return target.startsWith(real)
        && !place.startsWith(target)
        && folder.toRealPath().equals(place);
  }

  private static String ofFolder(Path folder) throws IOException {
    if (ENVIRONMENTS.contains(name(folder)) || hasAny(folder, "pyvenv.cfg", "conda-meta")) {
      return "an environment";
    }
    boolean isRun =
        hasAny(folder, RunFile.CONFIG.toString())
            && hasAny(folder, RunFile.HISTORY.toString(), RunFile.LOCK.toString());
    List<Path> entries = Disk.list(folder);
    return isRun
            || isResult(folder)
            || (!entries.isEmpty() && entries.stream().allMatch(ProjectFiles::isResult))
            || hasAny(folder, ".host", "http-token")
            || (RUNS.contains(name(folder)) && !hasAny(folder, "__init__.py"))
        ? "runs"
        : "";
  }

  /** Whether nas fetch or nas report has written a file or folder. */
  private static boolean isResult(Path path) {
    return switch (name(path)) {
      case "report.html", "figures" -> Files.exists(path.resolveSibling("report.html"));
      case "front" -> hasAny(path, RunFile.FRONT.toString());
      case "best" -> hasAny(path, TrialFileNames.ARCHITECTURE);
      default ->
          hasAny(path, TrialFileNames.ARCHITECTURE)
              && hasAny(path, TrialFileNames.STDOUT, "trial/" + TrialFileNames.STDOUT);
    };
  }

  private static boolean hasAny(Path folder, String... names) {
    return Stream.of(names).map(folder::resolve).anyMatch(Files::exists);
  }

  private static boolean isSource(Path file) {
    return SOURCE.matcher(name(file)).matches();
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }

  private static String ending(Path path) {
    int dot = name(path).lastIndexOf('.');
    return dot < 0 ? "" : name(path).substring(dot);
  }
}
