package org.actornas.tensorflow;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tensorflow.DeviceSpec;
import org.tensorflow.Graph;
import org.tensorflow.op.Ops;

/**
 * A device on which graphs run: the CPU, or a GPU with a given index. Only a user's program can use
 * Apple's {@code mps}.
 *
 * @param text {@code cpu}, {@code gpu:N} or {@code mps}
 */
public record Device(String text) {
  private static final Pattern VALID = Pattern.compile("cpu|mps|gpu:(\\d{1,3})");

  public static final Device CPU = new Device("cpu");
  public static final Device MPS = new Device("mps");

  public Device {
    if (!VALID.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a device: expected cpu or gpu:N, such as gpu:0");
    }
  }

  public static Device gpu(int index) {
    return new Device("gpu:" + index);
  }

  /** Whether this is a GPU of CUDA. */
  public boolean isGpu() {
    return text.startsWith("gpu:");
  }

  /** The index of a GPU. */
  public int index() {
    Matcher matcher = VALID.matcher(text);
    if (!matcher.matches() || matcher.group(1) == null) {
      throw new IllegalStateException(text + " has no index");
    }
    return Integer.parseInt(matcher.group(1));
  }

  /** TensorFlow's number for this device. It counts only the GPUs that this process uses. */
  public int tensorFlowIndex() {
    return isGpu() ? OpenGpus.OF_PROCESS.number(this) : 0;
  }

  /**
   * TensorFlow's name for this device in graphs: {@code /device:CPU:0} or {@code /device:GPU:N}.
   */
  public String tensorFlowName() {
    return isGpu() ? "/device:GPU:" + tensorFlowIndex() : "/device:CPU:0";
  }

  /** Returns a builder that places its operations on this device. */
  public Ops operations(Graph graph) {
    return Ops.create(graph)
        .withDevice(
            DeviceSpec.newBuilder()
                .deviceType(isGpu() ? DeviceSpec.DeviceType.GPU : DeviceSpec.DeviceType.CPU)
                .deviceIndex(tensorFlowIndex())
                .build());
  }

  @Override
  public String toString() {
    return text;
  }
}
