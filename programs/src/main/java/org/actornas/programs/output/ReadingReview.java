package org.actornas.programs.output;

import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.programs.trial.Scoring;
import org.actornas.programs.trial.TrialSettings;
import org.actornas.protocol.work.Report;

/** Says what was read from both streams of a program that has ended, and what was not. */
record ReadingReview(
    Scoring scoring,
    PrintedResult stdout,
    PrintedResult stderr,
    EvaluationMethod.StepListener listener) {

  /** Returns the result, with a better explanation if a pattern has found nothing. */
  Report of(Report result) {
    if (result.hasMalfunctioned()) {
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
      missingSteps().ifPresent(listener::doubted);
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
    source(name).ifPresent(line -> line.report(name, listener));
    PrintedResult owner = stdout.source(name).isPresent() ? stdout : stderr;
    if (scoring.score() == TrialSettings.Score.LAST && owner.unread(name).isPresent()) {
      listener.doubted(
          "the last line for the pattern of \"%s\" has nan or a text in place of the number, so another value counts. Let the group match nan too, as ([^ ]+) does, and the pattern only lines with a result"
              .formatted(name));
    }
  }

  private String unmatched(String name) {
    String pattern = "pattern \"%.200s\" of \"%s\"".formatted(scoring.patterns().get(name), name);
    return stdout
        .unread(name)
        .or(() -> stderr.unread(name))
        .map(line -> "The group of the %s found no number in the line: %s".formatted(pattern, line))
        .orElse(
            "The program printed no line that matches the %s. It must match within one line of stdout or stderr"
                .formatted(pattern));
  }

  private Optional<String> missingSteps() {
    if (streams().anyMatch(PrintedResult::hasSteps)
        || stdout.tally().hasStepsApart(stderr.tally())) {
      return Optional.empty();
    }
    if (scoring.patterns().containsKey(scoring.stepName())) {
      return Optional.of(
          "evaluation.step-pattern found no step for the first objective, so there is no curve. Let it match in the objective's line, or in an earlier line of the same stream");
    }
    if (!scoring.stepName().equals(Scoring.DEFAULT.stepName())) {
      return Optional.of(
          "no step \"%s\" comes with the first objective, so there is no curve. Correct evaluation.step-name, or set evaluation.step-pattern"
              .formatted(scoring.stepName()));
    }
    boolean changes =
        streams().anyMatch(one -> scoring.mainNames().stream().anyMatch(one.tally()::changes));
    return scoring.score() == TrialSettings.Score.BEST && changes
        ? Optional.of(
            "evaluation.score is best, but no step was found, so the best of all printed values counts, even that of one minibatch. Report a step, or set evaluation.step-name or evaluation.step-pattern")
        : Optional.empty();
  }
}
