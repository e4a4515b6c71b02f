package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.controller.task.Finalist;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.Variant;
import org.actornas.strategies.proposal.SimpleDesigns;

/**
 * Says which models train in each round of {@link Finals} with {@link SimpleDesigns}.
 *
 * <ol>
 *   <li>The first round has the user's designs, the strategy's best proposal and simple designs. It
 *       goes on until its leader has learned.
 *   <li>Mixtures of its leaders get half of the places in the second round.
 *   <li>The user's best design stays until the last comparison, unless it is far behind.
 * </ol>
 *
 * @param given the user's architectures
 * @param candidates the number of final candidates. Further models have the numbers after theirs
 * @param otherRate unless 1, a design also enters with this factor on its learning rate
 */
record DesignContest(
    SimpleDesigns designs,
    List<Architecture> given,
    Objectives objectives,
    int candidates,
    float otherRate) {
  /** With a budget of time, the first round has only as many models as can get so many steps. */
  static final int FIRST_ROUND = 150;

  /** A model is far behind if its objective is worse than the leader's by this share. */
  private static final double FAR = 0.2;

  /** The designs among the final candidates. The strategy keeps a quarter of the free places. */
  List<Architecture> required() {
    List<Architecture> own = given.stream().distinct().toList();
    int free = Math.max(0, candidates - own.size());
    return Stream.concat(own.stream(), designs.all().stream())
        .distinct()
        .limit((long) own.size() + free - (free + 3) / 4)
        .toList();
  }

  /**
   * Fills the first round.
   *
   * @param found the candidates besides the user's, best first
   */
  List<Finalist> entering(List<Trial> own, List<Trial> found, int places) {
    boolean triesRate = otherRate != 1 && own.size() < places;
    int free = Math.max(0, places - own.size() - (triesRate ? 1 : 0));
    Stream<Trial> proposal = found.stream().filter(one -> !isDesign(one)).limit(free > 1 ? 1 : 0);
    Stream<Trial> others =
        Stream.of(proposal, found.stream().filter(this::isDesign), found.stream())
            .flatMap(some -> some)
            .distinct()
            .limit(free);
    List<Finalist> all = new ArrayList<>();
    Stream.concat(own.stream(), others)
        .forEach(one -> all.add(Finalist.entering(one, false, Optional.empty())));
    List<Report.NamedNumber> rate =
        List.of(
            new Report.NamedNumber(
                Work.TrainModel.OTHER_RATE, Double.parseDouble(Float.toString(otherRate))));
    Stream.concat(own.stream(), found.stream().filter(this::isDesign))
        .findFirst()
        .filter(any -> triesRate)
        .map(one -> numbered(one, all.size(), one.architecture(), one.result()))
        .map(one -> Finalist.entering(one, false, Optional.of(variantOf(one, rate))))
        .ifPresent(all::add);
    return all;
  }

  private static Variant variantOf(Trial trial, List<Report.NamedNumber> settings) {
    return new Variant(0, trial.architecture().size(), settings);
  }

  private Trial numbered(Trial like, int place, Architecture architecture, Report result) {
    Trial.Position position =
        new Trial.Position(like.stage(), like.epoch(), (long) candidates + place);
    return new Trial(position, architecture, result, like.origin());
  }

  private boolean isDesign(Trial candidate) {
    return designs.all().contains(candidate.architecture());
  }

  /**
   * Doubles a ranked first round whose leader has yet to learn. That round gets at most a quarter
   * of a training, and half of the time.
   */
  Optional<StageRound> prolonged(StageRound ranked, StageBudget budget) {
    FinalsPlan plan = ranked.plan();
    double taken = budget.spent() - plan.plannedAt();
    boolean fits =
        2 * ranked.goal() <= plan.total() / 4
            && (!budget.hasTime() || 2 * taken <= (taken + budget.left(0)) / 2);
    return usable(ranked)
        .findFirst()
        .filter(leader -> ranked.index() == 0 && fits)
        .filter(leader -> !leader.facts().hasLearned() && !leader.facts().overfits())
        .map(leader -> new StageRound(plan.delayedBy(ranked.goal()), ranked.all(), 0));
  }

  /** Puts the models of the next round first. */
  StageRound goingOn(StageRound ranked, List<Architecture> certain) {
    List<Finalist> rivals = usable(ranked).toList();
    int places = Math.min(rivals.size(), ranked.plan().field(ranked.index() + 1));
    if (places < 2) {
      return ranked;
    }
    List<Finalist> mixtures = mixtures(ranked, rivals, ranked.index() == 0 ? places / 2 : 0);
    List<Finalist> next = new ArrayList<>(rivals.subList(0, places - mixtures.size()));
    next.addAll(mixtures);
    double lead = objectives.cost(rivals.get(0).trial());
    rivals.stream()
        .filter(one -> certain.contains(one.trial().architecture()))
        .findFirst()
        .filter(own -> objectives.cost(own.trial()) - lead <= FAR * Math.abs(lead))
        .filter(own -> !next.contains(own))
        .ifPresent(own -> next.set(places - 1, own));
    return ranked.with(Stream.concat(next.stream(), ranked.all().stream()).distinct().toList());
  }

  /** Mixtures train at the leader's rate. Their costs are unknown until then. */
  private List<Finalist> mixtures(StageRound round, List<Finalist> bestFirst, int most) {
    Trial leader = bestFirst.get(0).trial();
    Report guess = objectives.main().report(objectives.of(leader), leader.reward());
    List<Finalist> mixtures = new ArrayList<>();
    for (Architecture mixture :
        designs.mixtures(bestFirst.stream().map(one -> one.trial().architecture()).toList())) {
      if (mixtures.size() < most
          && round.all().stream().noneMatch(one -> one.trial().architecture().equals(mixture))) {
        Trial trial = numbered(leader, round.all().size() + mixtures.size(), mixture, guess);
        mixtures.add(Finalist.entering(trial, false, bestFirst.get(0).variant()));
      }
    }
    return mixtures;
  }

  private Stream<Finalist> usable(StageRound round) {
    return round.contenders().filter(one -> objectives.violation(one.trial().result()) == 0);
  }

  /** Whether a model has joined the candidates, so that no trial has shown that it can run. */
  boolean isUntried(Finalist one) {
    return one.number() >= candidates && one.done() == 0;
  }

  /** Says where a finalist comes from. */
  String origin(Finalist one) {
    if (given.contains(one.trial().architecture())) {
      return FinalsResult.GIVEN;
    }
    if (isDesign(one.trial())) {
      return FinalsResult.DESIGN;
    }
    return one.number() >= candidates ? FinalsResult.MIXTURE : FinalsResult.SAMPLE;
  }
}
