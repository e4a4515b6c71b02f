package org.actornas.tensorflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeviceTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "gpu", "gpu:", "gpu:-1", "gpu:1000", "GPU:0", "cpu:0", " cpu"})
  void other_names_than_cpu_and_gpu_n_are_rejected(String text) {
    assertThatThrownBy(() -> new Device(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("'" + text + "'");
  }

  @Test
  void tensorflow_always_finds_the_cpu() {
    assertThat(Devices.finds(SessionSettings.singleThreaded())).isTrue();
  }

  @Test
  void the_build_for_cpus_finds_no_gpu() {
    assertThat(Devices.finds(new SessionSettings(Device.gpu(0), 1, 1))).isFalse();
  }

  @Test
  void tensorflow_sees_only_the_gpus_in_use_and_their_numbers_stay() {
    OpenGpus open = new OpenGpus();

    assertThat(open.listWith(Device.gpu(3))).isEqualTo("3");
    assertThat(open.listWith(Device.gpu(1))).isEqualTo("3,1");
    assertThat(open.number(Device.gpu(3))).isZero();
  }

  @Test
  void a_device_has_a_name_in_graphs() {
    assertThat(new Device("gpu:1").tensorFlowName())
        .isEqualTo("/device:GPU:" + OpenGpus.OF_PROCESS.number(Device.gpu(1)));
    assertThat(Device.CPU.tensorFlowName()).isEqualTo("/device:CPU:0");
  }

  @Test
  void only_a_gpu_has_an_index() {
    assertThat(new Device("gpu:12").index()).isEqualTo(12);
    assertThatThrownBy(Device.CPU::index).isInstanceOf(IllegalStateException.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, -1})
  void a_session_has_at_least_one_thread_of_each_kind(int threads) {
    assertThatThrownBy(() -> new SessionSettings(Device.CPU, threads, 1))
        .hasMessageContaining(threads + " (intra)");
    assertThatThrownBy(() -> new SessionSettings(Device.CPU, 1, threads))
        .hasMessageContaining(threads + " (inter)");
  }
}
