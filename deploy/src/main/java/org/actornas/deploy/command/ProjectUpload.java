package org.actornas.deploy.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.checkpoint.GitView;
import org.actornas.checkpoint.RunFile;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
import org.actornas.programs.command.CommandPaths;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.files.ProjectFiles;
import org.actornas.programs.files.ScriptHash;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.RunState;
import org.actornas.runs.snapshots.SnapshotArchive;
import org.actornas.search.config.ConfigChanges;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.Runs;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.config.StrategyReference;
import org.actornas.search.problem.SentData;
import org.actornas.search.problem.SnapshotKind;
import org.actornas.search.problem.StartFolder;
import org.actornas.search.text.FailureText;
import org.actornas.search.text.Printable;

/** Sends the code and the data of a search to a cluster, and tells the user what it takes. */
final class ProjectUpload {
  private static final int NAMED = 8;
  private static final String OWN_COPY =
      "Each worker node runs its own copy, and a script that differs becomes a warning in the result";

  private final ClusterClient client;
  private final Consumer<String> lines;

  ProjectUpload(ClusterClient client, Consumer<String> lines) {
    this.client = client;
    this.lines = lines;
  }

  /** Returns the versions of the data and the code, by their keys. */
  Map<String, String> send(SearchConfig search, Path project)
      throws CommandException, ClusterException, InterruptedException {
    SentData data = new SentData(search, project);
    return sendBeside(data, new DataUpload(client, lines).send(data));
  }

  private Map<String, String> sendBeside(SentData data, String snapshot)
      throws CommandException, ClusterException, InterruptedException {
    String code =
        sendCode(data.search(), data.project(), snapshot.isEmpty() ? List.of() : data.paths());
    return Map.of(SnapshotKind.CODE.key(), code, SnapshotKind.DATA.key(), snapshot);
  }

