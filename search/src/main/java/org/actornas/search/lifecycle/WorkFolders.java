package org.actornas.search.lifecycle;

import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.Sha256;
import org.actornas.programs.files.CodeFolder;
import org.actornas.programs.files.TrialFiles;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.snapshots.SnapshotArchive;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchProgram;
import org.actornas.search.problem.SentData;
import org.actornas.search.problem.SentText;
import org.actornas.search.problem.SnapshotKind;
import org.actornas.search.problem.StartFolder;
import org.actornas.transfer.FolderArchive;
import org.actornas.transfer.FolderCopier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that a worker node keeps for the runs of its cluster: snapshots and unfinished trials.
 * Each run has a folder that is named after its identity. Thread-safe; calls block.
 */
public final class WorkFolders {
  private static final Logger LOG = LoggerFactory.getLogger(WorkFolders.class);

  private final Path folder;

  /** The snapshot of the search that this node has prepared last. */
  private Optional<CodeFolder> code = Optional.empty();

  /** The runs that were prepared since the last review, so that a stage may be out of date. */
  private final Set<String> prepared = ConcurrentHashMap.newKeySet();

  /** The stage for which each run's folder was tidied. */
  private final Map<String, SearchStage> tidied = new HashMap<>();

  /**
   * @param cluster names the cluster, because the nodes of several may share a folder of runs
   */
  public WorkFolders(Path runs, String cluster) {
    this.folder =
        runs.resolve(".work").resolve(Sha256.brief(cluster.getBytes(StandardCharsets.UTF_8)));
  }

  public Path of(String identity) {
    return folder.resolve(identity);
  }

  /**
   * Unpacks a search's code and data, if they were sent, and checks that this node can start its
   * program.
   *
   * @param run the folder in which this node's workers write
   * @return the settings that say where the program's files are on this node, as HOCON
   */
  public String prepare(SearchConfig search, String identity, Path run, FolderCopier leader)
      throws SearchFailedException, IOException {
    prepared.add(identity);
    StartFolder start = new StartFolder(search);
    Path submitted = search.evaluation().program().folders().start();
    String snapshot = search.shipping().version().snapshot();
    Path project = start.onNode();
    List<String> command = search.command();
    boolean hasData = SnapshotKind.DATA.isSent(search);
    if (search.hasCommand() && (hasData || !snapshot.isEmpty())) {
      Path data = SnapshotKind.DATA.unpacked(search, of(identity));
      String name = leader.node() + "-" + snapshot + (hasData ? "-" + data.getFileName() : "");
      CodeFolder copy =
          new CodeFolder(
              RunFile.CODE.in(of(identity)).resolve(name), submitted, start.besideSnapshot());
      Map<Path, Path> links = new HashMap<>();
      try {
        if (hasData) {
          install(SnapshotKind.DATA, search, identity, run, leader);
          new SentData(search, data).names().forEach(path -> links.put(path, data.resolve(path)));
        }
        if (!use(copy)) {
          fetch(
              SnapshotKind.CODE,
              search,
              identity,
              run,
              leader,
              (archive, scratch) -> unpack(copy, archive, links));
        }
      } catch (ArrivingSnapshot.DiskTooSmallException e) {
        throw withoutRoom(e);
      }
      project = copy.project();
      command =
          command.stream().map(word -> inCopy(word, submitted, copy.project(), data)).toList();
    }
    SearchProgram.require(search, project, command);
    start.requireScript(
        project,
        run,
        snapshot.isEmpty()
            ? "Copy the program's files to this node."
            : "The submitted code lacks it too. Check its name, or copy it to the folder in which this node starts.");
    return "nas.%s = %s\nnas.evaluation.command = %s\n"
        .formatted(
            StartFolder.KEY,
            ConfigUtil.quoteString(project.toString()),
            command.stream().map(ConfigUtil::quoteString).toList());
  }

  /**
   * Downloads a search's text and base model if they were sent, and lets it read them.
   *
   * @param run as in {@link #prepare}
   */
  public SearchConfig withText(SearchConfig search, String identity, Path run, FolderCopier leader)
      throws IOException, SearchFailedException {
    if (!SentText.isNeeded(RunFile.TEXT.in(run), search)
        || Files.exists(SnapshotKind.TEXT.unpacked(search, run))) {
      return SentText.readFrom(RunFile.TEXT.in(run), search);
    }
    try {
      install(SnapshotKind.TEXT, search, identity, run, leader);
      return SentText.readFrom(RunFile.TEXT.in(of(identity)), search);
    } catch (ArrivingSnapshot.DiskTooSmallException e) {
      if (Files.notExists(Path.of(search.corpus().path()))) {
        throw withoutRoom(e);
      }
      return search; // the leader rejects this node if its own copy differs
    }
  }

  private static SearchFailedException withoutRoom(ArrivingSnapshot.DiskTooSmallException e) {
    return new SearchFailedException(
        SearchFailedException.Reason.FILES, String.valueOf(e.getMessage()), e);
  }

