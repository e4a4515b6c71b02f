package org.actornas.deploy.command;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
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
      if (found.isEmpty()) {
        return "";
      }
      SentText text = found.get();
      boolean fits = text.bytes() <= CodeVersion.MOST_BYTES;
      String snapshot = fits ? client.upload(text.archive()) : "";
      lines.accept(
          snapshot.isEmpty()
              ? "note: the text is not sent, because %s. Each node needs the same files at %s, at that path relative to its own folder, or at its cluster.corpus-path"
                  .formatted(
                      fits
                          ? "only a core node takes it"
                          : "it has more than %d MiB".formatted(CodeVersion.MOST_BYTES >> 20),
                      search.corpus().path())
              : String.format(
                  Locale.ROOT,
                  "text %s takes %,d file%s (%,d KiB) from %s",
                  snapshot,
                  text.count(),
                  text.count() == 1 ? "" : "s",
                  (text.bytes() + 1023) >> 10,
                  search.corpus().path()));
      return text.version(snapshot).text();
    } catch (SearchFailedException e) {
      lines.accept(
          "note: the text is not sent, so the nodes need their own copy. " + e.getMessage());
      return "";
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.CORPUS, "the text can't be read: " + FailureText.of(e), e);
    }
  }
}
