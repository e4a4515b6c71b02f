package org.actornas.deploy.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
import org.actornas.languagemodel.export.BaseModel;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.snapshots.SnapshotArchive;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SentText;
import org.actornas.search.problem.SnapshotKind;
import org.actornas.search.text.FailureText;

/** Sends the text of a search to a cluster, and tells the user what the nodes will read. */
final class TextUpload {
  private TextUpload() {}

  /** Returns the value of {@link SentText#KEY}; empty if this machine has no text to send. */
  static String send(SearchConfig search, ClusterClient client, Consumer<String> lines)
      throws CommandException, ClusterException, InterruptedException {
    try {
      Optional<SentText> found = SentText.of(search);
      List<Path> model = search.corpus().base().map(BaseModel::files).orElse(List.of());
      if (found.isEmpty()) {
        return sendAlone(search, model, client, lines);
      }
      SentText text = found.get();
      Attempt attempt = Attempt.of(SentText.archive(model, found), client);
      String beside = attempt.isSent() ? "" : sendAlone(search, model, client, lines);
      SnapshotArchive alone = SentText.archive(List.of(), found);
      if (!attempt.isSent() && beside.isEmpty() && !model.isEmpty()) {
        attempt = Attempt.of(alone, client);
      }
      lines.accept(
          attempt.isSent()
              ? ProjectUpload.summary(
                  SnapshotKind.TEXT, attempt.snapshot(), alone, search.corpus().path())
              : Diagnostic.note(
                      "text-not-sent",
                      "the text is not sent, because %s. Each node needs the same files at %s, at that path relative to its own folder, or at its cluster.corpus-path"
                          .formatted(attempt.refusal(), search.corpus().path()))
                  .line());
      return (beside.isEmpty() ? text.version(attempt.snapshot()) : text.versionBeside(beside))
          .text();
    } catch (SearchFailedException e) {
      lines.accept(
          Diagnostic.note(
                  "text-not-sent",
                  "the text is not sent, so the nodes need their own copy. " + e.getMessage())
              .line());
      return "";
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.CORPUS, "the text can't be read: " + FailureText.of(e), e);
    }
  }

  private static String sendAlone(
      SearchConfig search, List<Path> model, ClusterClient client, Consumer<String> lines)
      throws ClusterException, InterruptedException, IOException {
    if (model.isEmpty()) {
      return "";
    }
    Attempt attempt = Attempt.of(SentText.archive(model, Optional.empty()), client);
    if (!attempt.isSent()) {
      lines.accept(
          Diagnostic.note(
                  "model-not-sent",
                  "the model is not sent, because %s. Each node needs the same files at %s"
                      .formatted(attempt.refusal(), search.corpus().base().orElseThrow()))
              .line());
    }
    return attempt.snapshot();
  }

  /** An upload that may fail for its size, because the nodes can have copies of their own. */
  private record Attempt(String snapshot, String refusal) {
    static Attempt of(SnapshotArchive archive, ClusterClient client)
        throws ClusterException, InterruptedException, IOException {
      try {
        return new Attempt(client.upload(archive, Optional.empty()), "only a core node takes it");
      } catch (ClusterException e) {
        if (e.reason() != ClusterException.Reason.REJECTED || archive.isSmall()) {
          throw e;
        }
        return new Attempt("", String.valueOf(e.getMessage()));
      }
    }

    boolean isSent() {
      return !snapshot.isEmpty();
    }
  }
}
