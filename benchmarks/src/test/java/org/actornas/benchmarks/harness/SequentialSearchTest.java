package org.actornas.benchmarks.harness;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.ProblemKinds;
import org.actornas.search.problem.SearchParts;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Vocabulary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SequentialSearchTest {

  @ParameterizedTest
  @ValueSource(strings = {"enas-memory", "enas", "random"})
  void one_worker_gives_the_same_result_as_the_plain_loop_bit_for_bit(String strategy)
      throws Exception {
    SearchParts parts = parts("run.strategy=" + strategy);

    assertEqual(withOneWorker(parts), new SequentialSearch(parts).run());
  }

  @Tag("slow")
  @Test
  void killed_workers_do_not_change_the_result() throws Exception {
    SearchParts parts = parts("search.epochs=12", "search.shared-minibatches=120");
    int kills = 0;

    try (ActorSearch search = new ActorSearch(parts)) {
      ActorRef<WorkerProtocol> worker = search.startWorker("worker-1");
      // Each worker lives long enough to build a model and start a task. The delay varies, so that
      // workers are killed at different points.
      while (kills < 6 && search.runsFor(Duration.ofMillis(600 + 71L * kills))) {
        search.kill(worker);
        kills++;
        worker = search.startWorker("worker-1");
      }
      search.awaitEnd();

      assertThat(kills).isGreaterThan(2);
      assertEqual(search.result(), new SequentialSearch(parts).run());
    }
  }

  @Tag("integration")
  @Test
  void a_lag_of_the_policy_changes_the_result_in_the_same_way_each_time() throws Exception {
    SearchParts parts = parts("policy.max-lag=2");

    SequentialSearch.Result one = withOneWorker(parts);
    SequentialSearch.Result again = withOneWorker(parts);

    assertThat(again.history()).isEqualTo(one.history());
    assertThat(again.policy()).isEqualTo(one.policy());
    assertThat(one.history())
        .isNotEqualTo(new SequentialSearch(parts("policy.max-lag=0")).run().history());
  }

  @Tag("integration")
  @Test
  void three_workers_of_which_one_trains_at_a_time_give_the_result_of_the_plain_loop()
      throws Exception {
    SearchParts parts = parts("workers.count=3", "workers.train-at-once=1");
    SequentialSearch.Result loop = new SequentialSearch(parts).run();

    try (ActorSearch search = new ActorSearch(parts)) {
      Stream.of("worker-1", "worker-2", "worker-3").forEach(search::startWorker);
      search.awaitEnd();
      assertEqual(search.result(), loop);
    }
  }

  @Tag("integration")
  @Test
  void rounds_of_three_give_the_same_result_with_one_worker_and_with_three() throws Exception {
    SearchParts parts = parts("workers.count=3", "policy.steps-per-update=3");
    SequentialSearch.Result inTurn = withOneWorker(parts);

    try (ActorSearch search = new ActorSearch(parts)) {
      Stream.of("worker-1", "worker-2", "worker-3").forEach(search::startWorker);
      search.awaitEnd();

      assertEqual(search.result(), inTurn);
    }
    assertThat(inTurn.policy().version()).isEqualTo(3 * 2);
    assertThat(inTurn.history()).isNotEqualTo(new SequentialSearch(parts).run().history());
  }

  @Tag("integration")
  @Test
  void three_workers_evaluate_as_many_architectures_as_one() throws Exception {
    // a low learning rate keeps the perplexities predictable
    SearchParts parts =
        parts("policy.max-lag=3", "search.learning-rate.initial=0.1", "workers.count=3");

    try (ActorSearch search = new ActorSearch(parts)) {
      Stream.of("worker-1", "worker-2", "worker-3").forEach(search::startWorker);
      search.awaitEnd();

      assertThat(search.result().history())
          .hasSize(3 * 4 * 3 + 5)
          // a uniform distribution over 20 words has perplexity 20, and random text teaches nothing
          .allSatisfy(line -> assertThat(line.perplexity()).isBetween(15.0, 25.0));
    }
  }

  private static SequentialSearch.Result withOneWorker(SearchParts parts) throws Exception {
    try (ActorSearch search = new ActorSearch(parts)) {
      search.startWorker("worker-1");
      search.awaitEnd();
      return search.result();
    }
  }

  private static void assertEqual(SequentialSearch.Result actors, SequentialSearch.Result loop) {
    assertThat(actors.history()).isEqualTo(loop.history());
    assertThat(actors.weights().keySet()).isEqualTo(loop.weights().keySet());
    loop.weights()
        .forEach((block, values) -> assertThat(actors.weights().get(block)).isEqualTo(values));
    assertThat(actors.policy()).isEqualTo(loop.policy());
  }

  private static SearchParts parts(String... assignments) throws InvalidConfigException {
    ConfigSources sources = new ConfigSources().assignment("run.recipe=fixed");
    Stream.concat(
            Stream.of(
                "finals.budget=0",
                "weights.momentum=several-workers",
                "model.hidden-size=6",
                "model.batch-size=4",
                "model.bptt-steps=5",
                "search-space.nodes=4",
                "search.epochs=3",
                // more minibatches than the text has, so the stream wraps around
                "search.shared-minibatches=23",
                "search.minibatches-per-lease=5",
                "search.controller-steps=4",
                "search.final-samples=5",
                "search.race-size=2",
                "policy.architectures-per-step=3",
                "policy.learning-rate=0.05",
                "memory-buffer.first-epoch=1",
                "memory-buffer.samples-per-epoch=20",
                "memory-buffer.capacity=30",
                "memory-buffer.replacements-per-epoch=7",
                "memory-buffer.reconstruct-from-epoch=2",
                "memory-buffer.reconstruct-samples=10",
                "evaluation.batch-size=4",
                "evaluation.split-streams=6"),
            Stream.of(assignments))
        .forEach(sources::assignment);
    SearchConfig config = sources.resolve().on(1).settings();
    return new SearchParts(
        config, Path.of(""), new ProblemKinds.Shared().problem(config).on(corpus()));
  }

  private static Corpus corpus() {
    List<String> words =
        Stream.concat(
                Stream.of(Vocabulary.END_OF_SENTENCE, Vocabulary.UNKNOWN),
                IntStream.range(0, 18).mapToObj(i -> "word" + i))
            .toList();
    return new Corpus("random", new Vocabulary(words), part(1, 300), part(2, 200), part(3, 100));
  }

  private static Corpus.Part part(int counter, int length) {
    RandomGenerator draws = new CounterRandom(99).at(Purpose.ARCHITECTURE, counter);
    return new Corpus.Part(
        "part " + counter, IntStream.range(0, length).map(i -> draws.nextInt(20)).toArray());
  }
}
