package org.actornas.tensorflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CudaDriverTest {
  /** A driver with two GPUs, which counts its open contexts. */
  private static final class TwoGpus implements CudaDriver.Calls {
    int started;
    int opened;
    int cuda = 12_040;
    int capability = 86;
    int contexts;

    @Override
    public int cuInit(int flags) {
      return started;
    }

    @Override
    public int cuDriverGetVersion(int[] version) {
      return give(version, cuda);
    }

    @Override
    public int cuDeviceGetCount(int[] count) {
      return give(count, 2);
    }

    @Override
    public int cuDeviceGet(int[] handle, int index) {
      return give(handle, index);
    }

    @Override
    public int cuDeviceGetName(byte[] name, int length, int handle) {
      name[0] = (byte) ('A' + handle);
      return 0;
    }

    @Override
    public int cuDeviceGetAttribute(int[] value, int attribute, int handle) {
      return give(value, attribute == 75 ? capability / 10 : capability % 10);
    }

    @Override
    public int cuDeviceTotalMem_v2(long[] bytes, int handle) {
      bytes[0] = (handle == 0 ? 24L : 16L) << 30;
      return 0;
    }

    @Override
    public int cuDevicePrimaryCtxRetain(long[] context, int handle) {
      contexts++;
      return opened;
    }

    @Override
    public int cuDevicePrimaryCtxRelease_v2(int handle) {
      contexts--;
      return 0;
    }

    private static int give(int[] result, int value) {
      result[0] = value;
      return 0;
    }
  }

  private final TwoGpus calls = new TwoGpus();
  private final CudaDriver driver = new CudaDriver(calls);

  @Test
  void a_fit_gpu_is_described_and_closed_again() throws GpuException {
    CudaDriver.Model model = driver.require(Device.gpu(1));

    assertThat(model).hasToString("B, compute capability 8.6");
    assertThat(model.isTooNew()).isFalse();
    assertThat(calls.contexts).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "2, 0, 12040, 86, 0, false, 'only [gpu:0, gpu:1]'",
    "0, 100, 12040, 86, 0, false, shows no GPU",
    "0, 803, 12040, 86, 0, true, CUDA error 803",
    "0, 0, 11080, 86, 0, false, only CUDA 11",
    "0, 0, 12040, 52, 0, false, compute capability 5.2",
    "0, 0, 12040, 86, 2, true, no free memory",
    "0, 0, 12040, 86, 46, true, exclusively"
  })
  void an_unfit_gpu_is_rejected_with_the_cause(
      int gpu,
      int started,
      int cuda,
      int capability,
      int opened,
      boolean isTemporary,
      String cause) {
    calls.started = started;
    calls.cuda = cuda;
    calls.capability = capability;
    calls.opened = opened;

    assertThatThrownBy(() -> driver.require(Device.gpu(gpu)))
        .hasMessageContaining(cause)
        .isInstanceOfSatisfying(
            GpuException.class, e -> assertThat(e.isTemporary()).isEqualTo(isTemporary));
  }

  @ParameterizedTest
  @CsvSource({"0, '[gpu:0, gpu:1]'", "100, [cpu]", "803, [gpu:0]"})
  void auto_means_the_cpu_only_if_there_is_no_gpu(int started, String devices) {
    calls.started = started;

    assertThat(Gpus.orCpu(Optional.of(driver))).hasToString(devices);
  }

  @Test
  void the_build_for_cpus_says_how_to_get_the_other_one() {
    assertThat(Gpus.andCpu()).containsExactly(Device.CPU);
    assertThatThrownBy(() -> Gpus.open(new SessionSettings(Device.gpu(0), 1, 1), GpuMath.FAST))
        .hasMessageContaining("NAS_GPU=1");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void the_driver_is_found_exactly_if_the_system_has_its_library() {
    assertThat(CudaDriver.find().isPresent()).isEqualTo(CLibrary.load("libcuda.so.1"));
  }

  @Test
  void only_fast_math_leaves_tf32_on_and_only_repeatable_math_restricts_the_kernels() {
    assertThat(GpuMath.FAST.variables()).isEmpty();
    assertThat(GpuMath.FLOAT32.variables()).isEqualTo(Map.of("NVIDIA_TF32_OVERRIDE", "0"));
    assertThat(GpuMath.REPEATABLE.variables())
        .containsAllEntriesOf(GpuMath.FLOAT32.variables())
        .containsEntry("TF_DETERMINISTIC_OPS", "1");
  }

  @ParameterizedTest
  @CsvSource({"0, '[cpu, gpu:0, gpu:1]'", "100, [cpu]", "803, [cpu]"})
  void only_gpus_that_the_driver_shows_are_listed(int started, String devices) {
    calls.started = started;

    assertThat(Gpus.andCpu(Optional.of(driver))).hasToString(devices);
  }

  @Test
  void a_visible_gpu_has_matrix_units_from_compute_capability_8_on() {
    TwoGpus gpus = new TwoGpus();
    CudaDriver asked = new CudaDriver(gpus);

    assertThat(asked.hasMatrixUnits(Device.gpu(1))).isTrue();
    assertThat(asked.hasMatrixUnits(Device.gpu(2))).isFalse();
    gpus.capability = 75;
    assertThat(asked.hasMatrixUnits(Device.gpu(1))).isFalse();
    assertThat(gpus.contexts).isZero();
  }

  @ParameterizedTest
  @CsvSource({"gpu:0, 24", "cpu gpu:0 gpu:1, 16", "gpu:0 gpu:1 gpu:0, 12", "cpu gpu:2, 0"})
  void the_worker_with_the_least_gpu_memory_counts(String workers, long gib) {
    assertThat(driver.bytesPerWorker(Stream.of(workers.split(" ")).map(Device::new).toList()))
        .isEqualTo(gib << 30);
  }

  @Test
  void a_gpu_above_compute_capability_9_is_known_as_too_new_without_opening_it() {
    calls.capability = 120;
    calls.opened = 2;

    assertThat(driver.model(Device.gpu(1)).orElseThrow().isTooNew()).isTrue();
    assertThat(driver.model(Device.gpu(2))).isEmpty();
    assertThat(Gpus.model(Device.gpu(0))).isEmpty();
  }

  @Test
  void a_failing_driver_knows_no_memory() {
    calls.started = 803;

    assertThat(driver.bytesPerWorker(List.of(Device.gpu(0)))).isZero();
  }
}
