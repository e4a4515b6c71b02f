package org.actornas.deploy.command;

import java.util.List;
import java.util.Locale;
import org.actornas.recurrent.model.ProbeStep;
import org.actornas.search.text.FailureText;
import org.actornas.tensorflow.CudaDriver;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.GpuException;
import org.actornas.tensorflow.GpuMath;
import org.actornas.tensorflow.Gpus;
import org.actornas.tensorflow.SessionSettings;

/** The checks of {@code nas doctor} for each configured GPU. */
final class GpuChecks {
  private static final double LOSS_TOLERANCE = 0.001;

  /** TF32 has three digits, and its rounding moves some inputs of a ReLU across zero. */
  private static final double GRADIENT_TOLERANCE = 0.05;

  private GpuChecks() {}

  static List<Check> of(Device gpu, GpuMath math) {
    SessionSettings session = new SessionSettings(gpu, 1, 2);
    try {
      return List.of(
          model(gpu, Gpus.open(session, math)),
          step(
              gpu,
              ProbeStep.on(session, System::nanoTime),
              ProbeStep.on(SessionSettings.singleThreaded(), System::nanoTime)));
    } catch (GpuException e) {
      return List.of(Check.bad(gpu.text(), String.valueOf(e.getMessage())));
    } catch (RuntimeException e) {
      return List.of(Check.bad(gpu.text(), "a training step fails: " + FailureText.of(e)));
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

  static Check step(Device gpu, ProbeStep found, ProbeStep cpu) {
    double error = found.gradientError(cpu);
    String name = gpu + " step";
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
            "%,.0f tokens/s, %.1f times as fast as one core",
            found.tokensPerSecond(),
            found.tokensPerSecond() / cpu.tokensPerSecond());
    return Math.abs(found.loss() / cpu.loss() - 1) <= LOSS_TOLERANCE && error <= GRADIENT_TOLERANCE
        ? Check.ok(name, results + "; " + speed)
        : Check.bad(name, "wrong results: " + results + "; see docs/gpu.md#check-the-gpu");
  }
}
