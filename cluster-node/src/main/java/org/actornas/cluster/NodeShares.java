package org.actornas.cluster;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;

/**
 * Divides the worker nodes among the searches. A search with weight 2 gets about twice as many
 * devices as one with weight 1, unless it cannot use them.
 */
final class NodeShares {
  private final Map<String, Integer> devices;
  private final BiPredicate<String, String> fits;
  private final List<String> searches;
  private final Map<String, Integer> weights;
  private final ToIntFunction<String> useful;
  private final Map<String, String> searchOf;

  private NodeShares(
      Map<String, Integer> devices,
      Map<String, String> now,
      List<String> searches,
      Map<String, Integer> weights,
      ToIntFunction<String> useful,
      BiPredicate<String, String> fits) {
    this.devices = devices;
    this.fits = fits;
    this.searches = searches;
    this.weights = weights;
    this.useful = useful;
    this.searchOf = new HashMap<>(now);
    searchOf.keySet().retainAll(devices.keySet());
    searchOf.values().retainAll(searches);
    searchOf.entrySet().removeIf(entry -> !fits.test(entry.getKey(), entry.getValue()));
  }

  /**
   * Assigns a search to each node, moving as few nodes as possible.
   *
   * @param devices the number of devices of each node. Earlier nodes move first
   * @param now the search that each node works on now
   * @param searches the searches, in order of precedence. If there are fewer nodes than searches,
   *     the first searches get the nodes
   * @param weights the weight of each search. A search that is missing here has weight 1
   * @param useful the number of devices that a search can use, at least 1
   * @param fits whether a node can work on a search. A node that cannot work on any search is
   *     assigned to a search anyway
   */
  static Map<String, String> of(
      Map<String, Integer> devices,
      Map<String, String> now,
      List<String> searches,
      Map<String, Integer> weights,
      ToIntFunction<String> useful,
      BiPredicate<String, String> fits) {
    if (searches.isEmpty()) {
      return Map.of();
    }
    NodeShares shares = new NodeShares(devices, now, searches, weights, useful, fits);
    for (String node : devices.keySet()) {
      if (!shares.searchOf.containsKey(node)) {
        List<String> fitting = searches.stream().filter(search -> fits.test(node, search)).toList();
        shares.searchOf.put(node, shares.poorest(fitting.isEmpty() ? searches : fitting));
      }
    }
    while (shares.move()) {
      // keep moving nodes until no move improves the balance
    }
    return shares.searchOf;
  }

  /**
   * Moves one node to a search that needs it more. Prefers the searches with the fewest devices per
   * unit of weight. Returns whether a node moved.
   */
  private boolean move() {
    for (String search : searches.stream().sorted(poorestFirst()).toList()) {
      for (String node : devices.keySet()) {
        if (fits.test(node, search) && isSurplus(node, search)) {
          searchOf.put(node, search);
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Whether a node should move to the given search. A search without nodes may take any node,
   * unless that would leave a search of higher precedence with none. A search that already has
   * nodes takes one more only if the owner stays wealthier than the search was. So the poorer of
   * the two always gains, and the moves end.
   */
  private boolean isSurplus(String node, String search) {
    String owner = searchOf.getOrDefault(node, search);
    int moved = devices.getOrDefault(node, 0);
    int left = share(owner) - moved;
    if (owner.equals(search) || moved == 0) {
      return false;
    }
    return wealth(owner, left) > wealth(search, share(search))
        || (share(search) == 0 && searches.indexOf(search) < searches.indexOf(owner));
  }

  /** Returns the search with the fewest devices per unit of weight. Ties go to the first search. */
  private String poorest(List<String> among) {
    return Collections.min(among, poorestFirst());
  }

  private Comparator<String> poorestFirst() {
    return Comparator.<String>comparingDouble(search -> wealth(search, share(search)))
        .thenComparingDouble(search -> (double) share(search) / weight(search));
  }

  /** The devices per unit of weight; infinite if the search can use no more devices. */
  private double wealth(String search, int share) {
    return share >= useful.applyAsInt(search)
        ? Double.POSITIVE_INFINITY
        : (double) share / weight(search);
  }

  private int weight(String search) {
    return weights.getOrDefault(search, 1);
  }

  /** The devices that can work on a search, among those assigned to it. */
  private int share(String search) {
    return searchOf.entrySet().stream()
        .filter(entry -> entry.getValue().equals(search) && fits.test(entry.getKey(), search))
        .mapToInt(entry -> devices.getOrDefault(entry.getKey(), 0))
        .sum();
  }
}
