package org.actornas.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.actornas.deploy.command.SmallSearch;
import org.actornas.deploy.command.SmallSearch.Ended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests searches that run inside the calling Java program. */
class SearchTest {
  private static final Decision LAYERS = Decision.of("layers", 0, 1, 2);
  private static final Decision UNITS = Decision.of("units", 8, 16).when("layers", 1, 2);

  @TempDir private Path runs;

  /** Returns a builder for a search with 2 epochs of 5 evaluations, which may be duplicates. */
  private SearchBuilder builder(String run, Evaluator evaluator) {
    return new SearchBuilder(evaluator, LAYERS, UNITS)
        .epochs(2, 5)
        .strategy("random")
        .set("evaluation.attempts", 1)
        .set("evaluation.repeats", 0)
        .folder(runs.resolve(run));
  }

  /** The reward is the number of units. */
  private static Evaluation units(Choices choices, Evaluator.Steps steps) {
    return Evaluation.reward(choices.has("units") ? choices.integer("units") : 0)
        .with("layers", choices.integer("layers"));
  }

  @Test
  void a_search_reports_its_events_and_its_best_architecture() throws Exception {
    List<Event> events = new ArrayList<>();

    SearchResult result;
    try (Search search = builder("run", SearchTest::units).workers(2).start()) {
      result = search.await(events::add);
    }

    assertThat(result.isComplete()).isTrue();
    Event.Evaluated best = result.best().orElseThrow();
    assertThat(best.choices().integer("units")).isEqualTo(16);
    assertThat(best.evaluation())
        .isEqualTo(Evaluation.reward(16).with("layers", best.choices().number("layers")));
    assertThat(events).hasSize(2 * (5 + 1) + 1).contains(best).endsWith(new Event.Ended(result));
    assertThat(events.stream().filter(Event.EpochEnded.class::isInstance))
        .last()
        .isInstanceOfSatisfying(
            Event.EpochEnded.class, epoch -> assertThat(epoch.bestReward()).isEqualTo(16));
  }

  @Test
  void a_search_that_misses_its_constraints_fails_with_the_closest_result() throws Exception {
    try (Search search = builder("run", SearchTest::units).atMost("layers", -1).start()) {
      SearchException failure = assertThrows(SearchException.class, search::await);

      assertThat(failure).hasMessageContaining("layers <= -1");
      assertThat(failure.closest().orElseThrow().best().orElseThrow().choices().integer("layers"))
          .isZero();
    }
  }

  @Test
  void a_decision_that_the_evaluator_never_reads_ends_the_search() throws Exception {
    Evaluator evaluator = (choices, steps) -> Evaluation.reward(choices.integer("layers"));
    try (Search search = builder("run", evaluator).epochs(4, 5).start()) {
      assertThatThrownBy(search::await).hasMessageContaining("[units]");
    }
  }

  @Test
  void nas_reads_the_run_but_does_not_resume_it() throws Exception {
    Path run;
    try (Search search = builder("run", SearchTest::units).start()) {
      run = search.await().folder();
    }

    Ended shown = SmallSearch.plain("show", run.toString());
    assertThat(shown.code()).as(shown.err()).isZero();
    assertThat(shown.out()).contains("finished", "units").doesNotContain("evaluations/");
    Ended report = SmallSearch.plain("report", run.toString());
    assertThat(report.code()).as(report.err()).isZero();
    Ended resumed = SmallSearch.plain("run", "--resume", run.toString(), "--epochs", "3");
    assertThat(resumed.code()).isEqualTo(3);
    assertThat(resumed.err()).contains("Only that program can start or resume it");
  }

  @Test
  void an_exception_of_the_evaluator_is_the_result_of_one_architecture() throws Exception {
    List<Event> events = new ArrayList<>();
    Evaluator evaluator =
        (choices, steps) -> {
          if (!choices.has("units")) {
            throw new IOException("no layers");
          }
          return units(choices, steps);
        };

    try (Search search = builder("run", evaluator).start()) {
      assertThat(search.await(events::add).isComplete()).isTrue();
    }

    List<Event.Failed> failures =
        events.stream()
            .filter(Event.Failed.class::isInstance)
            .map(Event.Failed.class::cast)
            .toList();
    assertThat(failures)
        .isNotEmpty()
        .allSatisfy(
            failure -> {
              assertThat(failure.choices()).isEqualTo(new Choices(Map.of("layers", 0)));
              assertThat(failure.reason())
                  .contains("java.io.IOException: no layers", "SearchTest.java:");
            });
  }