  /** Returns the version of the code; empty if the search runs none of the user's. */
  private String sendCode(SearchConfig search, Path project, List<Path> data)
      throws CommandException, ClusterException, InterruptedException {
    try {
      Optional<ProjectFiles> files =
          search.sendsSnapshot() ? Optional.of(chosen(search, project, data)) : Optional.empty();
      List<Path> taken = files.map(ProjectFiles::taken).orElse(List.of());
      ScriptHash script =
          new ScriptHash(
              search.command(),
              project,
              path -> taken.stream().noneMatch(file -> file.startsWith(path)));
      String snapshot =
          files.isEmpty()
              ? ""
              : client.upload(SnapshotArchive.of(project, taken), Optional.empty());
      CodeVersion version = new CodeVersion(snapshot, script.text());
      if (!snapshot.isEmpty()) {
        describe(search, project, files.orElseThrow(), version);
        new CommandPaths(search.command(), project, false)
            .missingScript()
            .or(
                () ->
                    search
                        .run()
                        .ownStrategy()
                        .flatMap(StrategyReference::file)
                        .filter(file -> Files.notExists(project.resolve(file))))
            .ifPresent(
                name ->
                    lines.accept(
                        Diagnostic.warning(
                                "program-missing",
                                "there is no '%s' in %s, so only nodes that have it can run the search"
                                    .formatted(Printable.of(name), project))
                            .line()));
        script
            .fixedPlace()
            .ifPresent(
                place ->
                    lines.accept(
                        Diagnostic.warning(
                                "path-absolute",
                                "the program has '%s', which leads to the node's own files instead of those sent. For code and settings, use relative paths"
                                    .formatted(Printable.of(place)))
                            .line()));
      } else if (files.isPresent()) {
        throw new CommandException(
            ExitCode.CLUSTER_REJECTED,
            "only a core node takes code, and this node is none. Name a core node with --core");
      }
      return version.text();
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "the code in %s can't be read: %s. Name the file in .gitignore, or set evaluation.snapshot = false"
              .formatted(project, FailureText.of(e)),
          e);
    }
  }

  /**
   * Sends the code and the data for a resumed search if the user asks for it, or corrects a failed
   * search in its own folder. Returns the new versions by their keys; none if the search keeps its
   * files.
   *
   * @param run a copy of the run
   */
  Map<String, String> resend(Path run, ConfigChanges changes, boolean isAsked) throws Exception {
    SearchConfig search =
        new ConfigSources().amending(RunFile.CONFIG.in(run), changes).resolve().settings();
    StartFolder start = new StartFolder(search);
    Path project = start.ofCode();
    boolean isOwn = project.equals(search.evaluation().program().folders().start());
    if (isAsked && !search.sendsSnapshot()) {
      throw new CommandException(
          ExitCode.USAGE,
          search.runsUsersCode()
              ? "this search has evaluation.snapshot = false. To send code, add --set evaluation.snapshot=true"
              : "this search runs no program of yours, so it takes no --code");
    }
    if (isAsked && !isOwn) {
      start.requireScript(project, run, "Use --code in the folder that has the file.");
    }
    boolean hasOtherData =
        !search.shipping().data().equals(GivenRun.settings(run).shipping().data());
    if (isAsked || (isOwn && search.runsUsersCode() && Runs.at(run).state() == RunState.FAILED)) {
      SentData data = new SentData(search, project);
      // the Python package deletes its job's file, and a colleague may have only the code
      return hasOtherData || data.missing().isEmpty()
          ? send(search, project)
          : sendBeside(data, search.shipping().sentData().snapshot());
    }
    if (hasOtherData) {
      lines.accept(
          Diagnostic.note(
                  "data-kept",
                  "evaluation.data has changed, but only nas resume --code sends its files")
              .line());
    }
    String snapshot = search.shipping().version().snapshot();
    if (!snapshot.isEmpty()) {
      lines.accept(
          Diagnostic.note(
                  "code-kept",
                  "the search keeps its code %s. nas resume --code sends corrected code"
                      .formatted(snapshot))
              .line());
    }
    return Map.of();
  }

  private ProjectFiles chosen(SearchConfig search, Path project, List<Path> data)
      throws IOException, CommandException {
    GitView.refusal(project)
        .ifPresent(refusal -> lines.accept(Diagnostic.warning("git-failed", refusal).line()));
    Stream<String> choices =
        search.space().decisions().stream()
            .flatMap(decision -> decision.choices().stream())
            .map(String::valueOf);
    List<String> arguments = Stream.concat(search.command().stream(), choices).toList();
    ProjectFiles files = new ProjectFiles(project, client::isTokenFile, data, arguments);
    if (files.excess().isPresent()) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "the code in %s has more than %s, most of it in %s. Name data in evaluation.data, and what the program does not need in .gitignore. If the worker nodes share your folder, set evaluation.snapshot = false"
              .formatted(project, files.excess().orElseThrow(), largest(project, files)));
    }
    String script = new ScriptHash(search.command(), project, files::isCredential).text();
    if (!script.isEmpty()) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "the command uses %s, which holds a key or a password, and so is not sent. Let it read an environment variable, and set that on the worker nodes"
              .formatted(Printable.of(script.replaceFirst("@\\w+$", ""))));
    }
    return files;
  }

  private static String largest(Path project, ProjectFiles files) {
    Map<String, Long> bytes =
        files.taken().stream()
            .collect(
                Collectors.groupingBy(
                    file -> top(project, file),
                    Collectors.summingLong(file -> file.toFile().length())));
    return some(
        bytes.entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .map(Map.Entry::getKey));
  }

  private void describe(
      SearchConfig search, Path project, ProjectFiles files, CodeVersion version) {
    List<Path> taken = files.taken().stream().filter(Files::isRegularFile).toList();
    lines.accept(
        summary(SnapshotKind.CODE, version.snapshot(), SnapshotArchive.of(project, taken), project)
            + ": "
            + some(taken.stream().map(file -> top(project, file))));
    files.leftOut().entrySet().stream()
        .collect(
            Collectors.groupingBy(
                Map.Entry::getValue,
                TreeMap::new,
                Collectors.mapping(
                    one -> project.relativize(one.getKey()).toString(), Collectors.toList())))
        .forEach(
            (reason, paths) ->
                lines.accept("  left out (%s): %s".formatted(reason, some(paths.stream()))));
    if (!version.script().isEmpty()) {
      lines.accept(
          Diagnostic.warning(
                  "code-not-sent",
                  "the command uses %s, which is not sent. %s"
                      .formatted(version.script().replaceFirst("@\\w+$", ""), OWN_COPY))
              .line());
    }
    if (search.evaluation().program().folders().working() == ProgramSettings.WorkingDirectory.START
        && search.hasTrialFolders()) {
      lines.accept(
          Diagnostic.note(
                  "folder-copied",
                  "the program runs in each node's copy of this folder. nas fetch brings only the files that it writes to NAS_TRIAL_DIRECTORY")
              .line());
    }
  }

  /** Says what a snapshot has taken. */
  static String summary(SnapshotKind kind, String snapshot, SnapshotArchive archive, Object place) {
    long files = archive.entries().values().stream().filter(Files::isRegularFile).count();
    return String.format(
        Locale.ROOT,
        "%s %s takes %,d file%s (%,d KiB) from %s",
        kind.label(),
        snapshot,
        files,
        files == 1 ? "" : "s",
        (archive.bytes() + 1023) >> 10,
        place);
  }

  private static String top(Path project, Path file) {
    Path inside = project.relativize(file);
    return inside.getName(0) + (inside.getNameCount() > 1 ? "/" : "");
  }

  private static String some(Stream<String> names) {
    List<String> all = names.distinct().toList();
    return all.stream().limit(NAMED).collect(Collectors.joining(", "))
        + (all.size() > NAMED ? " and %d more".formatted(all.size() - NAMED) : "");
  }
}
