package org.actornas.strategies.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.strategies.CellSpace;
import org.junit.jupiter.api.Test;

class SampledDecisionsTest {
  private static final SearchSpace TWO_NODES = CellSpace.of(2);

  @Test
  void copies_of_one_cell_have_no_entropy() {
    SampledDecisions same =
        SampledDecisions.of(TWO_NODES, Collections.nCopies(10, Architecture.of(1, 0, 3)), 0);

    assertThat(same.distinct()).isEqualTo(1);
    assertThat(same.entropies()).containsExactly(0.0, 0.0, 0.0);
    assertThat(same.shares()).containsExactly(1.0, 1.0, 1.0);
    assertThat(same.top()).containsExactly(1, 0, 3);
    assertThat(same.dependence()).isZero();
  }

  @Test
  void independent_random_choices_have_full_entropy_and_no_dependence() {
    Random random = new Random(1);
    List<Architecture> cells =
        Stream.generate(() -> Architecture.of(random.nextInt(4), 0, random.nextInt(4)))
            .limit(2000)
            .toList();

    SampledDecisions sampled = SampledDecisions.of(TWO_NODES, cells, TWO_NODES.maxEntropy());

    assertThat(sampled.entropies().get(0)).isCloseTo(Math.log(4), within(0.01));
    assertThat(sampled.dependence()).isCloseTo(0, within(0.01));
  }

  @Test
  void a_decision_counts_only_where_it_is_active() {
    SearchSpace space =
        new SearchSpace(
            List.of(
                new Decision("layers", List.of(0, 1)),
                new Decision("units", List.of(8, 16), List.of(new Condition(0, Set.of(1)))),
                new Decision("bias", List.of(true, false), List.of(new Condition(1, Set.of(0))))));
    SampledDecisions sampled =
        SampledDecisions.of(
            space, List.of(Architecture.of(0, 0, 0), Architecture.of(1, 1, 0)), Math.log(2));

    assertThat(sampled.shares()).containsExactly(0.5, 1.0, 1.0);
    assertThat(sampled.top()).containsExactly(0, 1, 0);
    assertThat(sampled.entropies().subList(1, 3)).containsExactly(0.0, 0.0);
    assertThat(sampled.dependence()).isCloseTo(0, within(1e-9));
  }

  @Test
  void a_choice_that_repeats_an_earlier_one_depends_on_it() {
    Random random = new Random(1);
    List<Architecture> cells =
        Stream.generate(() -> random.nextInt(4))
            .map(choice -> Architecture.of(choice, 0, choice))
            .limit(2000)
            .toList();

    // the policy is uncertain only of the first choice
    assertThat(SampledDecisions.of(TWO_NODES, cells, Math.log(4)).dependence())
        .isCloseTo(Math.log(4), within(0.01));
  }
}
