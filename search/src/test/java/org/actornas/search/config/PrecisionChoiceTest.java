package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.search.notes.SettingNotes;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.GpuMath;
import org.actornas.tensorflow.MatrixUnits;
import org.actornas.tensorflow.Precision;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrecisionChoiceTest {
  /** Only gpu:1 lacks matrix units. */
  @ParameterizedTest
  @CsvSource({
    "AUTO, 512, cpu gpu:0, FAST, BFLOAT16, BFLOAT16",
    "AUTO, 511, cpu gpu:0, FAST, FLOAT32, FLOAT32",
    "AUTO, 200, cpu, FAST, BFLOAT16, BFLOAT16",
    "AUTO, 199, cpu, FAST, FLOAT32, FLOAT32",
    "AUTO, 1000, gpu:0 gpu:1, FAST, FLOAT32, FLOAT32",
    "AUTO, 1000, gpu:0, FLOAT32, FLOAT32, FLOAT32",
    "AUTO, 1000, cpu, FLOAT32, BFLOAT16, BFLOAT16",
    "FLOAT32, 1000, gpu:0, FAST, FLOAT32, FLOAT32",
    "BFLOAT16, 16, gpu:0, FAST, BFLOAT16, BFLOAT16",
    "BFLOAT16, 1000, gpu:1, FAST, BFLOAT16, FLOAT32"
  })
  void the_size_and_the_devices_decide(
      PrecisionChoice given,
      int hidden,
      String names,
      GpuMath math,
      PrecisionChoice local,
      PrecisionChoice onNode) {
    List<Device> devices = Stream.of(names.split(" ")).map(Device::new).toList();

    assertThat(given.chosen(hidden, devices, math, PrecisionChoiceTest::hasUnits)).isEqualTo(local);
    assertThat(given.onNode(hidden, devices, math, PrecisionChoiceTest::hasUnits))
        .isEqualTo(onNode);
  }

  private static boolean hasUnits(Device device) {
    return !device.equals(Device.gpu(1));
  }

  @Test
  void a_search_without_a_language_model_gets_float32() {
    assertThat(PrecisionChoice.AUTO.chosen(1000, List.of(), GpuMath.FAST, any -> true))
        .isEqualTo(PrecisionChoice.FLOAT32);
  }

  @Test
  void a_run_records_what_auto_has_chosen(@TempDir Path folder) throws Exception {
    ResolvedConfig large =
        new ConfigSources()
            .assignment("run.recipe=fixed")
            .assignment("model.hidden-size=512")
            .resolve();
    Path stored = Files.writeString(folder.resolve("config.conf"), large.on(2).runText());

    assertThat(new ConfigSources().run(stored).resolve().settings().precision())
        .isEqualTo(
            MatrixUnits.existOn(Device.CPU) ? PrecisionChoice.BFLOAT16 : PrecisionChoice.FLOAT32);
  }

  @Test
  void the_preset_paper_takes_bfloat16_on_a_gpu_that_suits_it() throws Exception {
    SearchConfig paper = new ConfigSources().preset("paper").resolve().settings();

    assertThat(
            paper
                .precision()
                .chosen(paper.trainedHidden(), List.of(Device.gpu(0)), paper.gpuMath(), _ -> true))
        .isEqualTo(PrecisionChoice.BFLOAT16);
  }

  @Test
  void bfloat16_by_the_key_gets_a_note_without_matrix_units() throws Exception {
    ResolvedConfig plain = new ConfigSources().preset("paper").resolve();
    ResolvedConfig mixed =
        new ConfigSources().preset("paper").assignment("tensorflow.precision=bfloat16").resolve();

    assertThat(mixed.on(2).settings().session(Device.CPU).precision())
        .isEqualTo(Precision.BFLOAT16);
    assertThat(SettingNotes.withoutMatrixUnits(plain.settings(), any -> false)).isEmpty();
    assertThat(SettingNotes.withoutMatrixUnits(mixed.settings(), any -> true)).isEmpty();
    assertThat(SettingNotes.withoutMatrixUnits(mixed.settings(), any -> false).orElseThrow().text())
        .contains("slower than float32");
  }

  @Test
  void a_node_without_matrix_units_says_that_it_computes_a_submitted_search_in_float32()
      throws Exception {
    String text =
        new ConfigSources().assignment("tensorflow.precision=bfloat16").resolve().searchText();
    SearchConfig node =
        new ConfigSources().assignment("workers.devices=gpu:0").resolve().settings();

    SearchConfig search =
        new ConfigSources().accepted(text, "submitted").resolve().settings().onNode(node, "run", 2);

    assertThat(search.session(Device.gpu(0)).precision()).isEqualTo(Precision.FLOAT32);
    assertThat(SettingNotes.onNode(search))
        .extracting(Diagnostic::text)
        .contains("gpu:0 has no matrix units for bfloat16, so this node computes in float32");
  }
}
