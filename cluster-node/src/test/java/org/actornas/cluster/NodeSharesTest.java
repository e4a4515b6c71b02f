package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class NodeSharesTest {
  private static Map<String, Integer> devices(int... counts) {
    Map<String, Integer> devices = new LinkedHashMap<>();
    for (int count : counts) {
      devices.put("node-" + (devices.size() + 1), count);
    }
    return devices;
  }

  private static String shares(
      Map<String, Integer> devices, Map<String, String> now, String... searches) {
    return String.join(
        " ",
        new TreeMap<>(
                NodeShares.of(devices, now, List.of(searches), Map.of(), (node, search) -> true))
            .values());
  }

  @Test
  void searches_get_equal_numbers_of_devices_and_the_first_one_the_rest() {
    assertThat(shares(devices(1, 1, 1, 1), Map.of(), "a", "b")).isEqualTo("a b a b");
    assertThat(shares(devices(1, 1, 1), Map.of(), "a", "b")).isEqualTo("a b a");
    assertThat(shares(devices(4, 1, 1, 1, 1), Map.of(), "a", "b")).isEqualTo("a b b b b");
    assertThat(shares(devices(1), Map.of(), "a", "b")).isEqualTo("a");
    assertThat(
            NodeShares.of(
                devices(1), Map.of("node-1", "a"), List.of(), Map.of(), (node, search) -> true))
        .isEmpty();
  }

  @Test
  void a_node_keeps_its_search_unless_another_one_has_too_few() {
    Map<String, String> now =
        Map.of("node-1", "a", "node-2", "b", "node-3", "b", "node-4", "a", "node-9", "a");
    assertThat(shares(devices(1, 1, 1, 1), now, "a", "b")).isEqualTo("a b b a");
    assertThat(shares(devices(1, 1, 1, 1), now, "a", "b", "c")).isEqualTo("c b b a");
    assertThat(shares(devices(1, 1, 1, 1), now, "b")).isEqualTo("b b b b");
  }

  @Test
  void the_only_node_goes_to_the_first_search() {
    assertThat(shares(devices(1), Map.of("node-1", "b"), "a", "b")).isEqualTo("a");
  }

  @Test
  void a_node_works_only_on_searches_that_it_fits_if_there_are_any() {
    assertThat(
            NodeShares.of(
                devices(1, 1, 1),
                Map.of("node-1", "a", "node-2", "a", "node-3", "a"),
                List.of("a", "b"),
                Map.of(),
                (node, search) -> node.equals("node-3") || search.equals("a")))
        .isEqualTo(Map.of("node-1", "a", "node-2", "a", "node-3", "b"));
    assertThat(
            NodeShares.of(
                devices(1), Map.of(), List.of("a", "b"), Map.of(), (node, search) -> false))
        .isEqualTo(Map.of("node-1", "a"));
  }

  @Test
  void the_numbers_of_devices_are_in_the_ratio_of_the_weights() {
    assertThat(weighed(devices(1, 1, 1), Map.of())).containsExactly("a", "b", "b");
    assertThat(weighed(devices(1, 1, 1, 1, 1, 1), Map.of()))
        .containsExactly("a", "b", "b", "a", "b", "b");
    assertThat(weighed(devices(1, 1, 1), Map.of("node-1", "a", "node-2", "a", "node-3", "b")))
        .containsExactly("b", "a", "b");
    assertThat(weighed(devices(4), Map.of("node-1", "b"))).containsExactly("a");
  }

  @Test
  void each_search_gets_a_node_if_there_are_enough() {
    Map<String, String> now = Map.of("node-1", "a", "node-2", "a", "node-3", "a");

    assertThat(
            NodeShares.of(
                devices(8, 8), now, List.of("a", "b"), Map.of("a", 4), (node, search) -> true))
        .isEqualTo(Map.of("node-1", "b", "node-2", "a"));
    assertThat(
            NodeShares.of(
                devices(1, 1, 1),
                now,
                List.of("unfit", "a", "b"),
                Map.of(),
                (node, search) -> !search.equals("unfit")))
        .containsValues("a", "b");
  }

  /** Divides the nodes between searches "a" and "b", where "b" has twice the weight. */
  private static Collection<String> weighed(Map<String, Integer> devices, Map<String, String> now) {
    return new TreeMap<>(
            NodeShares.of(devices, now, List.of("a", "b"), Map.of("b", 2), (node, search) -> true))
        .values();
  }
}
