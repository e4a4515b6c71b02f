package org.actornas.programs.output;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.programs.trial.Scoring;
import org.actornas.programs.trial.TrialSettings;
import org.actornas.protocol.work.Report;

/** Says what was read from both streams of a program that has ended, and what is ambiguous. */
record ReadingReview(
    Scoring scoring,
    PrintedResult stdout,
    PrintedResult stderr,
    EvaluationMethod.StepListener listener) {

  /** Returns the result, with a better explanation if a pattern has found nothing. */
  Report of(Report result) {
    if (result.hasMalfunctioned()) {
      scoring.names().stream()
          .filter(name -> source(name).isEmpty())
          .flatMap(name -> streams().flatMap(stream -> stream.foreignNumber(name).stream()))
          .forEach(number -> listener.rejected(number.text()));
      return scoring.names().stream()
          .filter(name -> source(name).isEmpty())
          .findFirst()
          .filter(scoring.patterns()::containsKey)
          .map(name -> result.explained(unmatched(name)))
          .orElse(result);
    }
    if (!result.hasFailed()) {
      Optional<String> main =
          streams()
              .flatMap(
                  one -> scoring.mainNames().stream().filter(name -> one.source(name).isPresent()))
              .findFirst();
      Stream.concat(main.stream(), scoring.names().stream()).distinct().forEach(this::report);
      checkSteps();
    }
    return result;
  }

  private Stream<PrintedResult> streams() {
    return Stream.of(stdout, stderr);
  }

  private Optional<SourceLine> source(String name) {
    return stdout.source(name).or(() -> stderr.source(name));
  }

  private void report(String name) {
    PrintedResult owner = stdout.source(name).isPresent() ? stdout : stderr;
    SourceLine line = owner.source(name).orElse(null);
    if (line == null) {
      return;
    }
    owner.ambiguity(name, line).ifPresent(listener::rejected);
    line.report(name, listener);
    unreadLast(name, owner, line)
        .or(() -> betweenStreams(name, line))
        .or(() -> apartFromSteps(name, owner, line))
        .map(Ambiguity::text)
        .ifPresent(listener::rejected);
  }

  private Optional<Ambiguity> unreadLast(String name, PrintedResult owner, SourceLine line) {
    return owner
        .unread(name)
        .filter(_ -> scoring.score() == TrialSettings.Score.LAST)
        .map(
            text ->
                new Ambiguity(
                    name,
                    "its pattern last matches a text in place of a number",
                    List.of(line.place(), text),
                    "Let the pattern match only lines with a result"));
  }

  /** The order between the streams is unknown. An object on stdout outranks a log on stderr. */
  private Optional<Ambiguity> betweenStreams(String name, SourceLine line) {
    Double printed = stdout.tally().counted().get(name);
    Double logged = stderr.tally().counted().get(name);
    if (printed == null || logged == null || line.isField() || RivalLines.agree(printed, logged)) {
      return Optional.empty();
    }
    return stderr
        .source(name)
        .map(
            other ->
                new Ambiguity(
                    name,
                    "it differs between stdout and stderr",
                    List.of(line.place(), other.place())));
  }

  private Optional<Ambiguity> apartFromSteps(String name, PrintedResult owner, SourceLine line) {
    boolean isApart =
        scoring.score() == TrialSettings.Score.BEST
            && !owner.tally().equals(stdout.tally().withMain(stderr.tally()))
            && owner.tally().changes(name);
    return Optional.of(
            new Ambiguity(
                name,
                "the first objective is on another stream, so its value at the best step is unknown",
                List.of(line.place()),
                "Print both on stdout"))
        .filter(_ -> isApart);
  }

  private String unmatched(String name) {
    String pattern = "pattern \"%.200s\" of \"%s\"".formatted(scoring.patterns().get(name), name);
    return stdout
        .unread(name)
        .or(() -> stderr.unread(name))
        .map(Place::quote)
        .map(line -> "The group of the %s found no number in the line: %s".formatted(pattern, line))
        .orElse(
            "The program printed no line that matches the %s. It must match within one line of stdout or stderr"
                .formatted(pattern));
  }

  /** Without steps, the best of all printed values could be that of one minibatch. */
  private void checkSteps() {
    boolean areApart = stdout.tally().hasStepsApart(stderr.tally());
    if (!areApart && streams().anyMatch(PrintedResult::hasSteps)) {
      return;
    }
    Optional<String> cause =
        areApart
            ? Optional.of(
                "the steps and the first objective are on different streams, so there is no curve. Print both on stdout")
            : missedSetting();
    boolean changes =
        streams().anyMatch(one -> scoring.mainNames().stream().anyMatch(one.tally()::changes));
    if (scoring.score() == TrialSettings.Score.BEST && changes) {
      listener.rejected(
          "evaluation.score is best, but "
              + cause.orElse(
                  "no step was found, so the best value may be that of one minibatch. Report a step, or set evaluation.step-name or evaluation.step-pattern"));
    } else {
      cause.ifPresent(listener::doubted);
    }
  }

  private Optional<String> missedSetting() {
    if (scoring.patterns().containsKey(scoring.stepName())) {
      return Optional.of(
          "evaluation.step-pattern found no step for the first objective, so there is no curve. Let it match in the objective's line, or in an earlier line of the same stream");
    }
    if (!scoring.stepName().equals(Scoring.DEFAULT.stepName())) {
      return Optional.of(
          "no step \"%s\" comes with the first objective, so there is no curve. Correct evaluation.step-name, or set evaluation.step-pattern"
              .formatted(scoring.stepName()));
    }
    return Optional.empty();
  }
}
