package org.actornas.cluster.client;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.protocol.ControllerProtocol.Status;
import org.actornas.protocol.HostProtocol.Overview;
import org.actornas.protocol.HostProtocol.SearchStatus;
import org.actornas.protocol.cluster.NodeLoad;
import org.actornas.protocol.cluster.NodeStatus;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.status.Limit;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report.NamedNumber;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.runs.json.ObjectiveRow;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.runs.results.Metric;
import org.actornas.runs.results.ShownObjectives;
import org.actornas.runs.results.TrainingPoint;
import org.jspecify.annotations.Nullable;

/**
 * The answer to {@code GET /status}. Nodes serialize this record, and the client parses it.
 * docs/openapi.yaml describes each key.
 *
 * <p>The record components declared before {@code searches} describe the search that the client
 * asked about.
 */
@JsonInclude(NON_NULL)
public record ClusterStatus(
    String stage,
    String run,
    @Nullable Integer priority,
    @Nullable Integer weight,
    String message,
    @Nullable Details search,
    @JsonSetter(nulls = Nulls.SET) @Nullable List<WorkerRow> workers,
    List<SearchRow> searches,
    List<NodeRow> nodes,
    int usefulWorkers,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String disk) {

  /** The progress of a running or paused search. */
  public record Details(
      int epoch,
      int epochs,
      String phase,
      int done,
      int total,
      double trainLoss,
      @JsonAnyGetter @JsonAnySetter Map<String, Object> metrics,
      int bufferCapacity,
      String lastFailure,
      double failureSeconds,
      double checkpointSeconds,
      boolean checkpointFails,
      double elapsedSeconds,
      double remainingSeconds,
      ObjectiveRow objective,
      @JsonInclude(NON_NULL) @Nullable LimitRow limit) {

    static Details of(Status status, SearchStatus search) {
      Standing now = status.standing();
      Map<String, Object> metrics = new LinkedHashMap<>(Metric.byKey(now));
      BudgetUse.in(now)
          .ifPresent(use -> use.metrics().forEach(one -> metrics.put(one.name(), one.value())));
      TrainingPoint.in(now)
          .ifPresent(point -> point.metrics().forEach(one -> metrics.put(one.name(), one.value())));
      return new Details(
          now.epoch(),
          now.epochs(),
          now.phase(),
          now.done(),
          now.total(),
          now.trainLoss(),
          metrics,
          now.bufferCapacity(),
          status.lastFailure(),
          status.failureSeconds(),
          status.checkpointSeconds(),
          status.checkpointFails(),
          search.elapsedSeconds(),
          search.remainingSeconds(),
          ObjectiveRow.of(now.objectives()),
          status.limit().map(LimitRow::of).orElse(null));
    }

    public Standing standing() {
      Objectives objectives = objective.objectives();
      List<NamedNumber> values = new ArrayList<>();
      Objectives named = ShownObjectives.asLoss(objectives);
      for (Metric metric : Metric.carried(named)) {
        if (metrics.containsKey(metric.key(named))) {
          double value =
              metrics.get(metric.key(named)) instanceof Number known
                  ? known.doubleValue()
                  : Double.NaN;
          values.add(new NamedNumber(metric.column(named), value));
        }
      }
      metrics.forEach(
          (key, value) -> {
            if ((key.startsWith("budget_") || key.startsWith("training_"))
                && value instanceof Number known) {
              values.add(new NamedNumber(key, known.doubleValue()));
            }
          });
      return new Standing(
          epoch, epochs, phase, done, total, trainLoss, bufferCapacity, objectives, values);
    }
  }

  /** What limits the speed of a search. */
  public record LimitRow(
      String cause, double computingShare, boolean anotherWorkerHelps, String text) {
    static LimitRow of(Limit limit) {
      return new LimitRow(
          limit.cause().label(), limit.computing(), limit.anotherWorkerHelps(), limit.text());
    }
  }

  /** A worker. Its id is the name of its node, a hyphen and a number. */
  @JsonInclude(NON_NULL)
  public record WorkerRow(
      String id,
      String device,
      long tasksDone,
      @Nullable Leased lease,
      @JsonSetter(nulls = Nulls.SET) @Nullable String idle,
      double busyShare) {

    static WorkerRow of(WorkerStatus worker, Map<String, Double> busy) {
      return new WorkerRow(
          worker.id(),
          worker.device(),
          worker.tasksDone(),
          worker
              .lease()
              .map(held -> new Leased(held.id().taskId(), held.id().attempt(), held.kind()))
              .orElse(null),
          worker.busy() ? null : worker.isSetAside() ? "set aside" : worker.idle(),
          busy.getOrDefault(worker.id(), Double.NaN));
    }

    public String node() {
      return WorkerDescription.nodeOf(id);
    }
  }

  public record Leased(long task, int attempt, String work) {}

  @JsonInclude(NON_NULL)
  public record SearchRow(
      String stage,
      String run,
      int priority,
      int weight,
      String message,
      @Nullable Integer epoch,
      @Nullable Integer epochs,
      @Nullable Double checkpointSeconds,
      @Nullable Boolean checkpointFails,
      String submitter,
      boolean waiting) {
    /** The stage for people, who would not call a search without a worker running. */
    public String shownStage() {
      return waiting ? "waiting" : stage;
    }

    static SearchRow of(SearchStatus search) {
      Optional<Status> status = search.status();
      return new SearchRow(
          search.stage().label(),
          search.run(),
          search.priority(),
          search.weight(),
          search.message(),
          status.map(known -> known.standing().epoch()).orElse(null),
          status.map(known -> known.standing().epochs()).orElse(null),
          status.map(Status::checkpointSeconds).orElse(null),
          status.map(Status::checkpointFails).orElse(null),
          search.submitter(),
          search.waiting());
    }
  }

  public record NodeRow(
      String name,
      String address,
      List<String> roles,
      String member,
      boolean reachable,
      List<String> devices,
      long tokensPerSecond,
      String run,
      boolean draining,
      String failure,
      double transferBytesPerSecond,
      long gpuBytesPerWorker) {

    static NodeRow of(NodeStatus node, List<WorkerStatus> aside, String run) {
      String failure =
          aside.stream()
              .filter(worker -> WorkerDescription.nodeOf(worker.id()).equals(node.name()))
              .map(WorkerStatus::idle)
              .findFirst()
              .orElse(node.failure());
      return new NodeRow(
          node.name(),
          node.address(),
          node.roles(),
          node.member(),
          node.reachable(),
          node.devices(),
          Math.round(node.tokensPerSecond()),
          run,
          node.draining(),
          failure,
          node.load().map(NodeLoad::transferBytesPerSecond).orElse(Double.NaN),
          node.gpuBytesPerWorker());
    }
  }

  /**
   * Describes a cluster as a core node sees it.
   *
   * @param run the search to describe in full; if empty, the first one in the queue
   * @param disk what is wrong with the disk of the runs
   */
  public static ClusterStatus of(Overview overview, String run, Optional<String> disk) {
    List<SearchRow> searches = overview.searches().stream().map(SearchRow::of).toList();
    List<WorkerStatus> aside =
        overview.searches().stream()
            .flatMap(search -> search.status().stream())
            .flatMap(status -> status.workers().stream())
            .filter(WorkerStatus::isSetAside)
            .toList();
    List<NodeRow> nodes =
        overview.nodes().stream()
            .map(node -> NodeRow.of(node, aside, runOf(node, overview)))
            .toList();
    Optional<SearchStatus> named =
        overview.searches().stream()
            .filter(search -> run.isEmpty() || search.run().equals(run))
            .findFirst();
    if (named.isEmpty()) {
      String message = run.isEmpty() ? "" : "there is no search " + run;
      return new ClusterStatus(
          SearchStage.NONE.label(),
          run,
          null,
          null,
          message,
          null,
          null,
          searches,
          nodes,
          usefulWorkers(overview),
          disk.orElse(""));
    }
    SearchStatus search = named.get();
    return new ClusterStatus(
        search.stage().label(),
        search.run(),
        search.priority(),
        search.weight(),
        search.message(),
        search.status().map(status -> Details.of(status, search)).orElse(null),
        search.status().map(status -> workerRows(status, overview.nodes())).orElse(null),
        searches,
        nodes,
        usefulWorkers(overview),
        disk.orElse(""));
  }

  /**
   * The number of workers that the searches whose turn it is could use now. A search counts 1 until
   * a worker can run it, because more nodes of the same kind may be of no use.
   */
  public static int usefulWorkers(Overview overview) {
    return overview.searches().stream()
        .filter(one -> one.stage() == SearchStage.STARTING || one.stage() == SearchStage.RUNNING)
        .mapToInt(
            one ->
                one.status()
                    .filter(known -> !one.waiting() && !known.workers().isEmpty())
                    .map(known -> Math.max(1, known.usefulWorkers()))
                    .orElse(1))
        .sum();
  }

  /** A node that is assigned to another search first finishes its leases. */
  private static String runOf(NodeStatus node, Overview overview) {
    return overview.searches().stream()
        .filter(
            search ->
                search.status().stream()
                    .flatMap(status -> status.workers().stream())
                    .anyMatch(
                        worker ->
                            worker.busy()
                                && WorkerDescription.nodeOf(worker.id()).equals(node.name())))
        .map(SearchStatus::run)
        .findFirst()
        .orElse(node.run());
  }

  private static List<WorkerRow> workerRows(Status status, List<NodeStatus> nodes) {
    Map<String, Double> shares = new HashMap<>();
    for (NodeStatus node : nodes) {
      List<Double> busy = node.load().map(NodeLoad::busy).orElse(List.of());
      for (int i = 0; i < busy.size(); i++) {
        shares.put(node.name() + "-" + (i + 1), busy.get(i));
      }
    }
    return status.workers().stream().map(worker -> WorkerRow.of(worker, shares)).toList();
  }

  /** The {@linkplain SearchRow#shownStage stage for people} of the search in detail. */
  public String shownStage() {
    return searches.stream()
        .filter(one -> one.run().equals(run))
        .findFirst()
        .map(SearchRow::shownStage)
        .orElse(stage);
  }

  public Stream<WorkerRow> allWorkers() {
    return workers == null ? Stream.empty() : workers.stream();
  }

  /** The nodes that work on a search. */
  public Stream<NodeRow> nodesOf(String name) {
    return nodes.stream().filter(node -> node.run().equals(name));
  }
}
