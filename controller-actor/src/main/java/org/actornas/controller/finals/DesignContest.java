package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.SimpleDesigns;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.FinalsResult;

/**
 * The rules of {@link Finals} in which {@link SimpleDesigns} take part. Shared weights favour what
 * learns first, so most places go to designs. Mixtures of the leaders join the first round when the
 * others have finished it.
 *
 * @param given the user's architectures
 * @param candidates the number of final candidates. Mixtures have the numbers after theirs
 */
record DesignContest(
    SimpleDesigns designs, List<Architecture> given, Objectives objectives, int candidates) {
  // One in so many places goes to a mixture, and one in so many to the strategy.
  private static final int PER_MIXTURE = 4;
  private static final int PER_SAMPLE = 6;

  /** Longer training gains less, so a slow model loses only this share of the latest gain. */
  private static final double LATER_GAIN = 0.2;

  /** The factor on a speed that is beyond the noise of its measurement. */
  private static final double FASTER = 1.25;

  /** The designs among the final candidates. The strategy keeps a quarter of the free places. */
  List<Architecture> required() {
    List<Architecture> own = given.stream().distinct().toList();
    int free = Math.max(0, candidates - own.size());
    return Stream.concat(own.stream(), designs.all().stream())
        .distinct()
        .limit((long) own.size() + free - (coversSpace() ? 0 : (free + 3) / 4))
        .toList();
  }

  private boolean coversSpace() {
    return designs.isWholeSpace() && designs.all().size() <= candidates;
  }

  private boolean mixes() {
    return designs.isOn() && !coversSpace();
  }

  /** The most finalists, if so many candidates are usable. */
  int mostAmong(int usable) {
    return usable + (mixes() ? usable / (PER_MIXTURE - 1) : 0);
  }

  /** Chooses among candidates that are in the order of the shared weights. */
  List<Trial> entering(List<Trial> found, int finalists, int taken) {
    int places = Math.max(0, finalists - taken - (mixes() ? finalists / PER_MIXTURE : 0));
    Stream<Trial> samples =
        found.stream()
            .filter(one -> !isDesign(one))
            .limit(Math.min(places / 2, Math.max(1, finalists / PER_SAMPLE)));
    return Stream.of(samples, found.stream().filter(this::isDesign), found.stream())
        .flatMap(some -> some)
        .distinct()
        .limit(places)
        .toList();
  }

  private boolean isDesign(Trial candidate) {
    return designs.all().contains(candidate.architecture());
  }

  /** Fills the free places of a first round whose models are ranked. */
  StageRound withMixtures(StageRound round) {
    List<Finalist> present = round.all().stream().filter(one -> !one.yardstick()).toList();
    List<Finalist> all = new ArrayList<>(round.all());
    Trial leader = present.get(0).trial();
    int count = present.size();
    for (Architecture mixture :
        designs.mixtures(usable(round).map(one -> one.trial().architecture()).toList())) {
      if (count < round.plan().finalists()
          && present.stream().noneMatch(one -> one.trial().architecture().equals(mixture))) {
        Trial.Position position =
            new Trial.Position(leader.stage(), leader.epoch(), (long) candidates + count);
        // the leader's costs are not the mixture's
        Report guess = objectives.main().report(objectives.of(leader), leader.reward());
        Trial trial = new Trial(position, mixture, guess, leader.origin());
        all.add(count++, Finalist.entering(trial, false, Optional.empty()));
      }
    }
    return new StageRound(round.plan().withBrackets(List.of(count)), all, 0);
  }

  /**
   * Orders the models of a round. One that is twice as slow would get half the steps. Among models
   * that overfit, the best validation is partly luck, so the user's must lose by more than the
   * noise.
   */
  Comparator<Finalist> bestFirst(StageRound ended, boolean timeCounts) {
    double perDoubling = timeCounts ? LATER_GAIN * gain(ended) : 0;
    boolean arePastBest =
        ended.field().stream()
            .min(Comparator.comparing(Finalist::trial, objectives.bestFirst()))
            .filter(one -> one.kept().filter(own -> own.minibatches() < one.done()).isPresent())
            .isPresent();
    return Comparator.comparingDouble((Finalist one) -> objectives.violation(one.trial().result()))
        .thenComparingDouble(
            one ->
                objectives.cost(one.trial())
                    + perDoubling * log2(one.hints().slowness())
                    - (arePastBest && given.contains(one.trial().architecture())
                        ? one.hints().noise()
                        : 0));
  }

  /**
   * The first round cannot tell what further steps are worth. So the best model that is clearly
   * faster than the leader gets the second place.
   */
  StageRound withFasterSecond(StageRound round) {
    double leader = round.all().get(0).hints().slowness();
    return withSecond(round, one -> FASTER * one.hints().slowness() < leader);
  }

  /**
   * Short trainings propose shallow models, which lead early and end worse. So the best of the
   * given designs stays until the last comparison, even in place of a faster model.
   *
   * @param certain those that are not optional
   */
  StageRound withGivenSecond(StageRound round, List<Architecture> certain) {
    return designs.isOn()
        ? round
        : withSecond(round, one -> certain.contains(one.trial().architecture()));
  }

  /** Moves the best wanted model up to the second place. */
  private StageRound withSecond(StageRound round, Predicate<Finalist> isWanted) {
    List<Finalist> ranked = new ArrayList<>(round.all());
    usable(round)
        .filter(isWanted)
        .findFirst()
        .filter(one -> ranked.indexOf(one) > 1)
        .ifPresent(one -> ranked.add(1, ranked.remove(ranked.indexOf(one))));
    return round.with(ranked);
  }

  private Stream<Finalist> usable(StageRound round) {
    return round.contenders().filter(one -> objectives.violation(one.trial().result()) == 0);
  }

  /** What a doubling of the steps has gained in a round; 0 for the first one. */
  private double gain(StageRound ended) {
    double doublings = log2((double) ended.goal() / ended.plan().goal(ended.index() - 1));
    return ended.field().stream()
        .filter(one -> one.leader().isPresent())
        .mapToDouble(
            one ->
                objectives.main().cost(one.leader().getAsDouble()) - objectives.cost(one.trial()))
        .filter(gain -> gain > 0)
        .map(gain -> gain / doublings)
        .max()
        .orElse(0);
  }

  private static double log2(double value) {
    return Math.log(value) / Math.log(2);
  }

  boolean isMixture(Finalist one) {
    return one.number() >= candidates;
  }

  /** Says where a finalist comes from. */
  String origin(Finalist one) {
    if (given.contains(one.trial().architecture())) {
      return FinalsResult.GIVEN;
    }
    return isMixture(one)
        ? FinalsResult.MIXTURE
        : isDesign(one.trial()) ? FinalsResult.DESIGN : FinalsResult.SAMPLE;
  }
}
