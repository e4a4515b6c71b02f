package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.search.config.ConfigSources;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Precision;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class MachineTest {
  private static final long GIB = 1L << 30;

  @TempDir Path folder;

  @Test
  void enough_of_everything_is_ok() {
    assertThat(
            List.of(
                Machine.heap(4 * GIB, GIB),
                Machine.cores(2, 2),
                Machine.memory(8 * GIB, GIB, GIB),
                Machine.devices(List.of(Device.CPU), List.of(Device.CPU)),
                Machine.disk("disk", folder, 1)))
        .allMatch(check -> check.state() == Check.State.OK);
  }

  @Test
  void a_shortage_is_a_warning() {
    assertThat(Machine.heap(GIB / 4, GIB).text()).startsWith("warn").contains("NAS_JAVA_OPTS");
    assertThat(Machine.cores(2, 3).text()).startsWith("warn").contains("2 cores for 3 workers");
    assertThat(Machine.memory(GIB, GIB, 3 * GIB).text())
        .startsWith("warn")
        .contains("1.0 GiB", "this search needs about 3.0 GiB");
    assertThat(Machine.disk("disk", folder, Long.MAX_VALUE).text()).startsWith("warn");
  }

  @Test
  void a_missing_device_is_bad() {
    Check check = Machine.devices(List.of(Device.CPU), List.of(Device.CPU, new Device("gpu:1")));

    assertThat(check.state()).isEqualTo(Check.State.BAD);
    assertThat(check.detail()).contains("also names gpu:1");
  }

  @Test
  void a_missing_folder_is_checked_by_the_nearest_existing_one() throws Exception {
    Path file = Files.createFile(folder.resolve("file"));

    assertThat(Machine.disk("disk", folder.resolve("a/b"), 1).state()).isEqualTo(Check.State.OK);
    assertThat(Machine.disk("disk", file.resolve("a"), 1).state()).isEqualTo(Check.State.BAD);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void a_folder_where_no_file_can_be_created_is_bad_even_if_its_permissions_allow_it() {
    assertThat(Machine.disk("disk", Path.of("/proc/runs"), 1).state()).isEqualTo(Check.State.BAD);
  }

  @Test
  void the_check_of_a_folder_leaves_no_file_in_it() {
    Machine.disk("disk", folder, 1);

    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void all_checks_run_on_this_machine() throws Exception {
    assertThat(Machine.checks(new ConfigSources().resolve()))
        .extracting(Check::name)
        .containsExactly(
            "java", "heap", "cores", "corpus", "unknown words", "memory", "run folder");
    assertThat(Machine.tensorFlow(new ConfigSources().resolve().settings()))
        .filteredOn(check -> check.name().equals("devices"))
        .extracting(Check::state)
        .containsExactly(Check.State.OK);
  }

  @Tag("integration")
  @Test
  void bfloat16_gets_a_step_on_the_cpu_that_agrees_with_float32() throws Exception {
    ConfigSources mixed = new ConfigSources().assignment("tensorflow.precision=bfloat16");

    assertThat(Machine.tensorFlow(mixed.resolve().settings()))
        .filteredOn(check -> check.name().equals("cpu step"))
        .extracting(Check::state)
        .containsExactly(Check.State.OK);
  }

  @Test
  void only_bfloat16_without_matrix_units_gets_a_warning() {
    List<Device> both = List.of(Device.gpu(0), Device.CPU);

    assertThat(Machine.precision(Precision.BFLOAT16, both, Device::isGpu).text())
        .startsWith("warn")
        .contains("cpu has no matrix units");
    assertThat(Machine.precision(Precision.BFLOAT16, both, any -> true).text()).startsWith("ok");
    assertThat(Machine.precision(Precision.FLOAT32, both, any -> false).text()).startsWith("ok");
  }

  @Test
  void the_papers_sizes_need_more_than_the_default_heap_of_a_small_container() throws Exception {
    long wanted =
        MemoryEstimate.heapBytes(new ConfigSources().preset("paper").resolve().settings(), 10_000);

    assertThat(Machine.heap(GIB, wanted).text()).startsWith("warn").contains("1.9 GiB", "-Xmx3g");
  }
}
