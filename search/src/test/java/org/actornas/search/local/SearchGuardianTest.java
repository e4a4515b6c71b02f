package org.actornas.search.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorSelection;
import akka.actor.Kill;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.controller.Controller;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.SearchActors;
import org.actornas.search.TinySearch;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.Progress;
import org.actornas.search.lifecycle.ProgressListener;
import org.actornas.search.problem.ProblemKinds;
import org.actornas.search.problem.SearchParts;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Vocabulary;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchGuardianTest {
  /**
   * The timeout is long, because shutdown waits until TensorFlow has loaded and the models are
   * built.
   */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir private Path directory;

  private final CompletableFuture<Controller.Ended> result = new CompletableFuture<>();
  private SearchActors.Resources resources;
  private ActorSystem<SearchGuardian.Command> system;

  @BeforeEach
  void start() throws Exception {
    SearchParts parts = TinySearch.parts("workers.count=2");
    resources = SearchActors.Resources.open(parts, directory, "test");
    system =
        ActorSystem.create(
            SearchGuardian.create(
                parts, resources, new ProgressReport(new Unwatched(), parts, 0), result),
            "search-node-test",
            ConfigFactory.load("local-akka"));
  }

  @AfterEach
  void stop() throws Exception {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    assertThat(resources.natives().close(PATIENCE)).isEmpty();
  }

  @Test
  void a_store_that_dies_ends_the_search() {
    ActorSelection store = Adapter.toClassic(system).actorSelection("/user/weights");
    await().atMost(PATIENCE).ignoreExceptions().until(() -> isThere(store));
    store.tell(Kill.getInstance(), akka.actor.ActorRef.noSender());

    assertThatThrownBy(() -> result.get(PATIENCE.toSeconds(), TimeUnit.SECONDS))
        .hasRootCauseInstanceOf(akka.actor.ActorKilledException.class);
  }

  @Test
  void sizes_that_are_too_large_for_the_vocabulary_are_a_configuration_error() throws Exception {
    SearchConfig large =
        new ConfigSources()
            .assignment("run.recipe=fixed")
            .assignment("model.embedding-size=30000")
            .assignment("model.hidden-size=30000")
            .resolve()
            .on(1)
            .settings();
    List<String> words =
        Stream.concat(
                Stream.of(Vocabulary.END_OF_SENTENCE, Vocabulary.UNKNOWN),
                IntStream.range(0, 80_000).mapToObj(i -> "word" + i))
            .toList();
    Corpus.Part part = new Corpus.Part("text", new int[] {0, 1, 0});
    Corpus corpus = new Corpus("wide", new Vocabulary(words), part, part, part);

    assertThatThrownBy(() -> new ProblemKinds.Shared().problem(large).requireFit(corpus))
        .isInstanceOfSatisfying(
            SearchFailedException.class,
            failure ->
                assertThat(failure.reason()).isEqualTo(SearchFailedException.Reason.CONFIGURATION))
        .hasMessageContaining("80002 words of wide")
        .hasMessageContaining("block embedding [V, E]");
  }

  private static boolean isThere(ActorSelection actor) {
    return actor.resolveOne(Duration.ofSeconds(1)).toCompletableFuture().join() != null;
  }

  /** A listener that ignores all progress. */
  private static final class Unwatched implements ProgressListener {
    @Override
    public void progress(Progress now) {
      // not shown
    }

    @Override
    public void epochFinished(Progress end) {
      // not shown
    }
  }
}
