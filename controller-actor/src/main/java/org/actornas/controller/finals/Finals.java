package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.StartingPoint;
import org.actornas.controller.task.Subject;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.Variants;

/**
 * Trains the best candidates from scratch in successive halving, as a {@link FinalsPlan} says.
 * Along a front, each of the {@link Brackets} has a winner. If a finalist has to give up, the best
 * one that was dropped takes its place.
 */
final class Finals extends FinalStage {
  private static final int PERCENT_BEFORE_TRAINING = 25;

  /** The percentage if only the derivation follows the epochs. */
  private static final int PERCENT_BEFORE_DERIVATION = 85;

  /**
   * A number in the yardstick's result from its timing to its next lease, so that checkpoints have
   * it.
   */
  private static final String SECONDS_PER_STEP = "nas.seconds_per_step";

  private final Variants variants;
  private final StageBudget budget;
  private final FinalsPace pace;

  Finals(Subject subject, Variants variants, StageBudget budget) {
    super(subject);
    this.variants = variants;
    this.budget = budget;
    this.pace =
        new FinalsPace(
            budget,
            subject.finalsRules().limits(),
            variants,
            plan.yardsticks() > 0 && subject.finalsRules().yardstick().isPresent());
  }

  @Override
  public int percentForEpochs() {
    return subject.finals().isPresent() || budget.hasRetraining()
        ? PERCENT_BEFORE_TRAINING
        : PERCENT_BEFORE_DERIVATION;
  }

  @Override
  public List<Architecture> requiredCandidates() {
    return List.of();
  }

  /** The architectures of start-with enter whatever their rank is. */
  @Override
  Snapshot enter(List<Trial> scored, List<Trial> ranked) {
    List<Architecture> starts = subject.startWith().stream().map(StartingPoint::trained).toList();
    Set<Architecture> wanted = new HashSet<>(starts);
    List<Trial> given =
        objectives.rank(scored).all().stream()
            .map(Ranking.Entry::trial)
            .filter(trial -> !trial.result().hasFailed())
            .filter(trial -> objectives.violation(trial.result()) == 0)
            .flatMap(trial -> starts.stream().map(start -> trial.shortened(start.size())))
            .filter(trial -> wanted.remove(trial.architecture()))
            .toList();
    List<Trial> found =
        ranked.stream().filter(trial -> !starts.contains(trial.architecture())).toList();
    Optional<Architecture> yardstick =
        subject.finalsRules().yardstick().map(StartingPoint::architecture);
    Optional<Trial> own =
        scored.stream()
            .filter(trial -> yardstick.equals(Optional.of(trial.architecture())))
            .findFirst();
    // a resume may name a yardstick after the candidates were sampled
    FinalsPlan usual = yardstick.isPresent() && own.isEmpty() ? plan.withYardstick(false) : plan;
    Brackets brackets = Brackets.of(pace.limits().front(), ranked, objectives);
    return FinalsField.of(given, found, own, brackets, usual, pace);
  }

  @Override
  List<Finalist> field() {
    return Finalist.byBracket(contenders()).stream()
        .flatMap(rivals -> rivals.stream().limit(plan.field(round)))
        .toList();
  }

  /** Ranks the models, so that the better half goes on. */
  @Override
  void endRound() {
    all.sort(
        Comparator.comparing(Finalist::yardstick)
            .thenComparingLong(one -> -one.done())
            .thenComparing(
                one -> variants.selection().charged(one.trial()), objectives.bestFirst()));
    for (List<Finalist> rivals : Finalist.byBracket(field().stream())) {
      double best = objectives.of(rivals.get(0).trial());
      all.replaceAll(one -> rivals.contains(one) ? one.ledBy(best) : one);
    }
  }

  @Override
  FinalsPlan extended() {
    return pace.extend(
        plan, yardsticks().findFirst().map(Finals::secondsPerStep).orElse(Double.NaN));
  }

  /** A user's yardstick may be many times slower than the candidates, and must train as long. */
  @Override
  Optional<Finalist> untimed() {
    boolean isDue =
        budget.hasTime()
            && pace.hasOwnYardstick()
            && all.stream()
                .allMatch(one -> one.done() == 0 && (one.yardstick() || one.restarts() == 0));
    return yardsticks().findFirst().filter(one -> isDue && Double.isNaN(secondsPerStep(one)));
  }

  private static double secondsPerStep(Finalist yardstick) {
    return yardstick.trial().result().number(SECONDS_PER_STEP);
  }

  /**
   * Plans the first round anew. The yardstick begins anew too, to get the winner's learning rates.
   */
  @Override
  void timed(Finalist yardstick) {
    if (yardstick.done() > 0) {
      double seconds = budget.spent() - plan.plannedAt() - budget.validation();
      double steps = budget.steps(List.of(yardstick.done()), models(), budget.workers());
      List<Report.NamedNumber> numbers = new ArrayList<>(yardstick.trial().result().numbers());
      numbers.add(new Report.NamedNumber(SECONDS_PER_STEP, seconds / steps));
      Trial trial = yardstick.trial().with(Report.of(yardstick.trial().reward(), numbers));
      all.set(all.indexOf(yardstick), yardstick.trained(trial, 0));
    }
    plan = plan.unplanned(plan.finalists());
    plan = extended();
  }

  @Override
  int leaseLength() {
    return plan.lease();
  }

  /** A yardstick that is an architecture of the search space can win. */
  @Override
  List<Finalist> winners() {
    List<Finalist> winners =
        field().stream()
            .sorted(Comparator.comparing(Finalist::trial, objectives.bestFirst()))
            .toList();
    return yardsticks()
        .findFirst()
        .filter(
            one -> variants.selection().yardstick().equals(Optional.of(one.trial().architecture())))
        .filter(one -> objectives.bestFirst().compare(one.trial(), winners.get(0).trial()) < 0)
        .map(List::of)
        .orElse(winners);
  }

  @Override
  double stepsLeft(int workers) {
    if (!hasBegun()) {
      return pace.stepsFrom(plan.trying(variants), 0, workers);
    }
    List<Long> lacking = behind().stream().map(one -> plan.goal(round) - one.done()).toList();
    return budget.steps(lacking, models(), workers) + pace.stepsFrom(plan, round + 1, workers);
  }
}
