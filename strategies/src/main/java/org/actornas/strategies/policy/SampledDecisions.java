package org.actornas.strategies.policy;

import static java.util.stream.Collectors.collectingAndThen;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.HashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;

/**
 * A policy's confidence in each decision, estimated from cells that it sampled. Each decision is
 * counted only in the cells where it is active. A decision that is never active has entropy 0 and
 * share 1.
 *
 * @param policyEntropy the mean entropy of the policy for a whole cell, in nats
 * @param cells the number of sampled cells
 * @param distinct the number of distinct cells among them
 * @param entropies the entropy of each decision, in nats
 * @param shares the relative frequency of each decision's most common choice, from 0 to 1
 * @param top the most frequent choice of each decision
 * @param dependence how strongly the decisions depend on each other, measured as their total
 *     correlation in nats. It is 0 if they are independent
 */
public record SampledDecisions(
    double policyEntropy,
    int cells,
    int distinct,
    List<Double> entropies,
    List<Double> shares,
    List<Integer> top,
    double dependence) {

  /** Counts the choices in the controller steps of each epoch. The last epoch may be incomplete. */
  public static SortedMap<Integer, SampledDecisions> byEpoch(
      SearchSpace space, List<Trial> history) {
    return history.stream()
        .filter(line -> line.stage() == Phase.CONTROLLER)
        .collect(
            groupingBy(
                Trial::epoch,
                TreeMap::new,
                collectingAndThen(toList(), lines -> of(space, lines))));
  }

  /** Counts the choices in one or more evaluated cells. */
  public static SampledDecisions of(SearchSpace space, List<Trial> lines) {
    return of(
        space,
        lines.stream().map(Trial::architecture).toList(),
        lines.stream().mapToDouble(each -> each.origin().entropy()).average().orElseThrow());
  }

  /**
   * Counts the choices in one or more cells.
   *
   * @param space the search space of the cells
   * @param policyEntropy the mean entropy of the policy for a whole cell, in nats. The dependence
   *     is the sum of the decisions' entropies minus this entropy.
   */
  static SampledDecisions of(SearchSpace space, List<Architecture> cells, double policyEntropy) {
    Double[] entropies = new Double[space.size()];
    Double[] shares = new Double[space.size()];
    Integer[] top = new Integer[space.size()];
    List<int[]> sampled = cells.stream().map(Architecture::decisions).toList();
    List<boolean[]> active = sampled.stream().map(space::active).toList();
    double sum = 0;
    for (int step = 0; step < space.size(); step++) {
      int[] counts = new int[space.choices(step)];
      int times = 0;
      for (int cell = 0; cell < sampled.size(); cell++) {
        if (active.get(cell)[step]) {
          counts[space.levels(step).choice(sampled.get(cell)[step])]++;
          times++;
        }
      }
      entropies[step] = times == 0 ? 0 : entropy(counts, times);
      top[step] = mostFrequent(counts);
      shares[step] = times == 0 ? 1 : (double) counts[top[step]] / times;
      sum += entropies[step] * times / cells.size();
    }
    return new SampledDecisions(
        policyEntropy,
        cells.size(),
        new HashSet<>(cells).size(),
        List.of(entropies),
        List.of(shares),
        List.of(top),
        Math.max(0, sum - policyEntropy));
  }

  /**
   * Estimates the entropy of a decision from n samples. If k choices occur, the empirical entropy
   * is too low by about {@code (k - 1) / 2n} (Miller, 1955). This method corrects for that bias.
   */
  private static double entropy(int[] counts, int samples) {
    double entropy = 0;
    int seen = 0;
    for (int count : counts) {
      if (count > 0) {
        double share = (double) count / samples;
        entropy -= share * Math.log(share);
        seen++;
      }
    }
    return Math.min(Math.log(counts.length), entropy + (seen - 1) / (2.0 * samples));
  }

  private static int mostFrequent(int[] counts) {
    int top = 0;
    for (int choice = 1; choice < counts.length; choice++) {
      if (counts[choice] > counts[top]) {
        top = choice;
      }
    }
    return top;
  }
}
