package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.actornas.checkpoint.RunFile;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A user on a laptop, whose nodes each have a folder of their own. */
@Tag("integration")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ClusterStoryTest {
  @RegisterExtension final TestCluster cluster = new TestCluster();
  private NodeProcess core;
  private Path laptop;

  @BeforeEach
  void start() throws IOException {
    // other tests run at the same time, and may delay heartbeats
    core = cluster.asShipped().cores(1).core(1).atHome().start();
    laptop = Files.createDirectory(cluster.folder().resolve("laptop"));
  }

  private NodeProcess worker(int number) throws IOException {
    return cluster
        .worker(number, "nas.run.directory = runs", "nas.cluster.allow-programs = true")
        .atHome()
        .start();
  }

  private String nas(String command) throws Exception {
    return TestCluster.nas(core, laptop, 0, command);
  }

  @Test
  void the_text_travels_the_log_has_all_actors_and_the_laptop_trains_on() throws Exception {
    Random words = new Random(1); // a text that repeats itself would get a warning
    Path book =
        Files.write(
            laptop.resolve("book.txt"),
            IntStream.range(0, 3000)
                .mapToObj(
                    line ->
                        "w%d w%d w%d w%d"
                            .formatted(
                                line % 50, line * 7 % 50, words.nextInt(50), words.nextInt(11)))
                .toList());
    cluster.awaitMembers(1);
    nas(
        "submit --data book.txt --epochs 2 --run-id run --set search.shared-minibatches=5 --set search.controller-steps=4 --set search.final-samples=2 --set finals.minibatches=20");
    Path away = Files.move(book, laptop.resolve("away"));
    nas("pause run");
    nas("resume run");
    worker(1);
    cluster.awaitFinished();

    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () ->
                assertThat(nas("logs run -n 500"))
                    .containsSubsequence(
                        "search-started",
                        "search-planned",
                        "worker-joined",
                        "buffer-updated epoch=1",
                        "search-progress phase=finals",
                        "finalist-trained",
                        "search-over")
                    .contains(
                        "search-paused", "search-continued", "worker-progress worker=worker-1-1")
                    .containsOnlyOnce("search-started")
                    .doesNotContain(" warn ", "akka.cluster"));
    Files.move(away, book);
    nas("fetch run --as-run");
    assertThat(nas("train run --epochs 2")).contains("goes on from its weights", "test");
  }

  @Tag("slow")
  @Test
  void trials_outlive_a_restart_of_the_core_node_and_bring_their_files() throws Exception {
    Files.writeString(
        laptop.resolve("s.conf"),
        """
      nas {
        search-space.decisions = [{ name = x, min = 1, max = 1000 }]
        evaluation { kind = command, command = "sh train.sh {x}" }
        objectives = [{ name = loss, goal = min }]
        run { id = run, strategy = random }
      }
      """);
    Files.writeString(
        laptop.resolve("train.sh"),
        """
      echo $1 >>'HERE/starts'
      until [ -f 'HERE/end' ]; do sleep 0.2; done
      echo $1 >model.txt; echo loss=$1
      """
            .replace("HERE", cluster.folder().toString()));
    List<NodeProcess> workers = List.of(worker(1), worker(2));
    cluster.awaitWorkerNodes(2);
    nas("submit --config s.conf --evaluations 2");
    Path starts = cluster.folder().resolve("starts");
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> Files.readAllLines(starts).size() == 2);

    core.terminate();
    core.awaitExit();
    Files.createFile(cluster.folder().resolve("end"));
    core.start().awaitStarted();
    cluster.awaitFinished();

    assertThat(Files.readAllLines(starts)).hasSize(2);
    assertThat(workers).allSatisfy(node -> assertThat(node.events("trial-rejoined")).hasSize(1));
    for (int trial = 0; trial < 2; trial++) {
      assertThat(RunFile.evaluation(cluster.run(), trial).resolve("model.txt")).exists();
    }
  }
}
