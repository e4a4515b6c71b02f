package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.runs.plan.FinalsPlan;

/**
 * The work that a search still has after its epochs.
 *
 * @param races the tasks that score candidates
 * @param passes their passes over the validation data
 * @param retrainings the candidates that are trained briefly
 * @param rounds the rounds of the finals, including the current one
 */
public record StagesLeft(int races, double passes, int retrainings, List<Round> rounds) {
  /**
   * A round of the finals.
   *
   * @param models the models of the round, including those that have reached its goal
   * @param minibatches what each of the other models lacks
   */
  public record Round(int models, List<Long> minibatches) {}

  /** Returns the rounds of a plan from one on, which counts from 0. */
  static List<Round> rounds(FinalsPlan plan, int first) {
    return IntStream.range(first, plan.rounds().size())
        .mapToObj(
            round -> {
              List<Long> lengths =
                  new ArrayList<>(
                      Collections.nCopies(
                          plan.contenders(round), plan.goal(round) - plan.goal(round - 1)));
              boolean catchesUp = round > 0 && plan.yardsticksIn(round - 1) == 0;
              lengths.addAll(
                  Collections.nCopies(
                      plan.yardsticksIn(round),
                      plan.goal(round) - (catchesUp ? 0 : plan.goal(round - 1))));
              return new Round(lengths.size(), lengths);
            })
        .toList();
  }
}
