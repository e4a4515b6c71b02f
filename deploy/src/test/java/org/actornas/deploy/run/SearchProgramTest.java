package org.actornas.deploy.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.actornas.tensorflow.Device;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchProgramTest {
  @ParameterizedTest
  @CsvSource({
    "cpu, '', ''",
    "cpu, '2,3', ''",
    "gpu:1, '', 1",
    "gpu:1, '2,3', 3",
    "gpu:0, GPU-a1, GPU-a1"
  })
  void a_program_sees_only_the_gpu_of_its_worker(String device, String visible, String expected) {
    assertThat(SearchProgram.environment(new Device(device), visible))
        .containsEntry("NAS_DEVICE", device)
        .containsEntry("CUDA_VISIBLE_DEVICES", expected);
  }
}
