package org.actornas.cluster;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Akka finds a node only by the spelling of its own {@code cluster.host}, so this class tries
 * others.
 */
final class Seeds {
  private Seeds() {}

  /**
   * Returns the seeds with their IP addresses as further spellings. A seed that is this node gets
   * its spelling, because the first seed must recognize itself to form the cluster.
   *
   * @param seeds each as {@code host:port}, like {@code self}
   */
  static List<String> spelled(List<String> seeds, String self) {
    return seeds.stream()
        .flatMap(
            seed ->
                Collections.disjoint(spellings(seed), spellings(self))
                    ? spellings(seed).stream()
                    : Stream.of(self))
        .distinct()
        .toList();
  }

  private static List<String> spellings(String seed) {
    int colon = seed.lastIndexOf(':');
    List<String> hosts = new ArrayList<>(List.of(seed.substring(0, colon)));
    try {
      for (InetAddress address : InetAddress.getAllByName(hosts.get(0))) {
        if (address instanceof Inet4Address) {
          hosts.add(address.getHostAddress());
        }
      }
    } catch (UnknownHostException e) {
      // the name may appear later, and is tried as it is written
    }
    return hosts.stream().map(host -> host + seed.substring(colon)).toList();
  }
}
