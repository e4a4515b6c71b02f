package org.actornas.cluster;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * Divides the worker nodes among the searches. A search with weight 2 gets about twice as many
 * devices as one with weight 1.
 */
final class NodeShares {
  private static final double ROUNDING = 1e-9;

  private final Map<String, Integer> devices;
  private final BiPredicate<String, String> fits;
  private final List<String> searches;
  private final Map<String, Integer> weights;
  private final Map<String, String> searchOf;

  private NodeShares(
      Map<String, Integer> devices,
      Map<String, String> now,
      List<String> searches,
      Map<String, Integer> weights,
      BiPredicate<String, String> fits) {
    this.devices = devices;
    this.fits = fits;
    this.searches = searches;
    this.weights = weights;
    this.searchOf = new HashMap<>(now);
    searchOf.keySet().retainAll(devices.keySet());
    searchOf.values().retainAll(searches);
    searchOf.entrySet().removeIf(entry -> !fits.test(entry.getKey(), entry.getValue()));
  }

  /**
   * Assigns a search to each node, moving as few nodes as possible.
   *
   * @param devices the number of devices of each node
   * @param now the search that each node works on now
   * @param searches the searches, in order of precedence. If there are fewer nodes than searches,
   *     the first searches get the nodes
   * @param weights the weight of each search. A search that is missing here has weight 1
   * @param fits whether a node can work on a search. A node that cannot work on any search is
   *     assigned to a search anyway
   */
  static Map<String, String> of(
      Map<String, Integer> devices,
      Map<String, String> now,
      List<String> searches,
      Map<String, Integer> weights,
      BiPredicate<String, String> fits) {
    if (searches.isEmpty()) {
      return Map.of();
    }
    NodeShares shares = new NodeShares(devices, now, searches, weights, fits);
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
    for (String search :
        searches.stream().sorted(Comparator.comparingDouble(this::wealth)).toList()) {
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
   * nodes takes one more only if the device counts become more nearly proportional to the search
   * weights.
   */
  private boolean isSurplus(String node, String search) {
    String owner = searchOf.getOrDefault(node, search);
    int moved = devices.getOrDefault(node, 0);
    int left = share(owner) - moved;
    if (owner.equals(search) || moved == 0) {
      return false;
    }
    if (share(search) == 0) {
      return left > 0 || searches.indexOf(search) < searches.indexOf(owner);
    }
    return left > 0
        && cost(owner, left) + cost(search, share(search) + moved) + ROUNDING
            < cost(owner, share(owner)) + cost(search, share(search));
  }

  /** Returns the search with the fewest devices per unit of weight. Ties go to the first search. */
  private String poorest(List<String> among) {
    return Collections.min(among, Comparator.comparingDouble(this::wealth));
  }

  private double wealth(String search) {
    return (double) share(search) / weight(search);
  }

  /**
   * Returns one search's term of the cost function that rebalancing minimizes, given its number of
   * devices. Each additional device costs more, and a higher weight lowers the cost. Rebalancing
   * terminates because its moves lower the total cost.
   */
  private double cost(String search, int share) {
    return share * (share - 1.0) / 2 / weight(search);
  }

  private int weight(String search) {
    return weights.getOrDefault(search, 1);
  }

  private int share(String search) {
    return searchOf.entrySet().stream()
        .filter(entry -> entry.getValue().equals(search))
        .mapToInt(entry -> devices.getOrDefault(entry.getKey(), 0))
        .sum();
  }
}
