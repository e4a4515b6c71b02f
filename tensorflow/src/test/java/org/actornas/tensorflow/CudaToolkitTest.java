package org.actornas.tensorflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.jna.NativeLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CudaToolkitTest {
  private static final String LIBDEVICE = "/nvvm/libdevice/libdevice.10.bc";

  @TempDir private Path root;
  private final List<Path> loaded = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({
    "site/nvidia/cublas/lib, site/nvidia/cuda_nvcc",
    "conda/lib, conda",
    "home/lib64, home",
    "usr/local/cuda-12.5/lib64, usr/local/cuda",
    "libraries, my toolkit"
  })
  void cuda_is_found_where_its_installers_put_it(String libraries, String folder) throws Exception {
    install(libraries);
    create(folder + LIBDEVICE);
    assembler(folder, "V12.6.85");

    CudaToolkit toolkit = load();

    toolkit.require();
    assertThat(loaded)
        .hasSameSizeAs(CudaToolkit.LIBRARIES)
        .allMatch(file -> file.startsWith(root.resolve(libraries)));
    assertThat(toolkit.flags("--other"))
        .isEqualTo("--other --xla_gpu_cuda_data_dir='" + root.resolve(folder) + "'");
  }

  @Test
  void the_active_environment_comes_before_the_system() throws IOException {
    install("usr/local/cuda/lib64");
    install("conda/lib");

    assertThat(load().missing()).hasSize(2);
    assertThat(loaded).allMatch(file -> file.startsWith(root.resolve("conda")));
  }

  @Test
  void each_missing_part_is_named_with_what_is_there() throws IOException {
    install("conda/lib");
    Files.move(root.resolve("conda/lib/libcudnn.so.9"), root.resolve("conda/lib/libcudnn.so.8"));
    Path damaged = Files.writeString(root.resolve("conda/lib/libcufft.so.11"), "");

    assertThatThrownBy(load()::require)
        .hasMessageContainingAll(
            damaged + " does not load",
            "libcudnn.so.9 (found only libcudnn.so.8)",
            "libdevice.10.bc")
        .hasMessageNotContaining("libcudart");
  }

  @ParameterizedTest
  @CsvSource({
    "conda, V12.0.76, true",
    "usr, V13.0.88, true",
    "conda, V11.5.119, false",
    "conda, V12.3.103, false",
    "elsewhere, V12.6.85, false"
  })
  void a_machine_needs_an_assembler_that_the_compiler_takes(
      String folder, String version, boolean suffices) throws IOException {
    install("conda/lib");
    create("conda" + LIBDEVICE);
    assembler(folder, version);

    assertThat(load().missing()).isEqualTo(suffices ? List.of() : List.of("bin/ptxas of CUDA 12"));
  }

  private void assembler(String folder, String version) throws IOException {
    Path file = Files.createDirectories(root.resolve(folder + "/bin")).resolve("ptxas");
    Files.writeString(file, "#!/bin/sh\necho Cuda compilation tools, " + version + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  @Test
  void python_is_asked_for_its_folders_if_it_exists() throws IOException {
    Path python = root.resolve("python");
    assertThat(CudaFolders.pythonPath(python.toString())).isEmpty();

    Files.writeString(python, "#!/bin/sh\necho\necho /my site\n");
    assertThat(python.toFile().setExecutable(true)).isTrue();

    assertThat(CudaFolders.pythonPath(python.toString())).containsExactly(Path.of("/my site"));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void the_system_loads_only_libraries_that_exist() {
    assertThat(CLibrary.load("libm.so.6")).isTrue();
    assertThat(CLibrary.load("libm.so.600")).isFalse();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void native_code_sees_a_variable_that_was_set() {
    CLibrary.setVariable("CUDA_TOOLKIT_TEST", "set");

    assertThat(
            NativeLibrary.getInstance("c")
                .getFunction("getenv")
                .invokeString(new Object[] {"CUDA_TOOLKIT_TEST"}, false))
        .isEqualTo("set");
  }

  private void install(String folder) throws IOException {
    for (String library : CudaToolkit.LIBRARIES) {
      create(folder + "/" + library);
    }
  }

  private void create(String file) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), "code");
  }

  private CudaToolkit load() {
    Map<String, String> environment =
        Map.of(
            "CONDA_PREFIX",
            root + "/conda",
            "CUDA_HOME",
            root + "/home",
            "PATH",
            root + "/usr/bin",
            "LD_LIBRARY_PATH",
            ":" + root + "/libraries",
            "XLA_FLAGS",
            "--xla_gpu_cuda_data_dir=\"" + root + "/my toolkit\" --other");
    return CudaToolkit.load(
        CudaFolders.of(environment, List.of(root.resolve("site")), root),
        file -> Path.of(file).toFile().length() > 0 && loaded.add(Path.of(file)));
  }
}
