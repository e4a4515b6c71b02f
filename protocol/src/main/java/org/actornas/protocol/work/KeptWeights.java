package org.actornas.protocol.work;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Says which weights of a training a report is about. It travels among the report's numbers, and so
 * reaches the checkpoints.
 *
 * @param minibatches the training that these weights have had
 * @param overfits whether more training promises no better ones
 */
public record KeptWeights(long minibatches, boolean overfits) {
  private static final String MINIBATCHES = "nas.kept_minibatches";
  private static final String OVERFITS = "nas.overfits";

  public static Optional<KeptWeights> in(Report report) {
    return Optional.of(report.number(MINIBATCHES))
        .filter(Double::isFinite)
        .map(kept -> new KeptWeights(kept.longValue(), report.number(OVERFITS) == 1));
  }

  public Report addedTo(Report report) {
    List<Report.NamedNumber> numbers = new ArrayList<>(report.numbers());
    numbers.add(new Report.NamedNumber(MINIBATCHES, (double) minibatches));
    numbers.add(new Report.NamedNumber(OVERFITS, overfits ? 1 : 0));
    return report.withNumbers(numbers);
  }

  /** Returns the report as users see it. */
  public static Report removedFrom(Report report) {
    return report.withNumbers(
        report.numbers().stream()
            .filter(
                one ->
                    !List.of(MINIBATCHES, OVERFITS, ComparisonHints.SLOWNESS, ComparisonHints.NOISE)
                        .contains(one.name()))
            .toList());
  }
}
