package org.actornas.search.notes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.tensorflow.CudaDriver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingNotesTest {
  private static final String PROGRAM =
      "evaluation.kind=command evaluation.command=[sh] search-space.decisions=[{name=x,choices=[1]}] ";

  @TempDir private Path folder;

  private static ResolvedConfig config(String assignments) throws InvalidConfigException {
    ConfigSources sources = new ConfigSources().preset("paper");
    Stream.of(assignments.replace("PROGRAM ", PROGRAM).split(" ")).forEach(sources::assignment);
    return sources.resolve();
  }

  private static List<String> settings(ResolvedConfig config) {
    return Stream.of(SettingNotes.ofEvaluation(config), SettingNotes.ofStrategy(config))
        .flatMap(List::stream)
        .map(Diagnostic::subject)
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PROGRAM evaluation.timeout=2h policy.hidden-size=9   | [policy.hidden-size]
          PROGRAM model.hidden-size=64                         | []
          PROGRAM model.hidden-size=9 search.final-samples=3   | [model.hidden-size, search.final-samples]
          evaluation.score=best evaluation.gpus=2              | [evaluation.score, evaluation.gpus]
          PROGRAM corpus.path=text                             | [corpus.path]
          PROGRAM search-space.nodes=3                         | [search-space.nodes]
          evaluation.compare-from-step=2 model.hidden-size=9   | [evaluation.compare-from-step]
          evaluation.kind=scratch model.hidden-size=9          | []
          evaluation.kind=scratch model.hidden-size=9 model.batch-size=3         | [model.batch-size]
          evaluation.kind=scratch model.hidden-size=9 from-scratch.hidden-size=5 | [model.hidden-size]
          run.strategy=evolution policy.learning-rate=1        | [policy.learning-rate]
          run.strategy=darts policy.learning-rate=1            | []
          run.strategy=enas memory-buffer.capacity=5000        | [memory-buffer.capacity]
          """)
  void a_key_that_the_user_changed_in_vain_gets_a_note(String assignments, String expected)
      throws Exception {
    assertThat(settings(config(assignments))).hasToString(expected);
  }

  @Test
  void the_whole_configuration_of_a_run_gets_no_note_but_a_file_of_the_user_does()
      throws Exception {
    Path file = folder.resolve("config.conf");

    Files.writeString(file, config("evaluation.attempts=7").runText());
    assertThat(settings(new ConfigSources().file(file).resolve())).isEmpty();

    Files.writeString(file, "nas.evaluation.attempts = 7");
    assertThat(settings(new ConfigSources().file(file).resolve()))
        .containsExactly("evaluation.attempts");
  }

  @Test
  void devices_without_a_worker_get_a_note() throws Exception {
    assertThat(
            SettingNotes.ofDevices(config("PROGRAM workers.devices=gpu:0,gpu:1 workers.count=1")))
        .singleElement()
        .matches(note -> note.text().contains("[gpu:1] stay idle"));
  }

  @Test
  void gpus_are_hidden_if_the_machine_offers_some_and_no_worker_has_one() throws Exception {
    SearchConfig cpu = config("PROGRAM workers.devices=cpu").settings();
    SearchConfig gpu = config("PROGRAM workers.devices=gpu:0").settings();

    assertThat(SettingNotes.hiddenGpus(cpu, Optional.of("5"), false).orElseThrow().text())
        .contains("CUDA_VISIBLE_DEVICES is 5", "workers.devices = gpu:0");
    assertThat(SettingNotes.hiddenGpus(cpu, Optional.empty(), true)).isPresent();
    assertThat(SettingNotes.hiddenGpus(cpu, Optional.empty(), false)).isEmpty();
    assertThat(SettingNotes.hiddenGpus(cpu, Optional.of(""), true)).isEmpty();
    assertThat(SettingNotes.hiddenGpus(cpu, Optional.of("-1"), true)).isEmpty();
    assertThat(SettingNotes.hiddenGpus(gpu, Optional.of("5"), true)).isEmpty();
  }

  @Test
  void a_language_model_on_the_cpu_beside_a_gpu_names_the_key_and_the_build() throws Exception {
    SearchConfig cpu = config("workers.devices=cpu").settings();

    assertThat(SettingNotes.hiddenGpus(cpu, Optional.empty(), true).orElseThrow().text())
        .contains("this machine has a GPU", "workers.devices = gpu:0", "NAS_GPU=1");
    assertThat(SettingNotes.hiddenGpus(cpu, Optional.empty(), false)).isEmpty();
  }

  @Test
  void the_keys_of_a_preset_that_a_recipe_has_reset_get_no_warning() throws Exception {
    assertThat(settings(new ConfigSources().preset("paper").textArgument("book.txt").resolve()))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"'', 12, true", "'', 9, false", "'PROGRAM ', 12, false"})
  void only_tensorflow_on_a_gpu_without_its_kernels_gets_a_warning(
      String kind, int major, boolean warns) throws InvalidConfigException {
    SearchConfig search = config(kind + "workers.devices=gpu:1").settings();

    Optional<Diagnostic> note =
        SettingNotes.tooNewGpu(search, gpu -> Optional.of(new CudaDriver.Model("RTX", major, 0)));

    assertThat(note.isPresent()).isEqualTo(warns);
    note.ifPresent(
        warning -> assertThat(warning.line()).contains("workers.devices", "gpu:1", "12.0", "9.0"));
  }
}
