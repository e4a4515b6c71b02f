package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterViewTest {
  @ParameterizedTest
  @CsvSource({"true, true, true", "false, true, true", "true, false, false"})
  void a_core_node_needs_a_second_of_three_whatever_others_say_of_it(
      boolean self, boolean second, boolean isMost) {
    ClusterView view =
        new ClusterView(
            "a",
            List.of(
                member("a", "core", self),
                member("b", "core", second),
                member("c", "core", false),
                member("d", "worker", true)));

    assertThat(view.reachesMostCores()).isEqualTo(isMost);
  }

  private static ClusterView.Member member(String address, String role, boolean reachable) {
    return new ClusterView.Member(address, address, List.of(role), "up", reachable);
  }
}
