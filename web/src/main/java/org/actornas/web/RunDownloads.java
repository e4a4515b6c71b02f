package org.actornas.web;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.MediaTypes;
import akka.http.javadsl.model.StatusCodes;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.trial.Ranking;
import org.actornas.runs.ChoicesFile;
import org.actornas.runs.Run;
import org.actornas.runs.RunFacts;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.RunState;
import org.actornas.runs.SmallerModelFiles;
import org.actornas.runs.UnreadableRunException;
import org.actornas.search.recorder.PolicyFile;
import org.actornas.web.Requests.MissingException;
import org.actornas.web.ZippedFolder.Portion;

/** Serves parts of a run as ZIP files. Each has one folder at its top. */
final class RunDownloads {
  /** In these states, best/ is missing, half written, or left from before a resume. */
  private static final Set<RunState> OPEN =
      Set.of(RunState.QUEUED, RunState.RUNNING, RunState.PAUSED);

  /**
   * What the readers of a run need. Folders come empty, because readers only ask whether they
   * exist. The state comes first, so that a run that looks finished has all its lines.
   */
  private static final List<RunFile> RECORD =
      List.of(
          RunFile.CLUSTER_SEARCH,
          RunFile.FACTS,
          RunFile.CONFIG,
          RunFile.CORPUS,
          RunFile.EPOCHS,
          RunFile.TRAINING_CURVE,
          RunFile.HISTORY,
          RunFile.BEST_ARCHITECTURE,
          RunFile.FINALS_RESULT,
          RunFile.TRAINING_RESULT,
          RunFile.SAMPLES,
          RunFile.EVALUATIONS,
          RunFile.CHECKPOINTS,
          RunFile.POLICY);

  private RunDownloads() {}

  static boolean isReady(Path run, RunState state) {
    return !OPEN.contains(state)
        && Files.isDirectory(RunFile.BEST.in(run), NOFOLLOW_LINKS)
        && Files.isRegularFile(RunFile.BEST_ARCHITECTURE.in(run), NOFOLLOW_LINKS);
  }

  /** The folder best/, with pareto.csv, and with the files of the best trial in trial/. */
  static HttpResponse best(Run run) throws IOException, MissingException {
    RunState state = run.state();
    if (!isReady(run.folder(), state)) {
      throw new MissingException(
          OPEN.contains(state)
              ? "search %s has no result yet: it is %s. It writes its result when it finishes or is stopped. nas fetch --latest takes a model that is still training"
                  .formatted(run.name(), state.label())
              : "the %s search %s has no result: %s is missing"
                  .formatted(state.label(), run.name(), RunFile.BEST_ARCHITECTURE));
    }
    return zip(run.name() + "-best", result(run), false);
  }

  private static List<Portion> result(Run run) throws IOException {
    Path folder = run.folder().toRealPath();
    List<Portion> portions = new ArrayList<>();
    portions.add(Portion.whole("best", RunFile.BEST.in(folder)));
    portions.add(Portion.whole("best/" + RunFile.FRONT, RunFile.FRONT.in(folder)));
    bestTrial(run)
        .ifPresent(
            best ->
                portions.add(Portion.whole("best/trial", RunFile.evaluation(folder, best.step()))));
    return portions;
  }

  /**
   * As {@link #best}, with the latest model if the training is unfinished.
   *
   * @param isRequired whether to take it from a running search too, and to fail without it
   */
  static HttpResponse withLatest(Run run, LatestExports exports, boolean isRequired)
      throws IOException, MissingException, InterruptedException {
    RunState state = run.state();
    if (OPEN.contains(state)
        ? !isRequired
        : state == RunState.FINISHED || Files.exists(RunFile.TRAINING_RESULT.in(run.folder()))) {
      return best(run);
    }
    Optional<Path> model;
    try {
      model = exports.await(run);
    } catch (TimeoutException e) {
      return HttpResponse.create().withStatus(StatusCodes.ACCEPTED);
    }
    if (model.isEmpty() && isRequired) {
      throw new MissingException(
          "search %s has no model yet. Try again when a model has trained for a while"
              .formatted(run.name()));
    }
    if (model.isEmpty()) {
      return best(run);
    }
    List<Portion> portions =
        new ArrayList<>(List.of(Portion.whole("best", model.get().toRealPath())));
    if (isReady(run.folder(), state)) {
      portions.addAll(result(run));
    }
    return zip(run.name() + "-latest", portions, false);
  }

