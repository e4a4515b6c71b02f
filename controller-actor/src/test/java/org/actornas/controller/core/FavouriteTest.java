package org.actornas.controller.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.junit.jupiter.api.Test;

class FavouriteTest {
  private static final SearchSpace SPACE =
      new SearchSpace(
          List.of(
              new SearchSpace.Decision("optimizer", List.of("adam", "sgd")),
              new SearchSpace.Decision(
                  "momentum", List.of(0, 1), List.of(new SearchSpace.Condition(0, Set.of(1))))));

  private final Favourite.Tally tally = new Favourite.Tally(SPACE);

  @Test
  void a_decision_counts_only_where_it_is_active() {
    List.of("0 0", "0 0", "1 1", "1 1", "1 0").forEach(one -> tally.add(Architecture.parse(one)));

    Favourite favourite = tally.take().orElseThrow();

    assertThat(new ModelNames(SPACE, Optional.empty()).binned().of(favourite.architecture()))
        .isEqualToIgnoringWhitespace("{\"optimizer\":\"sgd\",\"momentum\":1}");
    assertThat(favourite.agreement()).isEqualTo((3 / 5.0 + 2 / 3.0) / 2, within(1e-9));
  }

  @Test
  void each_epoch_has_its_own_favourite() {
    List.of("0 0", "0 0", "1 1").forEach(one -> tally.add(Architecture.parse(one)));

    assertThat(tally.take().orElseThrow().architecture()).isEqualTo(Architecture.of(0, 0));
    assertThat(tally.take()).isEmpty();
  }
}
