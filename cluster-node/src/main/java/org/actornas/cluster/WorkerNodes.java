package org.actornas.cluster;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol.Answered;
import org.actornas.protocol.HostProtocol.Enlist;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.cluster.NodeDescription;
import org.actornas.protocol.cluster.NodeStatus;
import org.actornas.protocol.status.WorkerStatus;
import org.jspecify.annotations.Nullable;

/** The nodes that offer devices to the search host, and the searches that they work on. */
final class WorkerNodes {
  /** A node that is silent for longer than this is presumed dead. */
  private static final long MAX_SILENCE = WorkerHost.ENLIST_INTERVAL.multipliedBy(3).toNanos();

  /** How long a node with kept trials waits for their search. */
  private static final long KEEPING = Duration.ofMinutes(1).toNanos();

  private final Supplier<ClusterView> cluster;
  private final LongSupplier nanoTime;
  private final Map<String, Entry> byAddress = new LinkedHashMap<>();

  /**
   * The searches by session id, in order of precedence. Each start or resume begins a new session.
   */
  private final Map<String, NodeProtocol.Assigned> searches = new LinkedHashMap<>();

  /** The number of searches that get nodes, counted from the start of {@link #searches}. */
  private int sharing;

  private Map<String, Integer> weights = Map.of();

  /** The nodes that the controller of each session expects. */
  private final Map<String, List<String>> announced = new HashMap<>();

  /** The demand of each session. */
  private final Map<String, Demand> demands = new HashMap<>();

  /** A node's latest message and its assigned search. */
  private static final class Entry {
    private final long enlisted;
    private Enlist last;
    private long nanos;
    private double tokensPerSecond;
    private boolean draining;
    private Optional<NodeProtocol.Assigned> search = Optional.empty();

    /** For each search that the node could not work on, the reason. The keys are session ids. */
    private final Map<String, String> failures = new HashMap<>();

    private Entry(Enlist first, long nanos) {
      this.enlisted = nanos;
      this.last = first;
      this.nanos = nanos;
    }

    private void update(Enlist enlist, long now) {
      long more = Math.max(0, enlist.tokens() - last.tokens());
      if (now > nanos) {
        tokensPerSecond = more * (double) TimeUnit.SECONDS.toNanos(1) / (now - nanos);
      }
      last = enlist;
      nanos = now;
      if (enlist.failure().isEmpty()) {
        failures.remove(enlist.session());
      } else {
        failures.put(enlist.session(), enlist.failure());
      }
    }

    private String name() {
      return last.node().name();
    }

    /** The mean number of workers that have computed recently. */
    private double busy() {
      return last.load().stream().flatMap(load -> load.busy().stream()).reduce(0.0, Double::sum);
    }
  }

  WorkerNodes(Supplier<ClusterView> cluster, LongSupplier nanoTime) {
    this.cluster = cluster;
    this.nanoTime = nanoTime;
  }

  /**
   * Adds or updates a node. If the node is not yet working on its assigned search, sends it the
   * assignment.
   */
  void enlist(Enlist enlist) {
    removeThoseThatLeft();
    String address = enlist.node().address();
    Entry entry = byAddress.get(address);
    if (entry == null || !entry.last.replyTo().equals(enlist.replyTo())) {
      entry = new Entry(enlist, nanoTime.getAsLong());
      entry.search = Optional.ofNullable(searches.get(enlist.session()));
      byAddress.put(address, entry);
    } else {
      entry.update(enlist, nanoTime.getAsLong());
    }
    Optional<NodeProtocol.Assigned> search = entry.search;
    if (search.isEmpty()) {
      enlist.replyTo().tell(new NodeProtocol.Unassigned());
    } else if (!search.get().session().equals(enlist.session())) {
      enlist.replyTo().tell(search.get());
    }
    divide();
  }

