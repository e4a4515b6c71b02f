package org.actornas.protocol.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;

class TradeOffsTest {

  private static final Objective SIZE = new Objective("size", Objective.Goal.MIN, -1);
  private static final Constraint SMALL = new Constraint("size", Double.NEGATIVE_INFINITY, 10);
  private static final Objectives BOTH =
      new Objectives(Objective.REWARD, Objectives.Span.SEARCH, List.of(SIZE), List.of(SMALL));

  private static Ranking rank(Report... reports) {
    return BOTH.rank(
        IntStream.range(0, reports.length)
            .mapToObj(i -> Trial.of(i, Architecture.of(i), reports[i]))
            .toList());
  }

  @Test
  void the_front_has_complete_results_within_the_constraints_that_nothing_dominates() {
    Ranking ranking =
        rank(
            SIZE.report(11, 9),
            SIZE.report(3, 2),
            SIZE.report(2, 2),
            SIZE.report(10, 5),
            SIZE.report(1, 8).asLast(),
            Report.failed("crash"),
            SIZE.report(4, 1));

    assertThat(ranking.front()).extracting(Ranking.Entry::step).containsExactly(3L, 2L);
    assertThat(ranking.all())
        .extracting(Ranking.Entry::step)
        .containsExactly(3L, 2L, 1L, 6L, 0L, 4L, 5L);
  }

  @Test
  void if_nothing_meets_the_constraints_the_closest_result_leads() {
    Ranking ranking = rank(SIZE.report(30, 9), SIZE.report(11, 1));

    assertThat(ranking.best().orElseThrow().step()).isEqualTo(1);
    assertThat(ranking.bestValue()).isNaN();
    assertThat(ranking.front()).isEmpty();
    assertThat(SMALL.text()).isEqualTo("size <= 10");
  }

  @Test
  void a_result_beats_another_by_constraints_before_objectives() {
    Merit modest = BOTH.merit(SIZE.report(5, 1));

    assertThat(
            Stream.of(
                    SIZE.report(11, 9),
                    SIZE.report(6, 1),
                    SIZE.report(1, 9).asLast(),
                    SIZE.report(6, 2))
                .map(other -> modest.beats(BOTH.merit(other))))
        .containsExactly(true, true, true, false);
  }

  @Test
  void the_winner_decides_until_a_further_epoch_outdates_it() {
    List<Trial> history =
        Stream.of(Phase.CONTROLLER, Phase.DERIVATION, Phase.FINALS)
            .map(
                stage ->
                    new Trial(
                        new Trial.Position(stage, 1, 0),
                        Architecture.of(0),
                        Objective.PERPLEXITY.report(50, 0),
                        new Trial.Origin(1, "w", 0, 0)))
            .toList();

    assertThat(Objectives.PERPLEXITY.groups(history)).hasSize(3);
    assertThat(Objectives.PERPLEXITY.deciding(history.subList(0, 2), 1))
        .containsExactly(history.get(1));
    assertThat(Objectives.PERPLEXITY.deciding(history, 1)).containsExactly(history.get(2));
    assertThat(Objectives.PERPLEXITY.deciding(history, 2)).isEqualTo(history);
  }

  @Test
  void a_confirmed_architecture_counts_by_its_fresh_results_until_a_later_trial_beats_it() {
    Ranking ranking = new Ranking(Objectives.REWARD);
    double[] rewards = {9, 8, 1, 3};
    for (int step = 0; step < rewards.length; step++) {
      Trial trial =
          Trial.of(step, Architecture.of(step == 1 ? 1 : 0), Report.of(rewards[step], List.of()));
      var _ = ranking.add(step > 1 ? trial.asConfirmation() : trial);
    }
    assertThat(ranking.bestValue()).isEqualTo(2);
    assertThat(ranking.standardError(ranking.best().orElseThrow())).isEqualTo(1);

    var _ = ranking.add(Trial.of(4, Architecture.of(2), Report.of(5, List.of())));
    assertThat(ranking.bestValue()).isEqualTo(5);
  }
}
