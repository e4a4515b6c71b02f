package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.actornas.languagemodel.model.ProbeStep;
import org.actornas.languagemodel.training.model.DefaultProbe;
import org.actornas.tensorflow.CudaDriver;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Precision;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.GlossCorpus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("integration")
class GpuChecksTest {
  private static final Device GPU = Device.gpu(0);

  /** TensorFlow's build for CPUs runs the graph for a GPU on the CPU. */
  @Test
  void the_graph_for_a_gpu_has_the_loss_and_the_gradients_of_the_graph_for_a_cpu() {
    ProbeStep found = ProbeStep.on(new SessionSettings(GPU, 1, 2), System::nanoTime);
    ProbeStep cpu = ProbeStep.on(new SessionSettings(Device.CPU, 1, 2), System::nanoTime);

    assertThat(GpuChecks.step("step", Precision.FLOAT32, found, cpu).text())
        .startsWith("ok")
        .contains("tokens/s");
    assertThat(found.gradientError(cpu)).isLessThan(0.001);
  }

  @Test
  void the_default_model_on_a_gpu_takes_the_step_that_it_takes_on_a_cpu() throws Exception {
    Corpus text = GlossCorpus.load(DefaultProbe.WORDS);
    ProbeStep found = DefaultProbe.on(new SessionSettings(GPU, 1, 2), text, System::nanoTime);
    ProbeStep cpu = DefaultProbe.on(SessionSettings.singleThreaded(), text, System::nanoTime);

    assertThat(GpuChecks.step("model", Precision.FLOAT32, found, cpu).text())
        .startsWith("ok")
        .matches(".* tokens/s, .* tokens/s\\)");
    assertThat(found.gradientError(cpu)).isLessThan(0.001);
  }

  @ParameterizedTest
  @CsvSource({"7.001, 1.01, OK", "7.1, 1, BAD", "NaN, 1, BAD", "7, 1.1, BAD", "7, NaN, BAD"})
  void one_wrong_block_or_a_wrong_loss_fails_the_gpu(double loss, float change, Check.State state) {
    ProbeStep cpu = new ProbeStep(7, List.of(new float[] {1}, new float[] {1000}), 1);
    ProbeStep found = new ProbeStep(loss, List.of(new float[] {change}, new float[] {1000}), 1);

    assertThat(GpuChecks.step("step", Precision.FLOAT32, found, cpu).state()).isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource({"7.01, 1.1, OK", "7.1, 1, BAD", "7, 1.2, BAD"})
  void bfloat16_has_wider_tolerances(double loss, float change, Check.State state) {
    ProbeStep cpu = new ProbeStep(7, List.of(new float[] {1}), 1);
    ProbeStep found = new ProbeStep(loss, List.of(new float[] {change}), 1);

    assertThat(GpuChecks.step("step", Precision.BFLOAT16, found, cpu).state()).isEqualTo(state);
  }

  @ParameterizedTest
  @CsvSource({"9, OK", "12, WARNING"})
  void a_gpu_that_is_newer_than_tensorflow_gets_a_warning(int major, Check.State state) {
    assertThat(GpuChecks.model(GPU, new CudaDriver.Model("GPU", major, 0)).state())
        .isEqualTo(state);
  }
}
