package org.actornas.deploy.command;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.actornas.checkpoint.Disk;
import org.actornas.cluster.client.ClusterException;
import org.actornas.deploy.study.SearchFolders;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.web.RunPages;
import org.actornas.web.RunSummary;
import org.jspecify.annotations.Nullable;

/**
 * The runs of a cluster, for commands that also take local runs. These commands read temporary
 * copies, which have a run's settings and results.
 */
final class ClusterRuns implements Closeable {
  private final ClusterOptions cluster;
  private @Nullable Path copies;

  /** The answer to {@code GET /api/runs}. */
  record Listed(List<RunSummary> runs) {}

  ClusterRuns(ClusterOptions cluster) {
    this.cluster = cluster;
  }

  /** Returns all runs, the latest one last. */
  static List<RunSummary> list(ClusterOptions cluster)
      throws CommandException, ClusterException, InterruptedException {
    List<RunSummary> runs =
        new ArrayList<>(cluster.client().get("runs", List.of(), Listed.class).runs());
    Collections.reverse(runs);
    return runs;
  }

  /** Looks up a run. A missing one has the same exit code as on this machine. */
  static RunSummary find(ClusterOptions cluster, GivenRun given)
      throws CommandException, InterruptedException {
    String run = given.search();
    String local =
        cluster.isOnCommandLine()
            ? ""
            : "%s is not the folder of a run on this machine, and ".formatted(run);
    try {
      return cluster
          .client()
          .get("runs", List.of(Map.entry("run", run)), Listed.class)
          .runs()
          .stream()
          .findFirst()
          .orElseThrow(
              () ->
                  new CommandException(
                      ExitCode.UNREADABLE_RUN,
                      "%sthe cluster at %s has no run %s"
                          .formatted(local, cluster.address(), run)));
    } catch (ClusterException e) {
      throw new CommandException(
          cluster.isOnCommandLine() ? ExitCode.of(e) : ExitCode.UNREADABLE_RUN,
          local + e.getMessage(),
          e);
    }
  }

  /** Returns the folder of a copy, which exists until {@link #close}. */
  Path copy(GivenRun given)
      throws CommandException, ClusterException, IOException, InterruptedException {
    find(cluster, given);
    return download(given.search());
  }

  /** Returns the {@link #copy} of a run, or those of the finished searches of a study. */
  List<Path> copyAll(GivenRun given, Consumer<String> notes)
      throws CommandException,
          ClusterException,
          SearchFailedException,
          IOException,
          InterruptedException {
    try {
      find(cluster, given);
    } catch (CommandException missing) {
      // only a cluster that has answered can have a study of this name
      List<Path> searches = missing.getCause() == null ? ofStudy(given.search(), notes) : List.of();
      if (searches.isEmpty()) {
        throw missing;
      }
      return SearchFolders.distinct(searches, notes);
    }
    return List.of(download(given.search()));
  }

  private List<Path> ofStudy(String name, Consumer<String> notes)
      throws CommandException,
          ClusterException,
          SearchFailedException,
          IOException,
          InterruptedException {
    List<Path> finished = new ArrayList<>();
    List<String> open = new ArrayList<>();
    for (String run : list(cluster).stream().map(RunSummary::run).sorted().toList()) {
      if (run.startsWith(name + "-")
          && SearchConfig.Run.isId(run)
          && GivenRun.settings(download(run)).study().name().equals(name)) {
        if (RunDirectory.isComplete(download(run))) {
          finished.add(download(run));
        } else {
          open.add(run);
        }
      }
    }
    if (!open.isEmpty()) {
      if (finished.isEmpty()) {
        throw new CommandException(
            ExitCode.UNREADABLE_RUN, "no search of the study %s has finished yet".formatted(name));
      }
      notes.accept(
          Diagnostic.note(
                  "searches-unfinished",
                  "the report lacks the unfinished searches " + String.join(", ", open))
              .line());
    }
    return finished;
  }

  /** Returns the {@link #copy} of a run that is known to exist. */
  Path download(String run)
      throws CommandException, ClusterException, IOException, InterruptedException {
    if (copies == null) {
      copies = Files.createTempDirectory("nas-runs-").toRealPath();
    }
    Path copy = copies.resolve(run);
    if (Files.notExists(copy)) {
      try (FetchedFolder folder = FetchedFolder.at(copy)) {
        folder.fetch(cluster.client(), "record", List.of(Map.entry("run", run)), "record");
      }
    }
    return copy;
  }

  /** Returns the folder of a run on the core node. */
  Path original(GivenRun given) throws CommandException, ClusterException, InterruptedException {
    return Path.of(
        cluster.client().get("place", List.of(), RunPages.Place.class).folder(), given.search());
  }

  /** Replaces the paths of the copies in a text by the names of the runs. */
  String named(String text) {
    return copies == null ? text : text.replace(copies + "/", "");
  }

  CommandException named(Exception failure) {
    return new CommandException(
        ExitCode.of(failure), named(String.valueOf(failure.getMessage())), failure);
  }

  @Override
  public void close() throws IOException {
    if (copies != null) {
      Disk.deleteAll(copies);
    }
  }
}
