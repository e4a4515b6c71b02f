package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class NodeSharesTest {
  private static int any(String search) {
    return Integer.MAX_VALUE;
  }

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
                NodeShares.of(
                    devices,
                    now,
                    List.of(searches),
                    Map.of(),
                    NodeSharesTest::any,
                    (node, search) -> true))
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
                devices(1),
                Map.of("node-1", "a"),
                List.of(),
                Map.of(),
                NodeSharesTest::any,
                (node, search) -> true))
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
                NodeSharesTest::any,
                (node, search) -> node.equals("node-3") || search.equals("a")))
        .isEqualTo(Map.of("node-1", "a", "node-2", "a", "node-3", "b"));
    assertThat(
            NodeShares.of(
                devices(1),
                Map.of(),
                List.of("a", "b"),
                Map.of(),
                NodeSharesTest::any,
                (node, search) -> false))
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
                devices(8, 8),
                now,
                List.of("a", "b"),
                Map.of("a", 4),
                NodeSharesTest::any,
                (node, search) -> true))
        .isEqualTo(Map.of("node-1", "b", "node-2", "a"));
    assertThat(
            NodeShares.of(
                devices(1, 1, 1),
                now,
                List.of("unfit", "a", "b"),
                Map.of(),
                NodeSharesTest::any,
                (node, search) -> !search.equals("unfit")))
        .containsValues("a", "b");
  }

  @Test
  void a_search_keeps_only_the_nodes_that_cover_its_useful_workers() {
    assertThat(capped(devices(1, 1, 1, 1), "a a b b", 1, 9)).isEqualTo("b a b b");
    assertThat(capped(devices(4, 4, 4, 4, 4, 4), "b b b b b b", 5, 99)).isEqualTo("a a b b b b");
    assertThat(capped(devices(1, 1, 1, 1), "a a a b", 1, 2)).isEqualTo("b a a b");
  }

  @Test
  void spare_nodes_stay_if_no_search_can_use_them() {
    assertThat(capped(devices(1, 1, 1, 1), "a a a b", 1, 1)).isEqualTo("a a a b");
  }

  @Test
  void a_search_that_can_use_more_again_gets_its_share_back() {
    assertThat(capped(devices(1, 1, 1, 1), "b a b b", 9, 9)).isEqualTo("a a b b");
  }

  @Test
  void a_node_that_cannot_work_covers_no_useful_worker() {
    assertThat(
            NodeShares.of(
                devices(1, 1, 1),
                Map.of("node-1", "a", "node-2", "b", "node-3", "b"),
                List.of("a", "b"),
                Map.of(),
                search -> 1,
                (node, search) -> !node.equals("node-1")))
        .containsEntry("node-2", "a");
  }

  @Test
  @Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void a_second_division_moves_no_node() {
    Random random = new Random(1);
    List<String> searches = List.of("a", "b", "c");
    for (int round = 0; round < 2000; round++) {
      Map<String, Integer> devices = devices(random.ints(1 + round % 9, 1, 9).toArray());
      Map<String, String> now = new HashMap<>();
      devices.keySet().forEach(node -> now.put(node, searches.get(random.nextInt(3))));
      Map<String, Integer> weights = Map.of("a", 1 + random.nextInt(5), "c", 2);
      int[] useful = random.ints(3, 1, 20).toArray();
      UnaryOperator<Map<String, String>> divide =
          before ->
              NodeShares.of(
                  devices,
                  before,
                  searches,
                  weights,
                  search -> useful[searches.indexOf(search)],
                  (node, search) -> true);

      Map<String, String> once = divide.apply(now);

      assertThat(divide.apply(once)).isEqualTo(once);
    }
  }

  /** Divides the nodes between searches "a" and "b", which can use so many workers. */
  private static String capped(Map<String, Integer> devices, String before, int a, int b) {
    Map<String, String> now = new HashMap<>();
    Arrays.stream(before.split(" ", -1))
        .forEach(search -> now.put("node-" + (now.size() + 1), search));
    return String.join(
        " ",
        new TreeMap<>(
                NodeShares.of(
                    devices,
                    now,
                    List.of("a", "b"),
                    Map.of(),
                    search -> search.equals("a") ? a : b,
                    (node, search) -> true))
            .values());
  }

  /** Divides the nodes between searches "a" and "b", where "b" has twice the weight. */
  private static Collection<String> weighed(Map<String, Integer> devices, Map<String, String> now) {
    return new TreeMap<>(
            NodeShares.of(
                devices,
                now,
                List.of("a", "b"),
                Map.of("b", 2),
                NodeSharesTest::any,
                (node, search) -> true))
        .values();
  }
}