  @Test
  void a_stopped_search_continues_in_its_folder() throws Exception {
    AtomicInteger evaluations = new AtomicInteger();
    Evaluator hanging =
        (choices, steps) -> {
          if (evaluations.incrementAndGet() > 7) {
            new CountDownLatch(1).await();
          }
          return units(choices, steps);
        };
    SearchResult stopped;
    try (Search search = builder("run", hanging).start()) {
      stopped =
          search.await(
              event -> {
                if (event instanceof Event.EpochEnded) {
                  search.stop();
                }
              });
    }
    assertThat(stopped.isComplete()).isFalse();
    String config = Files.readString(runs.resolve("run/config.conf"));
    assertThatThrownBy(() -> builder("run", SearchTest::units).set("run.seed", 99).start())
        .hasMessageContaining("nas.run.seed has changed");
    assertThat(runs.resolve("run/config.conf")).hasContent(config);

    try (Search search = builder("run", SearchTest::units).epochs(4, 5).start()) {
      assertThat(search.await().isComplete()).isTrue();
    }

    assertThat(Files.readAllLines(runs.resolve("run").resolve("history.jsonl"))).hasSize(4 * 5);
    assertThatThrownBy(() -> builder("run", SearchTest::units).epochs(4, 5).start())
        .isInstanceOf(SearchException.class)
        .hasMessageContaining("is complete");
    assertThatThrownBy(() -> builder("run", SearchTest::units).epochs(5, 7).start())
        .isInstanceOf(SearchException.class)
        .hasMessageContaining("nas.search.controller-steps");
  }

  @Test
  void a_continued_search_keeps_the_defaults_that_it_was_started_with() throws Exception {
    // the folder is the same as if 0.5 had been the default then
    try (Search search =
        builder("run", SearchTest::units).set("search.baseline-decay", 0.5).start()) {
      assertThat(search.await().isComplete()).isTrue();
    }

    try (Search search = builder("run", SearchTest::units).epochs(3, 5).start()) {
      assertThat(search.await().isComplete()).isTrue();
    }

    assertThat(runs.resolve("run/config.conf"))
        .content()
        .contains("baseline-decay = 0.5", "epochs = 3");
  }

  @Test
  void a_search_with_a_custom_strategy_does_not_start_without_it() {
    assertThatThrownBy(() -> builder("run", SearchTest::units).strategy("java").start())
        .isInstanceOf(SearchException.class)
        .hasMessageContaining("Pass it to strategy(Strategy)");
  }

  @Test
  void closing_a_search_interrupts_its_evaluations_and_ends_its_threads() throws Exception {
    Set<Thread> before = threads();
    CountDownLatch running = new CountDownLatch(2);
    CountDownLatch never = new CountDownLatch(1);
    Evaluator evaluator =
        (choices, steps) -> {
          running.countDown();
          never.await();
          return Evaluation.reward(1);
        };

    // two searches at the same time
    try (Search first = builder("first", evaluator).start();
        Search second = builder("second", evaluator).start()) {
      running.await();
      assertThatThrownBy(() -> builder("first", evaluator).start())
          .hasMessageContaining("another command is using");
    }

    // waits, because a thread lives on for a moment after its last task
    await().untilAsserted(() -> assertThat(threads()).isSubsetOf(before));
  }

  /** All threads except those that the JVM and its libraries share between searches. */
  private static Set<Thread> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(
            thread ->
                !thread.getName().matches("(ForkJoinPool.commonPool|process reaper|awaitility).*"))
        .collect(Collectors.toSet());
  }

  @Test
  void a_strategy_of_the_program_learns_also_from_results_before_a_stop() throws Exception {
    List<Integer> known = Collections.synchronizedList(new ArrayList<>());
    Strategy strategy =
        (results, space, random) -> {
          known.add(results.size());
          return results.isEmpty()
              ? new Choices(Map.of("layers", 0))
              : space.mutate(results.get(results.size() - 1).choices(), random);
        };

    try (Search search = builder("run", SearchTest::units).strategy(strategy).start()) {
      search.await();
    }
    assertThat(known).startsWith(0).doesNotContain(10);
    known.clear();
    try (Search search =
        builder("run", SearchTest::units).strategy(strategy).epochs(3, 5).start()) {
      search.await();
    }

    assertThat(known).startsWith(10);
    Strategy wrong = (results, space, random) -> new Choices(Map.of("layers", 7));
    try (Search search = builder("wrong", SearchTest::units).strategy(wrong).start()) {
      assertThatThrownBy(search::await)
          .isInstanceOf(SearchException.class)
          .hasMessageContaining("the strategy proposes {layers=7}, which does not fit");
    }
  }

  @Test
  void a_wrong_setting_is_an_exception_that_names_it() {
    assertThatThrownBy(() -> builder("run", SearchTest::units).set("search.epoch", 3).start())
        .isInstanceOf(SearchException.class)
        .hasMessageContaining("search.epoch")
        .hasMessageContaining("search.epochs");
    assertThatThrownBy(
            () -> new SearchBuilder(SearchTest::units, UNITS).folder(runs.resolve("run")).start())
        .isInstanceOf(SearchException.class)
        .hasMessageContaining("'layers', which is no decision");
    assertThat(runs.resolve("run")).doesNotExist();
  }

  @Test
  void a_finished_search_goes_on_in_a_wider_space() throws Exception {
    List<Integer> tried = new CopyOnWriteArrayList<>();
    Evaluator evaluator =
        (choices, steps) -> {
          tried.add(choices.integer("x"));
          return Evaluation.reward(1);
        };
    for (Decision x : List.of(Decision.of("x", 2, 3), Decision.of("x", 1, 2, 3, 4))) {
      try (Search search =
          new SearchBuilder(evaluator, x, Decision.of("y", 1.0))
              .set("budget.evaluations", 9)
              .folder(runs.resolve("wider"))
              .start()) {
        var _ = search.await();
      }
    }

    assertThat(tried).containsExactlyInAnyOrder(1, 2, 3, 4);
  }
}
