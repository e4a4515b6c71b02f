package org.actornas.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs ./nas with stand-ins for Maven and for the program, which prints its libraries. */
class BuildScriptTest {
  private static final String CPU = "x86_64.jar";
  private static final String CUDA = "x86_64-gpu.jar";

  @TempDir private Path root;

  @BeforeEach
  void createClone() throws Exception {
    executable("nas", Files.readString(Path.of("..", "nas")));
    executable("uname", "echo \"${MACHINE:-Linux x86_64}\"");
    executable("ldd", "echo \"${LIBC:-GLIBC}\"");
    executable("program", "ls deploy/target/actor-nas/lib");
    executable(
        "mvnw",
        """
        echo "$@" >arguments
        home=deploy/target/actor-nas
        rm -rf $home
        mkdir -p $home/bin $home/lib
        cp program $home/bin/nas
        [ "$NAS_GPU" != 1 ] || suffix=-gpu
        touch $home/lib/tensorflow-core-native-1-linux-x86_64$suffix.jar deploy/target/deploy-1.jar
        """);
    sh("mkdir -p deploy/src/main deploy/src/assembly; touch pom.xml deploy/pom.xml");
    sh("mkdir -p python/actornas/_runtime; touch python/pyproject.toml");
    sh("touch python/actornas/_runtime/trial.py");
  }

  @Test
  void a_change_of_the_python_package_causes_a_build_but_an_import_does_not() throws Exception {
    assertThat(
            sh("./mvnw; touch -t 209901010000 python/actornas/__pycache__ python/actornas; ./nas"))
        .doesNotContain("building");
    assertThat(sh("touch -t 209901010000 python/actornas/_runtime/trial.py; ./nas"))
        .contains("the sources have changed");
  }

  @Test
  void a_user_builds_without_the_checkers() throws Exception {
    assertThat(sh("./nas; cat arguments")).contains("-Dunchecked");
  }

  @Test
  void later_calls_keep_the_chosen_build() throws Exception {
    assertThat(sh("./nas")).endsWith(CPU);
    assertThat(sh("NAS_GPU=1 ./nas")).contains("archiving").endsWith(CUDA);
    assertThat(sh("./nas")).doesNotContain("building").endsWith(CUDA);
    assertThat(sh("rm -r deploy/target; ./nas")).endsWith(CUDA);
    assertThat(sh("./mvnw; ./nas")).endsWith(CUDA);
    assertThat(sh("NAS_GPU=0 ./nas")).endsWith(CPU);
    assertThat(sh("./nas")).doesNotContain("building").endsWith(CPU);
  }

  @Test
  void a_cuda_build_by_maven_survives_a_change_of_the_sources() throws Exception {
    assertThat(sh("NAS_GPU=1 ./mvnw; touch -t 200001010000 deploy/target/*.jar; ./nas"))
        .contains("the sources have changed")
        .endsWith(CUDA);
  }

  @ParameterizedTest
  @CsvSource({"Linux aarch64, linux-arm64", "Darwin arm64, macosx-arm64"})
  void a_build_for_another_platform_is_replaced(String machine, String variant) throws Exception {
    assertThat(sh("./mvnw; MACHINE='" + machine + "' ./nas")).contains("building for " + variant);
  }

  @ParameterizedTest
  @CsvSource({
    "MACHINE=\"Darwin x86_64\", this machine is Darwin x86_64;",
    "LIBC=musl, this machine is Linux x86_64 with musl;",
    "MACHINE=\"Linux aarch64\" NAS_GPU=1, the CUDA build needs Linux on x86-64",
    "NAS_GPU=yes, NAS_GPU is yes;"
  })
  void an_impossible_build_does_not_begin(String variables, String message) throws Exception {
    assertThat(sh(variables + " ./nas; echo code $?")).contains(message).endsWith("code 1");
    assertThat(root.resolve("deploy/target")).doesNotExist();
    assertThat(root.resolve(".nas-gpu")).doesNotExist();
  }

  private void executable(String name, String commands) throws IOException {
    Path file = Files.writeString(root.resolve(name), "#!/bin/sh\n" + commands + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private String sh(String commands) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", commands).directory(root.toFile()).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("HOME", root.toString());
    builder.environment().put("PATH", root + ":" + System.getenv("PATH"));
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    assertThat(process.waitFor()).as("%s", output).isZero();
    return output;
  }
}
