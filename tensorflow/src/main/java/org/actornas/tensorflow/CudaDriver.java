package org.actornas.tensorflow;

import com.sun.jna.Library;
import com.sun.jna.Native;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Asks NVIDIA's driver about the GPUs. TensorFlow cannot be asked instead: it hides an unfit GPU
 * without a reason, and aborts the process if a GPU is full.
 */
public final class CudaDriver {
  private static final int OUT_OF_MEMORY = 2;
  private static final int DEVICE_UNAVAILABLE = 46;
  private static final int NO_DEVICE = 100;
  private static final int CAPABILITY_MAJOR = 75;
  private static final int CAPABILITY_MINOR = 76;
  private static final int CUDA_12 = 12_000;

  /** The functions of libcuda. Each returns 0 or an error code, and its result in an array. */
  interface Calls extends Library {
    int cuInit(int flags);

    int cuDriverGetVersion(int[] version);

    int cuDeviceGetCount(int[] count);

    int cuDeviceGet(int[] handle, int index);

    int cuDeviceGetName(byte[] name, int length, int handle);

    int cuDeviceGetAttribute(int[] value, int attribute, int handle);

    int cuDeviceTotalMem_v2(long[] bytes, int handle);

    int cuDevicePrimaryCtxRetain(long[] context, int handle);

    int cuDevicePrimaryCtxRelease_v2(int handle);
  }

  /** The product name and the compute capability of a GPU. */
  public record Model(String name, int major, int minor) {
    /** Whether TensorFlow has no machine code for this GPU, so that the driver must compile it. */
    public boolean isTooNew() {
      return major > 9;
    }

    @Override
    public String toString() {
      return "%s, compute capability %d.%d".formatted(name, major, minor);
    }
  }

  private final Calls calls;

  CudaDriver(Calls calls) {
    this.calls = calls;
  }

  /** Returns the driver of this machine, if it has one. */
  public static Optional<CudaDriver> find() {
    var unusedFolder = NativeCache.require(); // JNA unpacks a library
    var _ = Native.getDefaultStringEncoding(); // a failure of JNA itself is no missing driver
    try {
      return Optional.of(new CudaDriver(Native.load("libcuda.so.1", Calls.class)));
    } catch (UnsatisfiedLinkError e) {
      return Optional.empty();
    }
  }

  /** Lists the GPUs that this process may use. It opens none of them. */
  public List<Device> visible() throws GpuException {
    int[] count = new int[1];
    int started = calls.cuInit(0);
    if (started != NO_DEVICE) {
      succeed(started);
      succeed(calls.cuDeviceGetCount(count));
    }
    return IntStream.range(0, count[0]).mapToObj(Device::gpu).toList();
  }

  /** Checks that a GPU is visible, new enough and free. */
  Model require(Device gpu) throws GpuException {
    List<Device> visible = visible();
    if (gpu.index() >= visible.size()) {
      throw new GpuException(
          "NVIDIA's driver shows %s to this process. Check nvidia-smi and CUDA_VISIBLE_DEVICES"
              .formatted(visible.isEmpty() ? "no GPU" : "only " + visible),
          false);
    }
    int version = number(calls::cuDriverGetVersion);
    if (version < CUDA_12) {
      throw new GpuException(
          "NVIDIA's driver supports only CUDA %d. Install driver 525 or newer, for CUDA 12"
              .formatted(version / 1000),
          false);
    }
    int handle = number(result -> calls.cuDeviceGet(result, gpu.index()));
    Model model = modelOf(handle);
    if (model.major() < 6) {
      throw new GpuException("it is a %s. TensorFlow needs at least 6.0".formatted(model), false);
    }
    int opened = calls.cuDevicePrimaryCtxRetain(new long[1], handle);
    if (opened == OUT_OF_MEMORY || opened == DEVICE_UNAVAILABLE) {
      throw new GpuException(
          "it has no free memory, or another program has it exclusively. nvidia-smi lists its"
              + " programs. Choose another GPU, or try again later",
          true);
    }
    succeed(opened);
    succeed(calls.cuDevicePrimaryCtxRelease_v2(handle));
    return model;
  }

  /** Whether a GPU has tensor cores for bfloat16. */
  boolean hasMatrixUnits(Device gpu) {
    return model(gpu).filter(model -> model.major() >= 8).isPresent();
  }

  /** Describes a GPU without opening it; empty if the driver does not show it. */
  Optional<Model> model(Device gpu) {
    try {
      return visible().contains(gpu)
          ? Optional.of(modelOf(number(result -> calls.cuDeviceGet(result, gpu.index()))))
          : Optional.empty();
    } catch (GpuException e) {
      return Optional.empty(); // the check of a configured GPU reports the error
    }
  }

  /** See {@link Gpus#bytesPerWorker}. */
  long bytesPerWorker(List<Device> workers) {
    try {
      LongStream.Builder shares = LongStream.builder();
      for (Device gpu : visible()) {
        if (workers.contains(gpu)) {
          long[] bytes = new long[1];
          succeed(
              calls.cuDeviceTotalMem_v2(
                  bytes, number(result -> calls.cuDeviceGet(result, gpu.index()))));
          shares.add(bytes[0] / Collections.frequency(workers, gpu));
        }
      }
      return shares.build().min().orElse(0);
    } catch (GpuException e) {
      return 0; // the check of a configured GPU reports the error
    }
  }

  private Model modelOf(int handle) throws GpuException {
    byte[] name = new byte[256];
    succeed(calls.cuDeviceGetName(name, name.length, handle));
    return new Model(
        Native.toString(name),
        number(result -> calls.cuDeviceGetAttribute(result, CAPABILITY_MAJOR, handle)),
        number(result -> calls.cuDeviceGetAttribute(result, CAPABILITY_MINOR, handle)));
  }

  private static int number(ToIntFunction<int[]> call) throws GpuException {
    int[] result = new int[1];
    succeed(call.applyAsInt(result));
    return result[0];
  }

  private static void succeed(int code) throws GpuException {
    if (code != 0) {
      throw new GpuException(
          "NVIDIA's driver fails with CUDA error %d. Check that nvidia-smi works".formatted(code),
          true);
    }
  }
}
