package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Checks that nodes configured as in conf/kubernetes.yaml find each other through the Kubernetes
 * API.
 */
@Tag("slow")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class KubernetesTest {
  private static final ClusterSearch SEARCH = new ClusterSearch(6);
  private static final int OK = 200;
  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;

  @RegisterExtension private final TestCluster cluster = new TestCluster();

  private final HttpClient http = HttpClient.newHttpClient();

  @Test
  void a_core_pod_and_a_worker_pod_form_a_cluster() throws Exception {
    try (KubernetesPods pods = pods()) {
      pods.addPodsWithoutNodes();
      Instant start = Instant.now();
      KubernetesPods.Pod worker = pods.worker();
      KubernetesPods.Pod core = pods.core(0);

      awaitProbe(core, pods.manifest().core(), "startupProbe");
      awaitProbe(core, pods.manifest().core(), "readinessProbe");
      TestCluster.report("a core pod, which has begun a cluster,", start, Instant.now());
      awaitProbe(worker, pods.manifest().worker(), "readinessProbe");
      TestCluster.report("a worker's pod, which has found it,", start, Instant.now());
      awaitProbe(worker, pods.manifest().worker(), "livenessProbe");

      cluster.awaitWorkerNodes(1);
      assertThat(pods.api().answers()).containsOnly(OK);
    }
  }

  @Test
  void a_lost_core_pod_continues_at_another_address() throws Exception {
    try (KubernetesPods pods = pods()) {
      KubernetesPods.Pod lost = pods.core(0);
      pods.worker();
      pods.worker();
      cluster.awaitWorkerNodes(2);
      TestCluster.client(lost.node())
          .submit(TestCluster.RUN, SEARCH.config(cluster.folder()), 0, 1);
      cluster.awaitEpoch(2);

      Instant loss = Instant.now();
      pods.lose(lost);
      KubernetesPods.Pod again = pods.core(0);
      TestCluster.report("a lost core pod", loss, cluster.awaitResultSince(loss));
      cluster.awaitFinished();

      assertThat(again.address()).isNotEqualTo(lost.address());
      assertThat(again.node().events("search-resumed")).hasSize(1);
      SEARCH.requireWhole(again.volumes().get("/data").resolve("runs").resolve(TestCluster.RUN));
    }
  }

  @Test
  void a_node_without_permission_to_list_pods_says_so_and_retries() throws Exception {
    try (KubernetesPods pods = pods()) {
      pods.allow(false);
      KubernetesPods.Pod core = pods.core(0);

      awaitAlone(core);
      assertThat(pods.api().answers()).containsOnly(FORBIDDEN).hasSizeGreaterThan(1);
      assertThat(core.node().log()).contains("Check RBAC settings");
      pods.allow(true);
      Instant mended = Instant.now();
      awaitProbe(core, pods.manifest().core(), "readinessProbe");
      TestCluster.report("a node that may list pods at last", mended, Instant.now());
    }
  }

  @Test
  void a_node_that_gets_no_answer_says_so_and_retries() throws Exception {
    try (KubernetesPods pods = pods()) {
      pods.api().stopAnswering();
      KubernetesPods.Pod core = pods.core(0);

      awaitAlone(core);
      pods.api().resumeAnswering();
      Instant mended = Instant.now();
      awaitProbe(core, pods.manifest().core(), "readinessProbe");
      TestCluster.report("a node whose API answers at last", mended, Instant.now());
    }
  }

  @Test
  void the_log_distinguishes_a_wrong_token_from_a_wrong_authority() throws Exception {
    try (KubernetesPods pods = pods()) {
      KubernetesPods.Pod token = pods.core(0, pods.api().secretsWithToken("nobodys"));
      KubernetesPods.Pod authority = pods.core(1, pods.api().secretsOfAnotherAuthority());

      awaitAlone(token);
      awaitAlone(authority);
      assertThat(pods.api().answers()).containsOnly(UNAUTHORIZED).hasSizeGreaterThan(1);
      assertThat(token.node().log()).contains("401 Unauthorized");
      assertThat(authority.node().log()).contains("SSLHandshakeException");
    }
  }

  private KubernetesPods pods() throws Exception {
    return KubernetesPods.of(cluster, KubernetesManifest.ONE_CORE);
  }

  private static void awaitAlone(KubernetesPods.Pod pod) {
    JsonNode alone =
        Awaitility.await(pod.name() + " is alone")
            .atMost(2, TimeUnit.MINUTES)
            .until(() -> pod.node().events("node-alone").stream().findFirst(), Optional::isPresent)
            .orElseThrow();
    assertThat(alone.path("reason").asText()).contains("app=actor-nas-core", "list pods");
  }

  /** Waits until a probe of the container has the expected result. */
  private void awaitProbe(
      KubernetesPods.Pod pod, KubernetesManifest.Template template, String probe) {
    JsonNode get = template.container().path(probe).path("httpGet");
    URI where =
        URI.create(
            "http://%s:%d%s"
                .formatted(
                    pod.address(),
                    template.port(get.path("port").asText()).orElseThrow(),
                    get.path("path").asText()));
    Awaitility.await(probe + " of " + pod.name())
        .atMost(2, TimeUnit.MINUTES)
        .failFast(pod.name() + " has ended", () -> !pod.node().isAlive())
        .until(() -> status(where).filter(code -> code == OK).isPresent());
  }

  private Optional<Integer> status(URI where) throws InterruptedException {
    try {
      return Optional.of(
          http.send(HttpRequest.newBuilder(where).build(), HttpResponse.BodyHandlers.discarding())
              .statusCode());
    } catch (IOException e) {
      return Optional.empty(); // the node does not listen yet
    }
  }
}
