package org.actornas.tensorflow;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MatrixUnitsTest {
  @ParameterizedTest
  @CsvSource({
    "avx2 amx_bf16 amx_tile, 1, true",
    "avx512f avx512_bf16, 1, true",
    "avx2 avx512f avx512_vnni, 1, false",
    "fp asimd svebf16 bf16, 1, false",
    "amx_bf16, 0, false"
  })
  void a_cpu_needs_one_of_two_flags_and_onednn(
      String flags, String oneDnn, boolean exist, @TempDir Path folder) throws IOException {
    Path info = Files.writeString(folder.resolve("cpuinfo"), "flags\t: " + flags + "\nbugs\t:\n");

    assertThat(MatrixUnits.existOnCpu(info, Map.of("TF_ENABLE_ONEDNN_OPTS", oneDnn)))
        .isEqualTo(exist);
  }

  @Test
  void a_system_that_lists_no_flags_has_none(@TempDir Path folder) {
    assertThat(MatrixUnits.existOnCpu(folder.resolve("missing"), Map.of())).isFalse();
  }

  @Test
  void the_build_for_cpus_has_none_on_a_gpu() {
    assertThat(MatrixUnits.existOn(Device.gpu(0))).isFalse();
  }
}
