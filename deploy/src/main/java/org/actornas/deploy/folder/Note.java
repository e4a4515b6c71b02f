package org.actornas.deploy.folder;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.analysis.evidence.Candidate;
import org.actornas.controller.recorder.EpochsFile;
import org.actornas.controller.search.Metric;
import org.actornas.controller.search.SearchHealth;
import org.actornas.controller.strategy.StrategyName;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.status.NumberText;
import org.actornas.protocol.status.Quality;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;

/**
 * A sentence about the results of a run so far.
 *
 * @param kind {@code good}, {@code bad} or {@code info}
 */
public record Note(String kind, String text) {
  /**
   * Returns the reasons to doubt a run's result, as the summary lists them. They are the bad notes
   * {@linkplain #about about} the run, except the trend of its means, which may be chance.
   */
  public static List<String> doubts(RunSnapshot record) {
    return notes(record, Optional.empty()).stream()
        .filter(note -> note.kind.equals("bad"))
        .map(Note::text)
        .toList();
  }

  /** Returns notes on a run's results, most important first. */
  public static List<Note> about(RunSnapshot record) {
    return notes(record, trend(record));
  }

  private static List<Note> notes(RunSnapshot record, Optional<Note> trend) {
    List<Note> notes = new ArrayList<>();
    record.sharedCorpus().ifPresent(text -> quality(record, text).ifPresent(notes::add));
    if (measured(record).size() > 1
        && SearchHealth.hasCollapsed(record.latest(Metric.MEAN_ENTROPY))) {
      notes.add(
          new Note("bad", "The policy has collapsed: it samples almost only one architecture."));
    } else {
      trend.ifPresent(notes::add);
    }
    if (record.isByProgram()) {
      failures(record.history()).ifPresent(notes::add);
      Ranking results = Objectives.REWARD.rank(record.history());
      results.best().flatMap(Note::incomplete).ifPresent(text -> notes.add(new Note("bad", text)));
      if (record.state() == RunState.FINISHED && results.covers(record.config().space())) {
        notes.add(
            new Note(
                "info", "The search space is exhausted: each of its architectures was evaluated."));
      }
      long stopped = record.stopped();
      if (stopped > 0) {
        notes.add(
            new Note(
                "info",
                "%d of %d evaluations were stopped early. They rank below the complete ones."
                    .formatted(stopped, record.history().size())));
      }
    }
    Map<Architecture, Double> cells = new HashMap<>();
    record.candidates().forEach(cell -> cells.put(cell.architecture(), cell.perplexity()));
    Candidate.repetition((int) record.candidates().count(), cells.size())
        .ifPresent(text -> notes.add(new Note("bad", sentence(text))));
    long infinite = cells.values().stream().filter(value -> !Double.isFinite(value)).count();
    if (infinite > 0) {
      notes.add(
          new Note(
              "bad",
              "%d of %d cells have an infinite perplexity. The mean leaves them out."
                  .formatted(infinite, cells.size())));
    }
    record
        .corpus()
        .map(CorpusFacts::unknownWords)
        .flatMap(UnknownWords::warning)
        .ifPresent(text -> notes.add(new Note("bad", sentence(text))));
    if (!notes.isEmpty()
        && !record.isByProgram()
        && record.config().run().strategy() != StrategyName.RANDOM) {
      notes.add(
          new Note(
              "info",
              "Only a comparison with random search shows whether the controller finds better cells. Run nas study."));
    }
    return notes;
  }

  private static Optional<String> incomplete(Ranking.Entry best) {
    if (best.report().isPartial()) {
      return Optional.of("No evaluation ran to its end. The best reward is an early one.");
    }
    return best.counted() < best.evaluations()
        ? Optional.of(
            "Only %d of the %d evaluations of the best architecture ran to their end. The others do not count in its mean."
                .formatted(best.counted(), best.evaluations()))
        : Optional.empty();
  }

  private static Optional<Note> quality(RunSnapshot record, CorpusFacts text) {
    return record
        .best()
        .map(
            best -> {
              String perplexity = NumberText.perplexity(best.perplexity());
              return Quality.of(best.perplexity(), text.unigramPerplexity(), text.vocabulary())
                  .doubt(perplexity)
                  .map(doubt -> new Note("bad", sentence(doubt)))
                  .orElseGet(
                      () ->
                          new Note(
                              "good",
                              "The best cell has a perplexity of %s. Word frequencies alone reach %s."
                                  .formatted(
                                      perplexity,
                                      NumberText.perplexity(text.unigramPerplexity()))));
            });
  }

  private static Optional<Note> failures(List<Trial> evaluations) {
    List<Trial> failed = evaluations.stream().filter(line -> !line.succeeded()).toList();
    if (failed.isEmpty()) {
      return Optional.empty();
    }
    String reason =
        failed
            .get(failed.size() - 1)
            .report()
            .map(Report::failure)
            .filter(text -> !text.isEmpty())
            .map(text -> "The last time: " + text)
            .orElse("The log says why.");
    return Optional.of(
        new Note(
            "bad",
            "The program failed in %d of %d evaluations. %s"
                .formatted(failed.size(), evaluations.size(), reason)));
  }

  /** The epochs that have a mean. A program's epoch may have no complete evaluation. */
  private static List<EpochsFile.Epoch> measured(RunSnapshot record) {
    return record.epochs().stream()
        .filter(epoch -> !Double.isNaN(epoch.value(record.quality())))
        .toList();
  }

  private static Optional<Note> trend(RunSnapshot record) {
    List<EpochsFile.Epoch> measured = measured(record);
    return measured.size() > 1
        ? Optional.of(learning(record, measured.get(0), measured.get(measured.size() - 1)))
        : Optional.empty();
  }

  private static Note learning(RunSnapshot record, EpochsFile.Epoch from, EpochsFile.Epoch to) {
    double first = from.value(record.quality());
    double last = to.value(record.quality());
    if (record.isByProgram()) {
      return new Note(
          last > first ? "good" : "bad",
          "The mean reward went from %s in %s to %s in epoch %d."
              .formatted(
                  NumberText.fourDigits(first),
                  from.epoch() == 1 ? "the first epoch" : "epoch " + from.epoch(),
                  NumberText.fourDigits(last),
                  to.epoch()));
    }
    return new Note(
        last < first ? "good" : "bad",
        "The mean perplexity of sampled cells went from %s in the first epoch to %s in epoch %d."
            .formatted(
                NumberText.perplexity(first), NumberText.perplexity(last), record.epochs().size()));
  }

  private static String sentence(String text) {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }
}
