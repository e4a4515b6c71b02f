package org.actornas.strategies;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.strategies.policy.EmbeddingNetwork;

/**
 * Neural architecture optimization with its published LSTMs (Luo et al., 2018, algorithm 1). Each
 * round trains them on the results so far, and evaluates what they make of the best architectures.
 */
final class NaoLstm implements Explorer {
  private static final int CAPACITY = 200;

  /** The results of an early round, and the number of architectures that a round improves. */
  private static final int ROUND = 20;

  /** Training takes longer with more results, so the later rounds are longer too. */
  private static final int LATE_ROUND = 50;

  private final SearchSpace space;
  private final EmbeddingNetwork network;
  private final Rounds rounds;

  /**
   * @param network closing this explorer closes it
   */
  NaoLstm(SearchSpace space, Objectives objectives, EmbeddingNetwork network) {
    this.space = space;
    this.network = network;
    this.rounds = new Rounds(objectives, this::improved);
  }

  @Override
  public int capacity() {
    return CAPACITY;
  }

  @Override
  public List<Member> add(List<Member> population, Member result) {
    return Rounds.added(population, result, CAPACITY);
  }

  @Override
  public Function<RandomGenerator, Architecture> explore(List<Member> population) {
    int round = population.size() < CAPACITY / 2 ? ROUND : LATE_ROUND;
    int before = population.size() / round * round;
    if (before == 0) {
      return space::draw;
    }
    Set<Architecture> tried = new HashSet<>(binned(population));
    List<Architecture> open =
        rounds.after(population.subList(0, before)).stream()
            .filter(one -> !tried.contains(one))
            .toList();
    List<Architecture> best = Member.best(population, ROUND);
    return random ->
        open.isEmpty()
            ? space.mutate(best.get(random.nextInt(best.size())), random)
            : space.drawIn(open.get(random.nextInt(open.size())), random);
  }

  private List<Architecture> improved(List<Member> results) {
    network.train(binned(results), Member.normalScores(results));
    return network.improve(Member.best(results, ROUND).stream().map(space::binned).toList());
  }

  private List<Architecture> binned(List<Member> members) {
    return members.stream().map(Member::architecture).map(space::binned).toList();
  }

  @Override
  public void close() {
    network.close();
  }
}
