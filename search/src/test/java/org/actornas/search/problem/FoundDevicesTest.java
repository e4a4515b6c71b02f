package org.actornas.search.problem;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.actornas.tensorflow.Device;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FoundDevicesTest {
  @ParameterizedTest
  @CsvSource({
    "3, 1",
    "'2, 3', 2",
    "'GPU-a1,MIG-b2', 2",
    "'', 0",
    "-1, 0",
    "'0,-1,2', 1",
    "NoDevFiles, 0"
  })
  void only_the_gpus_in_cuda_visible_devices_may_be_used(String visible, int count)
      throws Exception {
    FoundDevices.requireAllotted(IntStream.range(0, count).mapToObj(Device::gpu).toList(), visible);

    assertThatThrownBy(
            () -> FoundDevices.requireAllotted(List.of(Device.CPU, Device.gpu(count)), visible))
        .hasMessageContainingAll("names gpu:" + count, "is '" + visible + "'");
  }
}
