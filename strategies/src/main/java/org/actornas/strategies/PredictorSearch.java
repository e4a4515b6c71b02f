package org.actornas.strategies;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.strategies.predictor.AcquisitionSearch;
import org.actornas.strategies.predictor.CostScale;
import org.actornas.strategies.predictor.FirstDesign;
import org.actornas.strategies.predictor.Recombination;
import org.actornas.strategies.proposal.SearchStrategy;

/**
 * Bayesian optimization (Jones et al., 1998): proposes what a {@link RewardPredictor} rates
 * highest.
 */
final class PredictorSearch implements Explorer {

  /** The number of trials after which a progressive search predicts all decisions. */
  private static final int GROWTH = 40;

  /** A population of this size is thinned out, which bounds the cost of a proposal. */
  private static final int FULL = 200;

  /** The number of trials before the predictor is used. Half of them may still run. */
  private static final int FIRST = 6;

  /** The number of results after which a {@link Recombination} joins in. */
  private static final int LONG = 100;

  /** The number of results until which a search with early stopping mostly scouts. */
  private static final int YOUNG = 60;

  private static final int MOST_RUNNING = 100;
  private static final int PARENTS = 10;

  /** The number of results after which an architecture may be revisited. */
  private static final int REST = 10;

  private final SearchSpace space;
  private final Objectives objectives;
  private final boolean revisits;
  private final boolean isProgressive;
  private final RewardPredictor predictor;

  /**
   * @param revisits whether shared weights may be trained on an architecture again
   * @param isProgressive whether the predictor at first chooses only the first decisions, and
   *     gradually more (Liu et al., 2018). The others are random
   */
  PredictorSearch(
      SearchSpace space, Objectives objectives, boolean revisits, boolean isProgressive) {
    this.space = space;
    this.revisits = revisits;
    this.objectives = objectives;
    this.isProgressive = isProgressive;
    this.predictor = new RewardPredictor(space, objectives);
  }

  @Override
  public int capacity() {
    return 300; // the size of some stored populations
  }

  /** Of a full population, keeps the newest, the best, and a fixed random sample of the others. */
  @Override
  public List<Member> add(List<Member> population, Member result) {
    List<Member> all = Explorer.super.add(population, result);
    if (all.size() <= FULL) {
      return all;
    }
    int part = FULL / 4;
    if (sharesWeights()) {
      return all.subList(all.size() - 3 * part, all.size()); // older rewards are outdated
    }
    List<Integer> older =
        IntStream.range(0, all.size() - part)
            .boxed()
            .sorted(Comparator.comparing(all::get, Member.WORST_FIRST.reversed()))
            .toList();
    // of a long front, evenly spaced members count as the best, with both ends
    long front =
        objectives.others().isEmpty()
            ? 0
            : older.stream().filter(i -> all.get(i).beatenBy() == 0).count();
    int last = (int) Math.max(part, front) - 1;
    Set<Integer> best =
        IntStream.range(0, part)
            .mapToObj(i -> older.get(i * last / (part - 1)))
            .collect(Collectors.toSet());
    Set<Integer> dropped =
        older.stream()
            .filter(i -> !best.contains(i))
            .sorted(Comparator.comparingInt(i -> all.get(i).architecture().hashCode() * 0x9E3779B9))
            .skip(part)
            .collect(Collectors.toSet());
    return IntStream.range(0, all.size())
        .filter(i -> !dropped.contains(i))
        .mapToObj(all::get)
        .toList();
  }

  private boolean sharesWeights() {
    return !objectives.comparesAllTrials();
  }

  @Override
  public Function<RandomGenerator, Architecture> explore(List<Member> population) {
    boolean repeats = sharesWeights() && revisits;
    Set<Architecture> known =
        population.stream()
            .skip(repeats ? Math.max(0, population.size() - REST) : 0)
            .map(Member::architecture)
            .collect(Collectors.toSet());
    return random ->
        next(
            population, new SearchStrategy.Context(List.of(), one -> !known.contains(one)), random);
  }

  @Override
  public Optional<Architecture> propose(
      List<Member> population, SearchStrategy.Context context, RandomGenerator random) {
    return Optional.of(next(population, context, random));
  }

  private Architecture next(
      List<Member> population, SearchStrategy.Context context, RandomGenerator random) {
    List<Architecture> running =
        context.running().stream()
            .skip(Math.max(0, context.running().size() - MOST_RUNNING))
            .toList();
    if (population.size() + Math.min(running.size(), FIRST / 2) < FIRST
        || population.stream().noneMatch(one -> Float.isFinite(one.reward()))
        || scouts(population, random)) {
      return FirstDesign.next(
          space,
          Stream.concat(population.stream().map(Member::architecture), running.stream()).toList(),
          random);
    }
    return refined(population, context, random)
        .orElseGet(() -> predicted(population, running, context, random));
  }

  /**
   * Whether to try a place that the model has not chosen. With early stopping that is cheap. It
   * also keeps the rivals at the first rung weak enough for a slow starter to pass.
   */
  private static boolean scouts(List<Member> population, RandomGenerator random) {
    return Member.haveCurves(population)
        && random.nextFloat() < (population.size() < YOUNG ? 0.75 : 0.5);
  }

  /** Makes half of the proposals of a long search for one optimum of ranges. */
  private Optional<Architecture> refined(
      List<Member> population, SearchStrategy.Context context, RandomGenerator random) {
    if (population.size() <= LONG
        || sharesWeights()
        || !objectives.others().isEmpty()
        || space.decisions().stream().allMatch(one -> one.range().isEmpty())
        || random.nextFloat() >= 0.5) {
      return Optional.empty();
    }
    List<Member> best =
        population.stream()
            .filter(one -> one.progress() == Integer.MAX_VALUE)
            .sorted(Member.WORST_FIRST.reversed())
            .limit(LONG)
            .toList();
    if (best.size() < Recombination.PARENTS) {
      return Optional.empty();
    }
    double[] costs =
        objectives.hasTradeOffs()
            ? CostScale.normalScores(best, Member.WORST_FIRST.reversed())
            : Target.ofCosts(best, 0).array();
    return new Recombination(space, best.stream().map(Member::architecture).toList())
        .next(costs, context.isNew(), random);
  }

  private Architecture predicted(
      List<Member> population,
      List<Architecture> running,
      SearchStrategy.Context context,
      RandomGenerator random) {
    AcquisitionSearch acquisition =
        new AcquisitionSearch(
            space, predictor.rating(population, running, random), context.isNew());
    List<Architecture> good = Member.best(population, PARENTS * objectives.all().size());
    // shared weights are trained on the proposals, which must therefore differ
    Architecture best =
        (sharesWeights()
                ? acquisition.from(good, 1, 16, random)
                : acquisition.from(good, 6, 64, random))
            .orElseGet(() -> space.draw(random));
    return isProgressive
        ? partly(best, space.size() * population.size() / GROWTH + 1, random)
        : best;
  }

  /** Keeps the first {@code open} decisions, and draws the later ones. */
  private Architecture partly(Architecture architecture, int open, RandomGenerator random) {
    return space.architecture(
        IntStream.range(0, space.size())
            .map(
                step -> step < open ? architecture.decision(step) : space.levels(step).draw(random))
            .toArray());
  }
}
