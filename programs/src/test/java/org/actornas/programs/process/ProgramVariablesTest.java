package org.actornas.programs.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.List;
import java.util.Map;
import org.actornas.tensorflow.Device;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramVariablesTest {
  @Test
  void several_programs_share_the_cores_unless_the_user_has_decided() {
    assertThat(ProgramVariables.threads(8, 3, Map.of())).isEqualTo(Map.of("OMP_NUM_THREADS", "2"));
    assertThat(ProgramVariables.threads(2, 4, Map.of())).isEqualTo(Map.of("OMP_NUM_THREADS", "1"));
    assertThat(ProgramVariables.threads(4096, 1, Map.of())).isEmpty();
    assertThat(ProgramVariables.threads(8, 3, Map.of("OMP_NUM_THREADS", "8"))).isEmpty();
  }

  @Test
  void a_lone_program_gets_only_the_cores_of_its_container() {
    assumeTrue(Runtime.getRuntime().availableProcessors() > 1);

    assertThat(ProgramVariables.threads(1, 1, Map.of())).isEqualTo(Map.of("OMP_NUM_THREADS", "1"));
    assertThat(ProgramVariables.threads(1, 1, Map.of("OMP_NUM_THREADS", "8"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "cpu, '', ''",
    "cpu, '2,3', ''",
    "gpu:1, '', 1",
    "gpu:1, '2,3', 3",
    "gpu:0, GPU-a1, GPU-a1"
  })
  void a_program_sees_only_the_gpu_of_its_worker(String device, String visible, String expected) {
    assertThat(ProgramVariables.environment(List.of(new Device(device)), visible))
        .containsEntry("NAS_DEVICE", device)
        .containsEntry("CUDA_VISIBLE_DEVICES", expected);
  }

  @Test
  void a_trial_gets_the_gpus_and_cores_that_it_asks_for() {
    assertThat(ProgramVariables.environment(List.of(Device.gpu(2), Device.gpu(3)), "4,5,6,7"))
        .containsEntry("NAS_DEVICE", "gpu:2")
        .containsEntry("CUDA_VISIBLE_DEVICES", "6,7");
    assertThat(ProgramVariables.threadsFor(3))
        .containsEntry("OMP_NUM_THREADS", "3")
        .containsEntry("MKL_NUM_THREADS", "3");
  }
}
