package org.actornas.deploy.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.actornas.languagemodel.model.ProbeStep;
import org.actornas.languagemodel.training.model.DefaultProbe;
import org.actornas.search.text.FailureText;
import org.actornas.tensorflow.Compile;
import org.actornas.tensorflow.CudaDriver;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.GpuException;
import org.actornas.tensorflow.GpuMath;
import org.actornas.tensorflow.Gpus;
import org.actornas.tensorflow.Precision;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.GlossCorpus;

/** The checks of {@code nas doctor} for each configured GPU, and for a CPU that uses bfloat16. */
final class GpuChecks {
  private static final double LOSS_TOLERANCE = 0.001;

  /** TF32 has three digits, and its rounding moves some inputs of a ReLU across zero. */
  private static final double GRADIENT_TOLERANCE = 0.05;

  /** The factor on both tolerances for bfloat16, which has three bits fewer than TF32. */
  private static final double BFLOAT16_FACTOR = 3;

  private GpuChecks() {}

  static List<Check> of(Device device, GpuMath math, Compile compile, Precision precision) {
    SessionSettings session =
        new SessionSettings(device, 1, device.isGpu() ? 2 : 1, precision, compile);
    SessionSettings core = SessionSettings.singleThreaded();
    try {
      List<Check> checks = new ArrayList<>();
      if (device.isGpu()) {
        checks.add(model(device, Gpus.open(session, math)));
      }
      checks.add(
          step(
              device + " step",
              precision,
              ProbeStep.on(session, System::nanoTime),
              ProbeStep.on(core, System::nanoTime)));
      Corpus text = GlossCorpus.load(DefaultProbe.WORDS);
      checks.add(
          step(
              device + " model",
              precision,
              DefaultProbe.on(session, text, System::nanoTime),
              DefaultProbe.on(core, text, System::nanoTime)));
      return List.copyOf(checks);
    } catch (GpuException e) {
      return List.of(Check.bad(device.text(), String.valueOf(e.getMessage())));
    } catch (RuntimeException e) {
      return List.of(Check.bad(device.text(), "a training step fails: " + FailureText.of(e)));
    }
  }

  /** Says why the CUDA build tests no GPU. */
  static Check untested() {
    String reason;
    if (CudaDriver.find().isEmpty()) {
      reason = "this machine lacks NVIDIA's driver, libcuda.so.1";
    } else if (Gpus.andCpu().size() == 1) {
      reason = "NVIDIA's driver shows none. Check nvidia-smi and CUDA_VISIBLE_DEVICES";
    } else {
      reason = "TensorFlow uses none in this configuration. Try --set workers.devices=auto";
    }
    return Check.warning("gpu", "no GPU was tested, because " + reason);
  }

  static Check model(Device gpu, CudaDriver.Model model) {
    return model.isTooNew()
        ? Check.warning(gpu.text(), model + "; this TensorFlow supports 6.0 to 9.0")
        : Check.ok(gpu.text(), model.toString());
  }

  static Check step(String name, Precision precision, ProbeStep found, ProbeStep cpu) {
    double error = found.gradientError(cpu);
    double factor = precision == Precision.BFLOAT16 ? BFLOAT16_FACTOR : 1;
    String results =
        String.format(
            Locale.ROOT,
            "loss %.4f (CPU %.4f), gradients differ by %.3g %%",
            found.loss(),
            cpu.loss(),
            100 * error);
    String speed =
        String.format(
            Locale.ROOT,
            "%,.0f tokens/s, %.1f times as fast as one core in float32 (%,.0f tokens/s)",
            found.tokensPerSecond(),
            found.tokensPerSecond() / cpu.tokensPerSecond(),
            cpu.tokensPerSecond());
    return Math.abs(found.loss() / cpu.loss() - 1) <= factor * LOSS_TOLERANCE
            && error <= factor * GRADIENT_TOLERANCE
        ? Check.ok(name, results + "; " + speed)
        : Check.bad(name, "wrong results: " + results + "; see docs/gpu.md#check-the-gpu");
  }
}
