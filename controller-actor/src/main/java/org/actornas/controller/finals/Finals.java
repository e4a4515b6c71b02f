package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.Subject;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.Variants;
import org.actornas.strategies.proposal.StartingPoint;

/**
 * Trains the best candidates from scratch in successive halving, as a {@link FinalsPlan} says.
 * Along a front, each of the {@link Brackets} has a winner. If a finalist has to give up, the best
 * one that was dropped takes its place.
 */
record Finals(Subject subject, FinalsPace pace, Optional<DesignContest> contest)
    implements RoundPlanner {
  /** A yardstick that is slower than the leader by more than this factor may not catch up. */
  private static final int SLOW = 3;

  // The part of a budget of time for the epochs, by what follows them.
  private static final int PERCENT_BEFORE_FINALS = 25;
  private static final int PERCENT_BEFORE_DERIVATION = 85;

  static Finals of(Subject subject, StageBudget budget) {
    FinalsRules rules = subject.finalsRules();
    List<Architecture> given = StartingPoint.architecturesOf(subject.named(), Integer.MAX_VALUE);
    boolean hasOwnYardstick =
        subject.finals().filter(usual -> usual.yardsticks() > 0).isPresent()
            && rules.yardstick().isPresent();
    return new Finals(
        subject,
        new FinalsPace(budget, rules.limits(), (Variants) rules.stage(), hasOwnYardstick),
        rules
            .designs()
            .map(
                designs ->
                    new DesignContest(
                        designs,
                        given,
                        subject.objectives(),
                        budget.candidates(),
                        rules.otherRate())));
  }

  @Override
  public FinalStage.Terms terms() {
    return new FinalStage.Terms(
        percentForEpochs(), contest.map(DesignContest::required).orElse(List.of()));
  }

  private int percentForEpochs() {
    if (subject.finals().isEmpty() && !pace.budget().hasRetraining()) {
      return PERCENT_BEFORE_DERIVATION;
    }
    if (contest.isPresent() && pace.budget().trainsTrials()) { // short trainings are one more round
      int rounds = Math.max(1, FinalsPlan.halvings(pace.limits().finalists()));
      return Math.max(1, Math.round(100 * pace.limits().halvingShare() / rounds));
    }
    return PERCENT_BEFORE_FINALS;
  }

  /** The architectures of start-with enter whatever their rank is, unless they are optional. */
  @Override
  public StageRound first(FinalsPlan plan, List<Trial> scored, List<Trial> ranked) {
    Objectives objectives = subject.objectives();
    List<Architecture> starts = certainStarts();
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
            .filter(trial -> !trial.result().isInvalid())
            .findFirst();
    // a resume may name a yardstick after the candidates were sampled, and a program may reject it
    FinalsPlan usual = yardstick.isPresent() && own.isEmpty() ? plan.withYardstick(false) : plan;
    Brackets brackets = Brackets.of(pace.limits().front(), ranked, objectives);
    return FinalsField.of(given, found, own, brackets, usual, pace, contest);
  }

  private List<Architecture> certainStarts() {
    return subject.startWith().stream()
        .filter(one -> !one.isOptional())
        .map(StartingPoint::trained)
        .toList();
  }

  @Override
  public StageRound next(StageRound ended) {
    StageRound ranked = ended.index() < 0 ? ended : ranked(ended);
    if (contest.isPresent() && ended.index() >= 0 && ended.index() < ended.plan().halvings()) {
      Optional<StageRound> longer = contest.get().prolonged(ranked, pace.budget());
      if (longer.isPresent() && pace.limits().rounds().isEmpty()) {
        return longer.get();
      }
      if (pace.hasOneWinner(ended.plan())) {
        ranked = contest.get().goingOn(ranked, certainStarts());
      }
    }
    if (contest.isPresent() && ended.index() + 1 == ended.plan().halvings()) {
      ranked = withYardstickOfWinner(ranked);
    }
    double slowing =
        slowness(new StageRound(ranked.plan(), ranked.all(), ended.index() + 1))
            / slowness(ended)
            / catchingUp(ended);
    FinalsPlan plan =
        ended.endsPlan()
            ? pace.extend(ranked.plan(), yardstickPace(ranked), slowing)
            : ranked.plan();
    return new StageRound(plan, ranked.all(), ended.index() + 1);
  }

  /** The yardstick gets the winner's learning rate, unless it is the winner. */
  private StageRound withYardstickOfWinner(StageRound ranked) {
    Finalist winner = ranked.contenders().findFirst().orElse(ranked.all().get(0));
    List<Finalist> all = new ArrayList<>(ranked.all());
    all.replaceAll(one -> one.yardstick() ? one.as(winner.variant()) : one);
    boolean isNeedless = !winner.hasGivenUp() && standsForYardstick(winner);
    all.removeIf(one -> isNeedless && one.yardstick());
    return new StageRound(
        isNeedless ? ranked.plan().withYardstick(false) : ranked.plan(), all, ranked.index());
  }

  /** The yardstick's rough timing must shorten no comparison, unless it is a slow finalist too. */
  private double yardstickPace(StageRound ended) {
    boolean keepsUp =
        ended.index() + 1 < ended.plan().halvings()
            && ended
                .contenders()
                .filter(this::standsForYardstick)
                .anyMatch(
                    one -> one.facts().slowness() <= SLOW * ended.all().get(0).facts().slowness());
    return keepsUp
        ? Double.NaN
        : ended.yardsticks().findFirst().map(Finalist::secondsPerStep).orElse(Double.NaN);
  }

  @Override
  public boolean standsForYardstick(Finalist winner) {
    return contest.isPresent()
        && subject.finalsRules().yardstick().stream()
            .anyMatch(own -> own.architecture().equals(winner.trial().architecture()));
  }

  @Override
  public boolean hasOwnYardstick() {
    return pace.hasOwnYardstick();
  }

  @Override
  public boolean mayWin(Finalist yardstick) {
    return pace.variants()
        .selection()
        .yardstick()
        .equals(Optional.of(yardstick.trial().architecture()));
  }

  @Override
  public boolean isUntried(Finalist model) {
    return contest.filter(own -> own.isUntried(model)).isPresent();
  }

  /** A design with another learning rate is an entrant like the others. */
  @Override
  public boolean triesSettings(Finalist model) {
    return contest.isEmpty() && model.variant().isPresent();
  }

  @Override
  public Map<Long, String> origins(List<Finalist> models) {
    Map<Long, String> origins = new HashMap<>();
    contest.ifPresent(own -> models.forEach(one -> origins.put(one.number(), own.origin(one))));
    return origins;
  }

  private static double slowness(StageRound round) {
    return round.field().stream().mapToDouble(one -> one.facts().slowness()).average().orElse(1);
  }

  /** The factor by which a round has had more steps, because models have joined it untrained. */
  private static double catchingUp(StageRound ended) {
    double length = Math.max(1, ended.goal() - ended.plan().goal(ended.index() - 1));
    return ended.field().stream()
        .mapToDouble(one -> one.leader().isEmpty() && one.done() > 0 ? one.done() / length : 1)
        .average()
        .orElse(1);
  }

  /** Ranks the models, so that the better half goes on. */
  private StageRound ranked(StageRound ended) {
    Objectives objectives = subject.objectives();
    List<Finalist> all = new ArrayList<>(ended.all());
    all.sort(
        Comparator.comparing(Finalist::yardstick)
            .thenComparingLong(one -> -one.done())
            .thenComparing(
                one -> pace.variants().selection().charged(one.trial()), objectives.bestFirst()));
    for (List<Finalist> rivals : Finalist.byBracket(ended.with(all).field().stream())) {
      double best = objectives.of(rivals.get(0).trial());
      all.replaceAll(one -> rivals.contains(one) ? one.ledBy(best) : one);
    }
    return ended.with(all);
  }

  @Override
  public double stepsLeft(StageRound round, int workers) {
    return round.all().isEmpty()
        ? pace.stepsFrom(round.plan().trying(pace.variants()), 0, workers)
        : pace.budget().stepsUntil(round.goal(), round, workers)
            + pace.stepsFrom(round.plan(), round.index() + 1, workers);
  }
}
