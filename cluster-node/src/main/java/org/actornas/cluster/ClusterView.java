package org.actornas.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.typed.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.search.config.ClusterConfig;

/**
 * The members of the cluster as one node sees them.
 *
 * @param self this node's address
 * @param members the members, the oldest first
 */
record ClusterView(String self, List<Member> members) {

  /**
   * A member of the cluster.
   *
   * @param name the name that users see
   * @param address {@code host:port}
   * @param state the state in Akka's cluster, such as {@code up}
   */
  record Member(String name, String address, List<String> roles, String state, boolean reachable) {}

  /**
   * The prefix of a pseudo-role that carries the node's name. Akka shares roles across the cluster,
   * so every member learns the name.
   */
  private static final String NAME = "name-is-";

  /** The roles of a node in Akka's cluster: the configured ones, and one that contains its name. */
  static List<String> roles(ClusterConfig node, String name) {
    return Stream.concat(
            node.roles().stream().map(ClusterConfig.Role::label), Stream.of(NAME + name))
        .toList();
  }

  /** Returns the members at this moment. */
  static ClusterView of(ActorSystem<?> system) {
    Cluster cluster = Cluster.get(system);
    CurrentClusterState state = cluster.state();
    List<akka.cluster.Member> all = new ArrayList<>();
    state.getMembers().forEach(all::add);
    all.sort((left, right) -> left.isOlderThan(right) ? -1 : right.isOlderThan(left) ? 1 : 0);
    Set<akka.cluster.Member> unreachable = state.getUnreachable();
    return new ClusterView(
        text(cluster.selfMember().address()),
        all.stream()
            .map(
                member ->
                    new Member(
                        name(member),
                        text(member.address()),
                        // omits Akka's data centre role and the name role
                        member.getRoles().stream()
                            .filter(role -> !role.startsWith("dc-") && !role.startsWith(NAME))
                            .sorted()
                            .toList(),
                        member.status().toString().toLowerCase(Locale.ROOT),
                        !unreachable.contains(member)))
            .toList());
  }

  static String name(akka.cluster.Member member) {
    return member.getRoles().stream()
        .filter(role -> role.startsWith(NAME))
        .map(role -> role.substring(NAME.length()))
        .findFirst()
        .orElse(text(member.address()));
  }

  /** Whether this node reaches more than half of the core nodes, including itself. */
  boolean reachesMostCores() {
    List<Member> cores =
        members.stream()
            .filter(member -> member.roles().contains(ClusterConfig.Role.CORE.label()))
            .toList();
    return 2
            * cores.stream().filter(core -> core.reachable() || core.address().equals(self)).count()
        > cores.size();
  }

  Set<String> addresses() {
    return members.stream().map(Member::address).collect(Collectors.toSet());
  }

  /** Returns an address as {@code host:port}. */
  static String text(Address address) {
    return address.getHost().orElse("") + ":" + address.getPort().orElse(0);
  }
}