  private static Optional<Ranking.Entry> bestTrial(Run run) {
    try {
      RunSnapshot record = run.read();
      return record.ranksAllTrials() ? record.ranking().best() : Optional.empty();
    } catch (UnreadableRunException e) {
      return Optional.empty(); // a damaged history must not keep the user from best/
    }
  }

  /** A folder for each trial of the Pareto front, and pareto.csv if it is up to date. */
  static HttpResponse front(Run run) throws IOException, MissingException, UnreadableRunException {
    RunSnapshot record = run.read();
    if (record.front().isEmpty()) {
      throw new MissingException(
          "search %s has no Pareto front: %s"
              .formatted(
                  run.name(),
                  record.objectives().others().isEmpty()
                      ? "it has only one objective"
                      : "no trial is complete and meets the constraints"));
    }
    List<Portion> portions = new ArrayList<>();
    for (Ranking.Entry member : record.front()) {
      portions.add(Portion.whole("front/" + member.step(), folderOf(run, member.step())));
    }
    if (RunFacts.exist(run.folder()) && !OPEN.contains(record.state())) {
      portions.add(
          Portion.whole("front/" + RunFile.FRONT, RunFile.FRONT.in(run.folder().toRealPath())));
    }
    return zip(run.name() + "-front", portions, false);
  }

  /** The folder of a trial, which may still be running. */
  static HttpResponse trial(Run run, long trial)
      throws IOException, MissingException, UnreadableRunException {
    String name = "trial-" + trial;
    return zip(run.name() + "-" + name, List.of(Portion.whole(name, folderOf(run, trial))), true);
  }

  private static Path folderOf(Run run, long trial)
      throws IOException, MissingException, UnreadableRunException {
    Optional<Path> folder = TrialFolder.of(run, trial);
    if (folder.isEmpty()) {
      throw new MissingException(TrialFolder.whyMissing(run, trial));
    }
    return folder.get();
  }

  /**
   * What another machine needs to train the result further or to resume the search. No code and no
   * text.
   */
  static HttpResponse copy(Run run) throws IOException, MissingException {
    if (OPEN.contains(run.state())) {
      throw new MissingException(
          "search %s is %s. Stop it first, or wait for its end"
              .formatted(run.name(), run.state().label()));
    }
    Path folder = run.folder().toRealPath();
    Stream<Path> files =
        Stream.of(
                RunFile.CONFIG,
                RunFile.PLAN,
                RunFile.CORPUS,
                RunFile.TEXT_FILES,
                RunFile.FACTS,
                RunFile.HISTORY,
                RunFile.EPOCHS,
                RunFile.TRAINING_CURVE,
                RunFile.FRONT,
                RunFile.CURVES,
                RunFile.CHECKPOINTS,
                RunFile.BEST)
            .map(file -> file.in(folder));
    return zip(
        run.name(),
        Stream.concat(files, Stream.of(RunFile.copies(folder)))
            .map(file -> Portion.whole("run/" + folder.relativize(file), file))
            .toList(),
        false);
  }

  /** The settings and results, and the policy that the report measures. No code and no model. */
  static HttpResponse record(Run run) throws IOException {
    Path folder = run.folder().toRealPath();
    List<Path> files = new ArrayList<>(RECORD.stream().map(file -> file.in(folder)).toList());
    files.add(ChoicesFile.in(folder));
    try {
      files.addAll(SmallerModelFiles.files(folder));
    } catch (DamagedFileException e) {
      // the reader of the copy names the damage
    }
    try {
      if (Files.isRegularFile(RunFile.POLICY.in(folder), NOFOLLOW_LINKS)) {
        files.addAll(new PolicyFile(folder).files());
      }
    } catch (DamagedFileException e) {
      // as above
    }
    return zip(
        run.name() + "-record",
        files.stream()
            .map(file -> new Portion("record/" + folder.relativize(file), file, 0))
            .toList(),
        true);
  }

  private static HttpResponse zip(String name, List<Portion> portions, boolean mayChange) {
    // Akka reads a resource on its dispatcher for blocking calls, and only as fast as the client
    Source<ByteString, ?> zip =
        Source.unfoldResource(
                () -> new ZippedFolder(portions, mayChange),
                ZippedFolder::next,
                ZippedFolder::close)
            .map(ByteString::fromArrayUnsafe);
    return HttpResponse.create()
        .withEntity(HttpEntities.createChunked(MediaTypes.APPLICATION_ZIP.toContentType(), zip))
        .addHeader(Requests.attachment(name + ".zip"));
  }
}
