package org.actornas.web;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.MediaTypes;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.Run;
import org.actornas.runs.RunState;
import org.actornas.web.Requests.MissingException;

/** Serves the folder best/ of a run as a ZIP file, and adds its pareto.csv. */
final class BestDownload {
  /** In these states, best/ is missing, half written, or left from before a resume. */
  private static final Set<RunState> OPEN =
      Set.of(RunState.QUEUED, RunState.RUNNING, RunState.PAUSED);

  private BestDownload() {}

  static boolean isReady(Path run, RunState state) {
    return !OPEN.contains(state)
        && Files.isDirectory(RunFile.BEST.in(run), NOFOLLOW_LINKS)
        && Files.isRegularFile(RunFile.BEST_ARCHITECTURE.in(run), NOFOLLOW_LINKS);
  }

  static HttpResponse of(Run run) throws IOException, MissingException {
    RunState state = run.state();
    if (!isReady(run.folder(), state)) {
      throw new MissingException(
          OPEN.contains(state)
              ? "search %s has no result yet: it is %s. It writes its result when it finishes or is stopped"
                  .formatted(run.name(), state.label())
              : "the %s search %s has no result: %s is missing"
                  .formatted(state.label(), run.name(), RunFile.BEST_ARCHITECTURE));
    }
    // Akka reads a resource on its dispatcher for blocking calls, and only as fast as the client
    Source<ByteString, ?> zip =
        Source.unfoldResource(
                () ->
                    new ZippedFolder(RunFile.BEST.in(run.folder()), RunFile.FRONT.in(run.folder())),
                ZippedFolder::next,
                ZippedFolder::close)
            .map(ByteString::fromArrayUnsafe);
    return HttpResponse.create()
        .withEntity(HttpEntities.createChunked(MediaTypes.APPLICATION_ZIP.toContentType(), zip))
        .addHeader(Requests.attachment(run.name() + "-best.zip"));
  }
}
