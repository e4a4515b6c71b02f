package org.actornas.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.Reachability;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.LowerCamelCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The answer to {@code GET /cluster/members}, in the format of Akka Management. Its own route would
 * need the library of Akka Cluster Sharding.
 */
@JsonNaming(LowerCamelCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
record MemberList(
    String selfNode,
    List<Listed> members,
    List<Unreachable> unreachable,
    @Nullable String leader,
    @Nullable String oldest,
    Map<String, String> oldestPerRole) {

  @JsonNaming(LowerCamelCaseStrategy.class)
  record Listed(String node, String nodeUid, String status, List<String> roles) {}

  @JsonNaming(LowerCamelCaseStrategy.class)
  record Unreachable(String node, List<String> observedBy) {}

  static MemberList of(ActorSystem<?> system) {
    Cluster cluster = Cluster.get(system);
    CurrentClusterState state = cluster.state();
    List<Member> members = new ArrayList<>();
    state.getMembers().forEach(members::add);
    List<Member> oldestFirst =
        members.stream()
            .filter(member -> member.status().equals(MemberStatus.up()))
            .sorted(Member.ageOrdering())
            .toList();
    Map<String, String> oldestPerRole = new TreeMap<>();
    for (Member member : oldestFirst) {
      member.getRoles().forEach(role -> oldestPerRole.putIfAbsent(role, address(member)));
    }
    Reachability reachability = cluster.readView().reachability();
    Address leader = state.getLeader();
    return new MemberList(
        cluster.selfAddress().toString(),
        members.stream().map(MemberList::listed).toList(),
        state.getUnreachable().stream().map(member -> unreachable(member, reachability)).toList(),
        leader == null ? null : leader.toString(),
        oldestFirst.isEmpty() ? null : address(oldestFirst.get(0)),
        oldestPerRole);
  }

  private static Listed listed(Member member) {
    return new Listed(
        address(member),
        Long.toString(member.uniqueAddress().longUid()),
        member.status().toString(),
        member.getRoles().stream().sorted().toList());
  }

  private static Unreachable unreachable(Member member, Reachability reachability) {
    return new Unreachable(
        address(member),
        CollectionConverters.asJava(reachability.records()).stream()
            .filter(record -> record.subject().equals(member.uniqueAddress()))
            .filter(record -> !"Reachable".equals(record.status().toString()))
            .map(record -> record.observer().address().toString())
            .toList());
  }

  private static String address(Member member) {
    return member.address().toString();
  }
}
