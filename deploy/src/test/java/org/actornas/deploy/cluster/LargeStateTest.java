package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class LargeStateTest {
  /** The copies of these weights can exceed the usual heap of a node in a test. */
  private static final String JVM = NodeProcess.SMALL_JVM + "-Xmx1g";

  @RegisterExtension private final TestCluster cluster = new TestCluster();

  @Test
  void a_cluster_trains_with_a_hidden_state_that_is_larger_than_a_message() throws Exception {
    String config =
        new ClusterSearch(
                1,
                List.of(
                    "model { hidden-size = 1024, batch-size = 128, bptt-steps = 2 }",
                    "search { shared-minibatches = 4, minibatches-per-lease = 1 }",
                    "search.controller-steps = 1",
                    "workers.lease-timeout = 60 s"))
            .config(cluster.folder());
    Path train = cluster.folder().resolve("text").resolve("train.txt");
    Files.writeString(train, Files.readString(train).repeat(10));
    NodeProcess core = cluster.asShipped().cores(1).core(1).byScript(JVM).start();
    cluster.worker(1).byScript(JVM).start();
    core.awaitStarted();
    cluster.awaitWorkerNodes(1);

    TestCluster.client(core).submit(TestCluster.RUN, config, 0, 1);
    cluster.awaitFinished();

    assertThat(core.events("weights-pushed")).hasSize(4);
    assertThat(core.events("lease-lost")).isEmpty();
  }
}
