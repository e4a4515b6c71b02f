package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class IdleNodesTest {
  private static final String LONG_TRIAL =
      """
      nas {
        search-space.decisions = [{ name = a, choices = [1, 2] }]
        evaluation { kind = command, command = [sh, -c, "sleep 30; echo '{\\"reward\\": 1}'"] }
        search { epochs = 1, controller-steps = 1 }
      }
      """;

  @RegisterExtension final TestCluster cluster = new TestCluster();

  @Test
  void a_node_without_a_task_leaves_and_one_in_a_long_trial_stays() throws Exception {
    NodeProcess core = cluster.cores(1).core(1).start().awaitStarted();
    cluster.awaitMembers(1);
    cluster.awaitStatus("no worker is useful", now -> now.path("useful_workers").asInt(-1) == 0);
    TestCluster.client(core).submit(TestCluster.RUN, LONG_TRIAL, 0, 1);
    cluster.awaitStatus("a worker is useful", now -> now.path("useful_workers").asInt() == 1);
    NodeProcess busy = worker(1);
    cluster.awaitStatus("the trial runs", now -> TestCluster.lease(now, busy).isPresent());
    NodeProcess spare = worker(2);

    assertThat(spare.awaitExit()).isZero();
    cluster.awaitFinished();
    assertThat(busy.awaitExit()).isZero();

    assertThat(spare.events("node-idle")).hasSize(1);
    assertThat(TestCluster.time(busy.events("node-idle").get(0)))
        .isAfter(TestCluster.time(core.events("search-over").get(0)));
    assertThat(core.events("node-lost")).isEmpty();
  }

  @Test
  void a_node_that_finds_no_cluster_leaves_too() throws Exception {
    cluster.cores(1);

    assertThat(worker(1).awaitExit()).isZero();
  }

  private NodeProcess worker(int number) throws Exception {
    return cluster
        .worker(number, "nas.cluster { allow-programs = true, leave-when-idle = 12 s }")
        .start();
  }
}
