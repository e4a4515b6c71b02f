package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.actornas.cluster.hosting.NodeSettings;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.HostedSearch;
import org.actornas.search.SmallRuns;
import org.actornas.search.config.ConfigSources;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchLeaderTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir private Path folder;

  private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.load("local-akka"));
  private final TestProbe<SearchLeader.News> host = kit.createTestProbe();

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void a_search_is_offered_to_nodes_and_its_last_files_are_written_when_they_have_left()
      throws Exception {
    String config =
        "nas {\ncorpus.path = \"%s\"\n%s\n}"
            .formatted(SmallRuns.corpus(folder), String.join("\n", SmallRuns.settings()));
    SubmittedRuns runs =
        new SubmittedRuns(
            new NodeSettings(
                new ConfigSources()
                    .assignment("run.directory=\"" + folder.resolve("runs") + "\"")
                    .assignment("cluster.weights-port=0")
                    .resolve()
                    .on(1)
                    .settings(),
                "core",
                1,
                Optional.empty()),
            "code",
            Clock.systemUTC());
    runs.begin("run", config);
    ActorRef<SearchLeader.Command> leader =
        kit.spawn(
            SearchLeader.create(
                HostedSearch.accepted("run", 0, "2026-01-01T00:00:00Z", config),
                runs,
                host.ref(),
                System::nanoTime),
            DispatcherSelector.blocking());
    leader.tell(new SearchLeader.Open(1));

    SearchLeader.Offered offered = host.expectMessageClass(SearchLeader.Offered.class, PATIENCE);
    assertThat(offered.search().run()).isEqualTo("run");
    assertThat(offered.search().weights().port()).isPositive();
    leader.tell(new SearchLeader.Forward(new ControllerProtocol.StopSearch("enough")));
    host.expectMessageClass(SearchLeader.Over.class, PATIENCE);
    assertThat(runs.folder().directory("run").resolve("run.json")).doesNotExist();

    leader.tell(new SearchLeader.Finish(List.of("cpu")));

    SearchLeader.Ended ended = host.expectMessageClass(SearchLeader.Ended.class, PATIENCE);
    assertThat(ended.stage()).isEqualTo(SearchStage.STOPPED);
    assertThat(ended.message())
        .isEqualTo(
            "the run is in %s; no architecture was evaluated", runs.folder().directory("run"));
    assertThat(runs.folder().directory("run").resolve("run.json")).exists();
  }
}
