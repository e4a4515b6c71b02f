package org.actornas.tensorflow;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompilerFlagsTest {
  private static final CudaDriver.Model H200 = new CudaDriver.Model("H200", 9, 0);
  private static final CudaDriver.Model A100 = new CudaDriver.Model("A100", 8, 0);

  @TempDir private Path cache;

  private Map<String, String> flags(String given, GpuMath math, CudaDriver.Model... gpus) {
    return CompilerFlags.of(
        Map.of("XLA_FLAGS", given),
        new CudaToolkit(List.of(), Optional.empty()),
        math,
        cache,
        List.of(gpus));
  }

  @Test
  void the_flags_of_the_user_come_last() {
    assertThat(flags("--xla_gpu_enable_command_buffer=", GpuMath.FAST, H200).get("XLA_FLAGS"))
        .startsWith("--xla")
        .endsWith(" --xla_gpu_enable_command_buffer=");
  }

  @Test
  void a_program_is_never_reused_on_another_gpu_or_with_other_flags() {
    assertThat(
            Stream.of(
                    flags("", GpuMath.FAST, H200),
                    flags("", GpuMath.FAST, A100),
                    flags("", GpuMath.FLOAT32, H200),
                    flags("--other", GpuMath.FAST, H200))
                .map(variables -> variables.get("TF_XLA_FLAGS")))
        .allMatch(value -> value.contains(cache.toString()))
        .doesNotHaveDuplicates();
    assertThat(flags("", GpuMath.FAST, H200, H200)).isEqualTo(flags("", GpuMath.FAST, H200));
    assertThat(flags("", GpuMath.FAST, H200, A100).get("TF_XLA_FLAGS")).isEmpty();
  }

  @Test
  void old_programs_are_deleted() throws IOException {
    Path folder =
        Path.of(
            Objects.requireNonNull(flags("", GpuMath.FAST, H200).get("TF_XLA_FLAGS"))
                .split("'", -1)[1]);
    Path old =
        Files.setLastModifiedTime(
            Files.createFile(folder.resolve("old.pb")), FileTime.fromMillis(0));
    Path recent = Files.createFile(folder.resolve("recent.pb"));

    flags("", GpuMath.FAST, H200);

    assertThat(old).doesNotExist();
    assertThat(recent).exists();
  }
}