  /**
   * Returns the address of a live node that registered earlier under the same name. Only the
   * earlier node gets work, because the two nodes' worker ids would collide.
   */
  private Optional<String> namesake(NodeDescription node) {
    return byAddress.entrySet().stream()
        .takeWhile(known -> !known.getKey().equals(node.address()))
        .filter(known -> known.getValue().name().equals(node.name()) && isAlive(known.getValue()))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private boolean isAlive(Entry entry) {
    return nanoTime.getAsLong() - entry.nanos < MAX_SILENCE;
  }

  private void removeThoseThatLeft() {
    byAddress.keySet().retainAll(cluster.get().addresses());
  }

  /**
   * Divides the nodes among searches. A reassigned node finishes its leases first.
   *
   * @param next the searches, in order of precedence. If there are fewer nodes than searches, the
   *     first searches get the nodes
   * @param weights the search weights, by session
   * @param most the number of searches that get nodes, counted from the start of {@code next}
   */
  void assign(List<NodeProtocol.Assigned> next, Map<String, Integer> weights, int most) {
    this.weights = weights;
    sharing = Math.min(most, next.size());
    searches.clear();
    next.forEach(search -> searches.put(search.session(), search));

    demands.keySet().retainAll(searches.keySet());
    divide();
  }

  /** Notes how many workers a search can use. The next message of a node divides the nodes anew. */
  void onStatus(String session, ControllerProtocol.Status status) {
    // workers that are set aside must not keep healthy ones from the search
    int aside = (int) status.workers().stream().filter(WorkerStatus::isSetAside).count();
    demand(session).report(status.usefulWorkers() + aside, nanoTime.getAsLong());
  }

  private Demand demand(String session) {
    return demands.computeIfAbsent(session, unknown -> new Demand());
  }

  private void divide() {
    Map<String, Integer> devices = new LinkedHashMap<>();
    Map<String, String> now = new HashMap<>();
    // idle nodes move first, because a busy one must finish its leases
    byAddress.values().stream()
        .sorted(Comparator.comparingDouble(Entry::busy))
        .forEach(
            entry -> {
              String address = entry.last.node().address();
              if (namesake(entry.last.node()).isEmpty()
                  && !entry.draining
                  && !awaitsItsSearch(entry)) {
                devices.put(address, entry.last.node().devices().size());
              }
              entry.search.ifPresent(search -> now.put(address, search.session()));
              entry.failures.keySet().retainAll(searches.keySet());
            });
    Map<String, String> shares =
        NodeShares.of(
            devices,
            now,
            List.copyOf(searches.keySet()).subList(0, sharing),
            weights,
            session -> demand(session).workers(),
            (address, session) ->
                failure(address, session).isEmpty()
                    && keptSession(byAddress.get(address)).stream().allMatch(session::equals));
    byAddress.forEach(
        (address, entry) ->
            change(entry, Optional.ofNullable(shares.get(address)).map(searches::get)));
    announced.keySet().retainAll(searches.keySet());
    searches.values().forEach(this::announce);
  }

  /**
   * The session of the search whose trials a node keeps running, once that search has nodes again.
   */
  private Optional<String> keptSession(@Nullable Entry entry) {
    return searches.values().stream()
        .limit(sharing)
        .filter(search -> entry != null && search.identity().equals(entry.last.keeps()))
        .map(NodeProtocol.Assigned::session)
        .findAny();
  }

  /**
   * A new host opens its searches one after another, and work for another one would end the trials.
   */
  private boolean awaitsItsSearch(Entry entry) {
    return !entry.last.keeps().isEmpty()
        && keptSession(entry).isEmpty()
        && nanoTime.getAsLong() - entry.enlisted < KEEPING;
  }

  private void announce(NodeProtocol.Assigned search) {
    List<String> names =
        byAddress.values().stream()
            .filter(
                entry ->
                    entry.search.equals(Optional.of(search))
                        && !entry.draining
                        && !entry.failures.containsKey(search.session()))
            .map(Entry::name)
            .toList();
    if (!names.equals(announced.put(search.session(), names))) {
      search
          .controller()
          .tell(new ControllerProtocol.ExpectNodes(names, devices(search.session()).size()));
    }
  }

  private Optional<String> failure(String address, String session) {
    return Optional.ofNullable(byAddress.get(address)).map(entry -> entry.failures.get(session));
  }

  /** Why no node is working on a search; empty if a node is working on it. */
  Optional<String> trouble(String session) {
    if (assignedTo(session).anyMatch(entry -> !entry.failures.containsKey(session))) {
      return Optional.empty();
    }
    return byAddress.values().stream()
        .filter(entry -> entry.failures.containsKey(session))
        .map(
            entry ->
                "it waits, because no worker node can run it now. "
                    + entry.name()
                    + ": "
                    + entry.failures.get(session))
        .findFirst()
        .or(() -> Optional.of("it waits, because all worker nodes work on other searches"));
  }

  /** Whether any node runs users' programs. */
  boolean allowPrograms() {
    removeThoseThatLeft();
    return byAddress.values().stream().anyMatch(entry -> entry.last.node().allowsPrograms());
  }

  /**
   * Assigns another search to a node. If the former search is over, the node's workers end at once.
   */
  private void change(Entry entry, Optional<NodeProtocol.Assigned> next) {
    if (next.equals(entry.search) || entry.draining) {
      return;
    }
    if (entry.search.filter(former -> !searches.containsKey(former.session())).isPresent()) {
      entry.last.replyTo().tell(new NodeProtocol.Unassigned());
    }
    entry.search = next;
    next.ifPresent(search -> entry.last.replyTo().tell(search));
  }

  /** Tells a node to finish its leases and leave the cluster. Returns the answer for the user. */
  Answered drain(String nameOrAddress) {
    removeThoseThatLeft();
    for (Entry entry : byAddress.values()) {
      if (entry.name().equals(nameOrAddress) || entry.last.node().address().equals(nameOrAddress)) {
        entry.draining = true;
        ActorRef<NodeProtocol> node = entry.last.replyTo();
        node.tell(new NodeProtocol.Drain());
        return new Answered(
            true, "node %s finishes its leases and leaves".formatted(nameOrAddress));
      }
    }
    return new Answered(
        false,
        "no node %s offers devices; those that do: %s"
            .formatted(
                nameOrAddress,
                String.join(", ", byAddress.values().stream().map(Entry::name).sorted().toList())));
  }

  /** Tells the nodes of a search that its leader is about to end. */
  void keepTrials(String session) {
    assignedTo(session).forEach(entry -> entry.last.replyTo().tell(new NodeProtocol.KeepTrials()));
  }

  /** The search of each node, by its address; empty for a node without one. */
  Map<String, String> runs() {
    return byAddress.entrySet().stream()
        .collect(
            Collectors.toMap(
                Map.Entry::getKey,
                node -> node.getValue().search.map(NodeProtocol.Assigned::run).orElse("")));
  }

  /** The number of workers of all nodes. */
  int workers() {
    return byAddress.values().stream().mapToInt(entry -> entry.last.node().devices().size()).sum();
  }

  /** The number of nodes that offer devices. */
  int count() {
    removeThoseThatLeft();
    return byAddress.size();
  }

  /** The devices that work on a search, one for each worker. */
  List<String> devices(String session) {
    return assignedTo(session).flatMap(entry -> entry.last.node().devices().stream()).toList();
  }

  private Stream<Entry> assignedTo(String session) {
    removeThoseThatLeft();
    return byAddress.values().stream()
        .filter(entry -> entry.search.filter(of -> of.session().equals(session)).isPresent());
  }

  /** The status of each member of the cluster, whether it offers devices or not. */
  List<NodeStatus> statuses() {
    return cluster.get().members().stream().map(this::status).toList();
  }

  private NodeStatus status(ClusterView.Member member) {
    Optional<Entry> entry = Optional.ofNullable(byAddress.get(member.address()));
    return new NodeStatus(
        entry.map(Entry::name).orElse(member.name()),
        member.address(),
        entry.map(known -> known.last.node().devices()).orElse(List.of()),
        member.roles(),
        member.state(),
        member.reachable(),
        entry.filter(this::isAlive).map(known -> known.tokensPerSecond).orElse(0.0),
        entry.flatMap(known -> known.search).map(NodeProtocol.Assigned::run).orElse(""),
        entry.filter(known -> known.draining).isPresent(),
        entry.map(this::failure).orElse(""),
        entry.filter(this::isAlive).flatMap(known -> known.last.load()),
        entry.map(known -> known.last.node().gpuBytesPerWorker()).orElse(0L));
  }

  private String failure(Entry entry) {
    return namesake(entry.last.node())
        .map(
            other ->
                "it gets no work, because the node at %s has the same name; change cluster.name"
                    .formatted(other))
        .orElse(entry.last.failure());
  }
}
