package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests nodes that are configured as in conf/kubernetes-three-cores.yaml. */
@Tag("slow")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class KubernetesThreeCoresTest {
  private static final ClusterSearch SEARCH = new ClusterSearch(6);

  @RegisterExtension private final TestCluster cluster = new TestCluster();

  @Test
  void three_core_pods_survive_the_loss_of_the_leader() throws Exception {
    try (KubernetesPods pods = KubernetesPods.of(cluster, KubernetesManifest.THREE_CORES)) {
      Instant start = Instant.now();
      List<KubernetesPods.Pod> cores = new ArrayList<>();
      for (int ordinal = 0; ordinal < pods.manifest().core().replicas(); ordinal++) {
        cores.add(pods.core(ordinal));
      }
      pods.worker();
      pods.worker();
      cluster.awaitMembers(5);
      TestCluster.report(
          "three core pods and two workers, which are one cluster,", start, Instant.now());
      Awaitility.await()
          .ignoreExceptions() // a pod that has just joined may not answer yet
          .untilAsserted(
              () ->
                  assertThat(cores)
                      .hasSize(3)
                      .allSatisfy(core -> assertThat(seen(core)).hasSize(5)));
      TestCluster.client(cores.get(0).node())
          .submit(TestCluster.RUN, SEARCH.config(cluster.folder()), 0, 1);
      cluster.awaitEpoch(2);
      KubernetesPods.Pod leading =
          cores.stream()
              .filter(core -> !core.node().events("search-led").isEmpty())
              .findFirst()
              .orElseThrow();

      Instant loss = Instant.now();
      pods.lose(leading);
      KubernetesPods.Pod again = pods.core(cores.indexOf(leading));
      TestCluster.report("the leading of three core pods", loss, cluster.awaitResultSince(loss));
      cluster.awaitMembers(5);
      TestCluster.report("the lost core pod, which is back,", loss, Instant.now());
      cluster.awaitFinished();

      assertThat(seen(again)).hasSize(5).doesNotContain(leading.address());
      SEARCH.requireWhole(again.volumes().get("/runs").resolve(TestCluster.RUN));
    }
  }

  /** The addresses of the cluster's members, as a pod sees them. */
  private static Set<String> seen(KubernetesPods.Pod pod) throws Exception {
    JsonNode status = TestCluster.tree(TestCluster.client(pod.node()).statusJson(""));
    return TestCluster.elements(status.path("nodes"))
        .filter(node -> node.path("member").asText().equals("up"))
        .map(node -> node.path("address").asText().replaceFirst(":[0-9]+$", ""))
        .collect(Collectors.toSet());
  }
}
