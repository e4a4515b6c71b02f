package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.HostProtocol.SearchStatus;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.HostedSearch;
import org.junit.jupiter.api.Test;

class SearchQueueTest {
  private final SearchQueue queue = new SearchQueue(2);

  /** Adds searches with priority 0. */
  private void add(String... runs) {
    for (String run : runs) {
      queue.add(search(run, 0));
    }
  }

  private static HostedSearch search(String run, int priority) {
    return HostedSearch.accepted(run, priority, "2026-01-01T00:00:00Z", "nas {}");
  }

  private LedSearch open(String run) {
    return queue.search(run).orElseThrow();
  }

  private void leadNext() {
    queue.next(0).forEach(LedSearch::onLed);
  }

  private static List<String> names(List<LedSearch> searches) {
    return searches.stream().map(LedSearch::run).toList();
  }

  @Test
  void as_many_searches_begin_as_there_is_room_for() {
    add("a", "b", "c");

    assertThat(names(queue.next(0))).containsExactly("a", "b");
    assertThat(names(queue.next(1))).containsExactly("a");
    assertThat(queue.next(2)).isEmpty();
    leadNext();
    assertThat(queue.next(0)).isEmpty();
    assertThat(queue.displaced()).isEmpty();
  }

  @Test
  void a_search_makes_room_for_one_with_a_higher_priority() {
    add("a", "b");
    leadNext();

    queue.add(search("c", 1));

    assertThat(names(queue.displaced())).containsExactly("b");
    open("b").onReleased();
    assertThat(names(queue.next(1))).containsExactly("c");
  }

  @Test
  void a_paused_search_makes_room_only_if_another_one_waits() {
    add("a", "b");
    leadNext();
    open("a").onSaved(open("a").saved().at(SearchStage.PAUSED));
    assertThat(queue.displaced()).isEmpty();

    add("c");

    assertThat(names(queue.displaced())).containsExactly("a");
  }

  @Test
  void a_search_that_waits_after_a_failure_keeps_its_place() {
    add("a", "b", "c");
    leadNext();

    open("a").onBroken("the disk is full");

    assertThat(queue.next(1)).isEmpty();
    open("a").onRetry();
    assertThat(names(queue.next(1))).containsExactly("a");
  }

  @Test
  void a_stopped_search_saves_its_results_even_if_there_is_no_room() {
    add("a", "b", "c");
    leadNext();
    open("c").onSaved(open("c").saved().stopping("enough"));

    assertThat(names(queue.next(2))).containsExactly("c");
    leadNext();
    assertThat(queue.displaced()).isEmpty();
    open("a").onReleased();
    assertThat(names(queue.next(2))).containsExactly("a"); // b and c already have leaders
  }

  @Test
  void a_command_without_a_name_is_for_the_only_open_search() {
    assertThat(queue.search("")).isEmpty();
    assertThat(queue.missing("")).isEqualTo("no search is open");
    add("a");
    assertThat(queue.search("")).contains(open("a"));

    add("b");

    assertThat(queue.search("")).isEmpty();
    assertThat(queue.missing("")).endsWith("Name one of them: a, b");
    queue.add(open("a").saved().over(SearchStage.STOPPED, "enough"));
    assertThat(queue.missing("a")).isEqualTo("search a is over");
    assertThat(queue.missing("c")).isEqualTo("no search c is open");
    assertThat(
            queue.status(
                Map.of(),
                new WorkerNodes(() -> new ClusterView("", List.of()), () -> 0),
                Instant.EPOCH))
        .extracting(SearchStatus::run)
        .containsExactly("b", "a");
  }
}
