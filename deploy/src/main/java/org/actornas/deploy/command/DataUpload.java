package org.actornas.deploy.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
import org.actornas.programs.supernet.Caller;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.snapshots.Credentials;
import org.actornas.runs.snapshots.SnapshotArchive;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SentData;
import org.actornas.search.problem.SnapshotKind;
import org.actornas.search.text.FailureText;
import org.actornas.search.text.Printable;

/** Sends the files that {@code evaluation.data} names to a cluster. */
record DataUpload(ClusterClient client, Consumer<String> lines) {

  /** The Python package keeps its job's file when it reads this. */
  private static final String NOT_SENT = "the data is not sent, because ";

  private static final String REMEDY =
      "If the worker nodes share your folder, set evaluation.snapshot = false";

  /** Returns the value of {@code facts.data}; empty if nothing is sent. */
  String send(SentData data) throws CommandException, ClusterException, InterruptedException {
    SearchConfig search = data.search();
    if (data.names().isEmpty()) {
      return "";
    }
    if (!search.hasCommand() || !search.shipping().snapshot()) {
      String reason =
          search.hasCommand()
              ? "evaluation.snapshot is false"
              : "the workers run no program of yours";
      lines.accept(Diagnostic.note("data-not-sent", NOT_SENT + reason).line());
      return "";
    }
    if (!data.missing().isEmpty()) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "evaluation.data names %s, which is not in %s. It must name files or folders of this machine"
              .formatted(data.missing().get(0), data.project()));
    }
    try {
      return send(SnapshotArchive.of(data.project(), withoutCredentials(data)), data);
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.CONFIGURATION, "evaluation.data can't be read: " + FailureText.of(e), e);
    }
  }

  private List<Path> withoutCredentials(SentData data) throws IOException, CommandException {
    List<Path> sent = new ArrayList<>();
    List<Path> named = data.paths();
    for (Path file : data.files()) {
      String name = Printable.of(data.project().relativize(file).toString());
      if (Files.isDirectory(file) || !(Credentials.areIn(file) || client.isTokenFile(file))) {
        sent.add(file);
      } else if (named.contains(file)) {
        throw new CommandException(
            ExitCode.CONFIGURATION,
            "evaluation.data names %s, which holds a credential, and so is not sent. Put that file into the folder of each worker node, and remove it from this key"
                .formatted(name));
      } else {
        lines.accept("  left out (a credential): " + name);
      }
    }
    return sent;
  }

  private String send(SnapshotArchive archive, SentData data)
      throws CommandException, ClusterException, InterruptedException, IOException {
    if (archive.entries().size() > SentData.MOST_FILES) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "evaluation.data has more than %,d files and folders, which is the limit. Pack them into fewer files. %s",
              SentData.MOST_FILES,
              REMEDY));
    }
    // The job of a Python call may lie in a shared folder without any setting that says so.
    boolean isJob = data.search().caller() != Caller.NONE;
    Optional<Path> largest =
        archive.entries().values().stream()
            .filter(file -> isJob && Files.isRegularFile(file))
            .max(Comparator.comparingLong(file -> file.toFile().length()));
    String snapshot;
    try {
      snapshot = client.upload(archive, largest);
    } catch (ClusterException e) {
      if (e.reason() != ClusterException.Reason.REJECTED || archive.isSmall()) {
        throw e;
      }
      throw new CommandException(
          ExitCode.of(e),
          "evaluation.data %s cannot be sent: %s. %s"
              .formatted(data.names(), e.getMessage(), REMEDY),
          e);
    }
    lines.accept(
        snapshot.isEmpty()
            ? Diagnostic.warning(
                    "data-not-sent",
                    "%sits %d MiB exceed the limit or the free disk of the core node. Each worker node needs %s in %s"
                        .formatted(NOT_SENT, archive.bytes() >> 20, data.names(), data.project()))
                .line()
            : ProjectUpload.summary(SnapshotKind.DATA, snapshot, archive, data.project()));
    return snapshot;
  }
}
