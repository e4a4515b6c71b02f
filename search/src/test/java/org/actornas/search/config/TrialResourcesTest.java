package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.actornas.tensorflow.Device;
import org.junit.jupiter.api.Test;

class TrialResourcesTest {
  private static final String GPUS = "workers.devices=gpu:0,gpu:1,gpu:1,gpu:2,gpu:3,gpu:4";

  private static ResolvedConfig resolved(String... settings) throws InvalidConfigException {
    ConfigSources sources =
        new ConfigSources()
            .assignment("evaluation.kind=command")
            .assignment("evaluation.command=sh");
    Stream.of(settings).forEach(sources::assignment);
    return sources.resolve();
  }

  private static TrialResources local(String... settings) throws InvalidConfigException {
    return new TrialResources(resolved(settings).on(8).settings(), 8);
  }

  @Test
  void each_worker_gets_its_own_gpus() throws Exception {
    TrialResources resources = local(GPUS, "evaluation.gpus=2");
    assertThat(resources.count()).isEqualTo(2);
    assertThat(resources.devices(resources.device(1)))
        .containsExactly(Device.gpu(2), Device.gpu(3));
    assertThat(resources.idle()).containsExactly(Device.gpu(4));
  }

  @Test
  void as_many_workers_start_as_fit() throws Exception {
    assertThat(local("evaluation.cores=3").count()).isEqualTo(2);
    assertThat(local(GPUS, "evaluation.cores=2").count()).isEqualTo(4);
    assertThat(local("workers.devices=gpu:0", "evaluation.cores=2").count()).isOne();
  }

  @Test
  void trials_that_do_not_fit_are_rejected() throws Exception {
    assertThat(local("evaluation.gpus=2").shortage().orElseThrow())
        .contains("a worker needs 2 GPUs");
    assertThat(local("evaluation.cores=3", "workers.count=3").shortage().orElseThrow())
        .contains("need 9 cores", "workers.count = 2");
    assertThat(local("workers.devices=gpu:0", "workers.count=30").shortage()).isEmpty();
  }

  @Test
  void a_node_starts_fewer_workers_for_larger_trials() throws Exception {
    SearchConfig node = resolved(GPUS, "workers.count=5").settings();
    SearchConfig search =
        resolved("evaluation.gpus=2", "evaluation.cores=2").settings().onNode(node, "run", 8);
    assertThat(new TrialResources(search, 8).count()).isEqualTo(2);
    assertThat(new TrialResources(search, 1).shortage()).isPresent();
  }
}
