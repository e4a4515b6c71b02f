package org.actornas.deploy.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.recurrent.export.BaseModel;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SentText;
import org.actornas.search.text.FailureText;

/** Sends the text of a search to a cluster, and tells the user what the nodes will read. */
final class TextUpload {
  private TextUpload() {}

  /** Returns the value of {@link SentText#KEY}; empty if this machine has no text to send. */
  static String send(SearchConfig search, ClusterClient client, Consumer<String> lines)
      throws CommandException, ClusterException, InterruptedException {
    try {
      Optional<SentText> found = SentText.of(search);
      List<Path> model = model(search, lines);
      if (found.isEmpty()) {
        return sendAlone(model, client);
      }
      SentText text = found.get();
      boolean fits = text.bytes() + bytes(model) <= CodeVersion.MOST_BYTES;
      String snapshot = fits ? client.upload(SentText.archive(model, found)) : "";
      lines.accept(
          snapshot.isEmpty()
              ? Diagnostic.note(
                      "text-not-sent",
                      "the text is not sent, because %s. Each node needs the same files at %s, at that path relative to its own folder, or at its cluster.corpus-path"
                          .formatted(
                              fits
                                  ? "only a core node takes it"
                                  : "it has more than %d MiB"
                                      .formatted((CodeVersion.MOST_BYTES - bytes(model)) >> 20),
                              search.corpus().path()))
                  .line()
              : String.format(
                  Locale.ROOT,
                  "text %s takes %,d file%s (%,d KiB) from %s",
                  snapshot,
                  text.count(),
                  text.count() == 1 ? "" : "s",
                  (text.bytes() + 1023) >> 10,
                  search.corpus().path()));
      return fits || model.isEmpty()
          ? text.version(snapshot).text()
          : text.versionBeside(sendAlone(model, client)).text();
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

  /** Lists the files of the base model; none if there is no such model, or if it is too large. */
  private static List<Path> model(SearchConfig search, Consumer<String> lines) {
    List<Path> files = search.corpus().base().map(BaseModel::files).orElse(List.of());
    if (bytes(files) <= CodeVersion.MOST_BYTES) {
      return files;
    }
    lines.accept(
        Diagnostic.note(
                "model-not-sent",
                "the model is not sent, because it has more than %d MiB. Each node needs the same files at %s"
                    .formatted(CodeVersion.MOST_BYTES >> 20, search.corpus().base().orElseThrow()))
            .line());
    return List.of();
  }

  private static String sendAlone(List<Path> model, ClusterClient client)
      throws ClusterException, InterruptedException, IOException {
    return model.isEmpty() ? "" : client.upload(SentText.archive(model, Optional.empty()));
  }

  private static long bytes(List<Path> files) {
    return files.stream().mapToLong(file -> file.toFile().length()).sum();
  }
}
