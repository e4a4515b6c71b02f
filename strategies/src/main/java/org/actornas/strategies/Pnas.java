package org.actornas.strategies;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.strategies.policy.EmbeddingNetwork;

/**
 * Progressive neural architecture search (Liu et al., 2018, algorithm 1). Each round extends the
 * cells of the last one by a node in all ways, and evaluates those that an ensemble of predictors
 * ranks best. After the last node, the search begins again with the first.
 *
 * <p>A search space has a fixed number of nodes, so the nodes that a cell still lacks are drawn at
 * random. Outside a cell, each decision counts as a node.
 */
final class Pnas implements Explorer {
  /** The width of the beam, and the results of a round. */
  static final int BEAM = 16;

  private static final int ENSEMBLE = 5;

  /** The most extensions that a round ranks. A cell of twelve nodes has 704. */
  private static final int RANKED = 2_048;

  private final SearchSpace space;
  private final SearchSpace bins;
  private final EmbeddingNetwork network;
  private final Rounds rounds;

  /** The number of decisions up to the end of each node. */
  private final int[] ends;

  /**
   * @param network closing this explorer closes it
   */
  Pnas(SearchSpace space, Objectives objectives, EmbeddingNetwork network) {
    this.space = space;
    this.bins = space.binned();
    this.network = network;
    this.rounds = new Rounds(objectives, this::beam);
    this.ends =
        IntStream.rangeClosed(1, space.size())
            .filter(end -> end == space.size() || !splitsNode(end))
            .toArray();
  }

  private boolean splitsNode(int end) {
    String name = space.name(end - 1);
    return name.startsWith("prev_") && space.name(end).equals(name.replace("prev_", "act_"));
  }

  /** The results of two passes over all nodes. */
  @Override
  public int capacity() {
    return 2 * ends.length * BEAM;
  }

  @Override
  public List<Member> add(List<Member> population, Member result) {
    return Rounds.added(population, result, capacity());
  }

  private int nodeAfter(int results) {
    return results / BEAM % ends.length;
  }

  @Override
  public Function<RandomGenerator, Architecture> explore(List<Member> population) {
    int before = population.size() / BEAM * BEAM;
    if (before == 0) {
      return space::draw;
    }
    int made = ends[nodeAfter(before)];
    List<Architecture> beam = rounds.after(population.subList(0, before));
    Set<Architecture> tried =
        new HashSet<>(beginnings(population.subList(before, population.size()), made));
    List<Architecture> untried = beam.stream().filter(one -> !tried.contains(one)).toList();
    List<Architecture> open = untried.isEmpty() ? beam : untried;
    return random -> {
      int[] levels =
          IntStream.range(0, bins.size()).map(step -> random.nextInt(bins.choices(step))).toArray();
      System.arraycopy(open.get(random.nextInt(open.size())).decisions(), 0, levels, 0, made);
      return space.drawIn(bins.architecture(levels), random);
    };
  }

  /** The distinct first decisions of some members. All later decisions have their first choice. */
  private List<Architecture> beginnings(List<Member> members, int made) {
    return members.stream()
        .map(
            one ->
                Architecture.of(
                    Arrays.copyOf(
                        space.binned(one.architecture()).first(made).decisions(), bins.size())))
        .distinct()
        .toList();
  }

  private List<Architecture> beam(List<Member> results) {
    int node = nodeAfter(results.size());
    int from = node == 0 ? 0 : ends[node - 1];
    List<Architecture> extended =
        node == 0
            ? List.of(Architecture.of(new int[bins.size()]))
            : beginnings(results.subList(results.size() - BEAM, results.size()), from);
    for (int step = from; step < ends[node]; step++) {
      extended = extended(extended, step);
    }
    List<Architecture> candidates = extended;
    double[] scores = predicted(results, candidates, ends[node]);
    return IntStream.range(0, scores.length)
        .boxed()
        .sorted(Comparator.comparingDouble(i -> -scores[i]))
        .limit(BEAM)
        .map(candidates::get)
        .toList();
  }

  private List<Architecture> extended(List<Architecture> beginnings, int step) {
    Set<Architecture> all = new LinkedHashSet<>();
    for (int choice = 0; choice < bins.choices(step); choice++) {
      for (Architecture beginning : beginnings) {
        int[] levels = beginning.decisions();
        levels[step] = choice;
        all.add(bins.architecture(levels));
      }
    }
    List<Architecture> listed = List.copyOf(all);
    int kept = Math.min(RANKED, listed.size());
    return IntStream.range(0, kept)
        .mapToObj(i -> listed.get((int) ((long) i * listed.size() / kept)))
        .toList();
  }

  /** Sums the predictions of networks of which each has missed another fifth of the results. */
  private double[] predicted(List<Member> results, List<Architecture> candidates, int made) {
    double[] scores = Member.normalScores(results);
    double[] sums = new double[candidates.size()];
    for (int member = 0; member < ENSEMBLE; member++) {
      int missed = member;
      int[] seen = IntStream.range(0, scores.length).filter(i -> i % ENSEMBLE != missed).toArray();
      network.train(
          Arrays.stream(seen).mapToObj(i -> space.binned(results.get(i).architecture())).toList(),
          Arrays.stream(seen).mapToDouble(i -> scores[i]).toArray());
      float[] own = network.predict(candidates, made);
      Arrays.setAll(sums, i -> sums[i] + own[i]);
    }
    return sums;
  }

  @Override
  public void close() {
    network.close();
  }
}