  /** Unpacks text or data, unless this node has them. */
  private void install(
      SnapshotKind kind, SearchConfig search, String identity, Path run, FolderCopier leader)
      throws IOException, SearchFailedException {
    Path unpacked = kind.unpacked(search, of(identity));
    if (Files.notExists(unpacked)) {
      fetch(
          kind,
          search,
          identity,
          run,
          leader,
          (archive, scratch) -> SnapshotArchive.install(archive, scratch, unpacked));
    }
  }

  private interface Unpacking {
    void from(Path archive, Path scratch) throws IOException;
  }

  /** The download holds no lock, because a leader that has vanished may never answer. */
  private void fetch(
      SnapshotKind kind,
      SearchConfig search,
      String identity,
      Path run,
      FolderCopier leader,
      Unpacking unpacking)
      throws IOException, SearchFailedException {
    try (ArrivingSnapshot arriving = new ArrivingSnapshot(kind, search, leader, of(identity))) {
      Path archive = arriving.archive(run);
      synchronized (this) {
        unpacking.from(archive, arriving.scratch());
      }
    } finally {
      prepared.add(identity); // the search may have ended meanwhile
    }
  }

  private void unpack(CodeFolder copy, Path archive, Map<Path, Path> data) throws IOException {
    if (!use(copy)) {
      copy.unpack(archive, data);
      copy.link();
    }
  }

  /** Returns whether the copy is ready. */
  private synchronized boolean use(CodeFolder copy) throws IOException {
    code = Optional.of(copy);
    if (copy.isUnpacked()) {
      copy.link();
    }
    return copy.isUnpacked();
  }

  /** Lets an absolute path of the user's machine name the snapshot's file, if there is one. */
  private static String inCopy(String word, Path submitted, Path project, Path data) {
    int at = word.indexOf('=') + 1;
    if (!submitted.isAbsolute() || !word.startsWith(submitted + "/", at)) {
      return word;
    }
    Path file = project.resolve(submitted.relativize(Path.of(word.substring(at))));
    return (Files.isRegularFile(file) && CodeFolder.has(project, file))
            || CodeFolder.has(data, file)
        ? word.substring(0, at) + file
        : word;
  }

  /**
   * Lets the snapshot see data that has arrived, and returns the identities of all runs with files.
   */
  public synchronized List<String> review() {
    tidied.keySet().removeAll(prepared);
    prepared.clear();
    try {
      if (code.isPresent() && code.get().isUnpacked()) {
        code.get().link();
      }
      return list(folder).stream().map(run -> String.valueOf(run.getFileName())).toList();
    } catch (IOException e) {
      LogEvent.FOLDER_NOT_TIDIED.log(LOG, folder, e.toString());
      code = Optional.empty();
      return List.of();
    }
  }

  /**
   * Deletes what a run no longer needs. Files that the core node lacks stay until the run is gone.
   */
  public synchronized void tidy(String identity, SearchStage stage) {
    Path run = of(identity);
    if (prepared.contains(identity) || tidied.put(identity, stage) == stage || stage.isOpen()) {
      return;
    }
    try {
      if (stage == SearchStage.NONE) {
        Disk.deleteAny(run);
      } else {
        free(run, stage == SearchStage.FINISHED);
      }
    } catch (NoSuchFileException | UncheckedIOException e) {
      tidied.remove(identity); // another node of this machine deletes the same files
    } catch (IOException e) {
      LogEvent.FOLDER_NOT_TIDIED.log(LOG, run, e.toString());
    }
  }

  private static void free(Path run, boolean isFinished) throws IOException {
    // After a rename, a kill cannot leave a part that looks complete.
    Path trash = run.resolve(".trash");
    Disk.deleteAny(trash);
    for (Path sent :
        List.of(run.resolve(ArrivingSnapshot.FOLDER), RunFile.TEXT.in(run), RunFile.DATA.in(run))) {
      if (Files.exists(sent)) {
        Files.move(sent, trash);
        Disk.deleteAll(trash);
      }
    }
    for (Path copy : list(RunFile.CODE.in(run))) {
      CodeFolder.free(copy);
    }
    for (Path trial : list(RunFile.EVALUATIONS.in(run))) {
      List<Path> files = FolderArchive.files(trial);
      boolean isOnlyHere =
          String.valueOf(trial.getFileName()).startsWith("program-")
              || files.stream().anyMatch(file -> file.endsWith(TrialFiles.LEFT));
      if (files.isEmpty() || (isFinished && !isOnlyHere)) {
        Disk.deleteAll(trial);
      }
    }
    if (FolderArchive.files(run).isEmpty()) {
      Disk.deleteAll(run);
    } else {
      LogEvent.FILES_KEPT.log(LOG, run);
    }
  }

  private static List<Path> list(Path folder) throws IOException {
    return Files.isDirectory(folder) ? Disk.list(folder) : List.of();
  }
}
