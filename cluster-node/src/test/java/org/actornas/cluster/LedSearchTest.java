package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol.SearchStatus;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Lease;
import org.actornas.runs.HostedSearch;
import org.junit.jupiter.api.Test;

class LedSearchTest {
  private static final Instant SUBMITTED = Instant.parse("2026-01-01T00:00:00Z");
  private static final Standing STANDING =
      new Standing(2, 9, "shared", 1, 6, 4, 0, Objectives.PERPLEXITY, List.of());

  private final WorkerNodes noNodes =
      new WorkerNodes(() -> new ClusterView("", List.of()), () -> 0);
  private final LedSearch search =
      new LedSearch(HostedSearch.accepted("a", 0, SUBMITTED.toString(), "nas {}"));

  private SearchStatus status(LedSearch of) {
    return of.status(Optional.empty(), noNodes, SUBMITTED);
  }

  private SearchStatus statusAt(Instant now) {
    return search.status(Optional.empty(), noNodes, now);
  }

  @Test
  void a_search_asks_for_a_worker_node_only_when_it_has_its_turn() {
    assertThat(status(search).stage()).isEqualTo(SearchStage.QUEUED);
    assertThat(status(search).message()).isEmpty();

    search.onLed();

    assertThat(status(search).stage()).isEqualTo(SearchStage.STARTING);
    assertThat(status(search).message()).contains("waits for a worker node");
  }

  @Test
  void delays_grow_with_each_failure_until_an_epoch_ends() {
    Duration first = search.onBroken("the disk is full");
    assertThat(search.onBroken("the disk is full")).isGreaterThan(first);

    search.onEpoch();

    assertThat(search.onBroken("the disk is full")).isEqualTo(first);
  }

  @Test
  void a_paused_search_shows_its_progress_without_a_leader() {
    search.onPaused(STANDING);
    search.onReleased();

    assertThat(status(search).status().orElseThrow().standing()).isEqualTo(STANDING);
  }

  private void report(Optional<WorkerStatus.HeldLease> lease) {
    List<WorkerStatus> workers = List.of(new WorkerStatus("w", "cpu", lease, 0, ""));
    search.onStatus(
        new ControllerProtocol.Status(STANDING, workers, "", 0, Double.NaN, false), noNodes);
  }

  @Test
  void paused_programs_are_at_rest_from_their_last_lease_until_the_search_goes_on() {
    search.onCommandFound();
    search.onSaved(search.saved().at(SearchStage.PAUSED));
    report(Optional.of(new WorkerStatus.HeldLease(new Lease.LeaseId(1, 1, 1), "evaluate")));
    assertThat(search.isAtRest()).isFalse();
    report(Optional.empty());
    assertThat(search.isAtRest()).isTrue();

    search.onSaved(search.saved().at(SearchStage.RUNNING));
    report(Optional.empty());
    assertThat(search.isAtRest()).isFalse();
  }

  @Test
  void a_broken_search_shows_the_reason_instead_of_outdated_progress() {
    search.onPaused(STANDING);
    search.onBroken("the disk is full");

    assertThat(status(search).stage()).isEqualTo(SearchStage.BROKEN);
    assertThat(status(search).message()).startsWith("the disk is full");
    assertThat(status(search).status()).isEmpty();
  }

  @Test
  void the_elapsed_time_is_not_negative_if_the_clock_of_the_host_is_behind() {
    assertThat(statusAt(SUBMITTED.plusSeconds(5)).elapsedSeconds()).isEqualTo(5);
    assertThat(statusAt(SUBMITTED.minusSeconds(5)).elapsedSeconds()).isZero();
  }
}
