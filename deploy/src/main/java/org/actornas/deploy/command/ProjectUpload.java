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
import org.actornas.programs.files.CodeArchive;
import org.actornas.programs.files.ProjectFiles;
import org.actornas.programs.files.ScriptHash;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.RunState;
import org.actornas.search.config.ConfigChanges;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.Runs;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.config.StrategyReference;
import org.actornas.search.problem.StartFolder;
import org.actornas.search.text.FailureText;
import org.actornas.search.text.Printable;

/** Sends the code of a search to a cluster, and tells the user what it takes. */
final class ProjectUpload {
  /** The key that gets the result of {@link #send}. */
  static final String KEY = "nas.run.code";

  private static final int NAMED = 8;
  private static final String OWN_COPY =
      "Each worker node runs its own copy, and a script that differs becomes a warning in the result";

  private final ClusterClient client;
  private final Consumer<String> lines;

  ProjectUpload(ClusterClient client, Consumer<String> lines) {
    this.client = client;
    this.lines = lines;
  }

  /** Returns the version of the code; empty if the search runs none of the user's. */
  String send(SearchConfig search, Path project)
      throws CommandException, ClusterException, InterruptedException {
    try {
      Optional<ProjectFiles> files = search.sendsSnapshot() ? chosen(project) : Optional.empty();
      List<Path> taken = files.map(ProjectFiles::taken).orElse(List.of());
      ScriptHash script =
          new ScriptHash(
              search.command(),
              project,
              path -> taken.stream().noneMatch(file -> file.startsWith(path)));
      String snapshot = files.isEmpty() ? "" : client.upload(CodeArchive.of(project, taken));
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
        lines.accept(
            Diagnostic.warning(
                    "code-not-sent",
                    "the code is not sent, because only a core node takes it. " + OWN_COPY)
                .line());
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
   * Sends the code for a resumed search if the user asks for it, or corrects a failed search in its
   * own folder. Returns the new version; empty if the search keeps its code.
   *
   * @param run a copy of the run
   */
  Optional<String> resend(Path run, ConfigChanges changes, boolean isAsked) throws Exception {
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
    if (isAsked || (isOwn && search.runsUsersCode() && Runs.at(run).state() == RunState.FAILED)) {
      return Optional.of(send(search, project));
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
    return Optional.empty();
  }

  private Optional<ProjectFiles> chosen(Path project) throws IOException {
    GitView.refusal(project)
        .ifPresent(refusal -> lines.accept(Diagnostic.warning("git-failed", refusal).line()));
    ProjectFiles files = new ProjectFiles(project, client::isTokenFile);
    files
        .excess()
        .ifPresent(
            limit ->
                lines.accept(
                    Diagnostic.warning(
                            "code-not-sent",
                            "the code is not sent, because %s has more than %s, most of it in %s. %s. To send the code, name the rest in .gitignore"
                                .formatted(project, limit, largest(project, files), OWN_COPY))
                        .line()));
    return Optional.of(files).filter(all -> all.excess().isEmpty());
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
        String.format(
            Locale.ROOT,
            "code %s takes %,d file%s (%,d KiB) from %s: %s",
            version.snapshot(),
            taken.size(),
            taken.size() == 1 ? "" : "s",
            (files.bytes() + 1023) >> 10,
            project,
            some(taken.stream().map(file -> top(project, file)))));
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
