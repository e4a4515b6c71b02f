package org.actornas.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StaggeredPollerTest {
  private final Map<Integer, String> states = new HashMap<>();
  private final List<Integer> looked = new ArrayList<>();
  private final StaggeredPoller<Integer, String> poller =
      new StaggeredPoller<>(this::look, "busy"::equals);

  private String look(Integer thing) {
    looked.add(thing);
    return states.getOrDefault(thing, "resting");
  }

  private Map<Integer, String> poll(int things) {
    looked.clear();
    return poller.poll(IntStream.range(0, things).boxed().toList());
  }

  @ParameterizedTest
  @ValueSource(ints = {50, 1000, 5000})
  void resting_things_take_turns_and_each_has_one(int things) {
    poll(things);
    List<Integer> all = new ArrayList<>();

    for (int round = 0; round < things / StaggeredPoller.PER_ROUND; round++) {
      assertThat(poll(things)).hasSize(things);
      assertThat(looked).hasSize(StaggeredPoller.PER_ROUND);
      all.addAll(looked);
    }

    assertThat(all).hasSize(things).doesNotHaveDuplicates();
  }

  @Test
  void busy_things_are_polled_in_each_round_and_new_and_changed_ones_for_a_while() {
    states.put(7, "busy");
    states.put(8, "busy");
    poll(999);
    states.put(8, "done");

    for (int round = 0; round <= StaggeredPoller.ALERT_ROUNDS; round++) {
      assertThat(poll(1000)).containsEntry(8, "done");
      assertThat(looked).contains(7, 8, 999);
    }
    poll(1000);

    assertThat(looked).contains(7).hasSizeLessThanOrEqualTo(StaggeredPoller.PER_ROUND + 1);
    assertThat(poll(3)).containsOnlyKeys(0, 1, 2);
  }
}
