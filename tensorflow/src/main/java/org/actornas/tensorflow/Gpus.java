package org.actornas.tensorflow;

import com.sun.jna.NativeLibrary;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Graph;
import org.tensorflow.TensorFlow;

/** Prepares this process for TensorFlow's CUDA build, and checks its GPUs. */
public final class Gpus {
  /** The version of the native library, which is known without unpacking it. */
  public static final String TENSORFLOW_VERSION = "2.18.0";

  private static final String IGNORED = "TensorFlow ignores it. TF_CPP_MIN_LOG_LEVEL=0 shows why";

  private static final String CUDA_BUILD =
      "/org/tensorflow/internal/c_api/linux-x86_64-gpu/libjnitensorflow.so";

  private static final KernelCache KERNELS = new KernelCache();

  private static @Nullable CudaToolkit toolkit;
  private static GpuMath chosenMath = GpuMath.FAST;

  private Gpus() {}

  public static boolean isCudaBuild() {
    return TensorFlow.class.getResource(CUDA_BUILD) != null;
  }

  /**
   * Loads TensorFlow, and returns its version. CUDA's libraries come first, because TensorFlow
   * registers its kernels with them while it loads.
   */
  public static String loadTensorFlow() {
    var unusedFolder = NativeCache.require();
    NativeLog.setDefaultLevel();
    if (isCudaBuild() && CudaDriver.find().isPresent()) {
      var _ = toolkit();
    }
    return TensorFlow.version();
  }

  /** Creates a graph, in a process that may not have needed TensorFlow so far. */
  public static Graph newGraph() {
    var _ = loadTensorFlow();
    return new Graph();
  }

  /** Creates the owner of a new graph. Closes the graph if that fails. */
  public static <T> T onNewGraph(Function<Graph, T> owner) {
    Graph graph = newGraph();
    try {
      return owner.apply(graph);
    } catch (RuntimeException e) {
      graph.close();
      throw e;
    }
  }

  /** Sets the precision of all GPUs. TensorFlow reads it only once. */
  public static synchronized void choose(GpuMath math) {
    var _ = NativeCache.require(); // JNA unpacks a library
    math.variables().forEach(CLibrary::setVariable);
    chosenMath = math;
    configureCompiler();
  }

  /** TensorFlow reads these variables when its first session opens, on any device. */
  private static synchronized void configureCompiler() {
    if (toolkit != null) {
      List<CudaDriver.Model> gpus =
          andCpu().stream().flatMap(device -> model(device).stream()).toList();
      CompilerFlags.of(System.getenv(), toolkit, chosenMath, NativeCache.require(), gpus)
          .forEach(CLibrary::setVariable);
    }
  }

  private static synchronized CudaToolkit toolkit() {
    if (toolkit == null) {
      Map<String, String> environment = System.getenv();
      toolkit =
          CudaToolkit.load(
              CudaFolders.of(environment, CudaFolders.pythonPath("python3"), Path.of("/")),
              CLibrary::load);
      configureCompiler();
    }
    return toolkit;
  }

  /** Returns the devices for {@code auto}: all visible GPUs, or else the CPU. */
  public static List<Device> orCpu(Optional<CudaDriver> driver) {
    try {
      List<Device> visible = driver.isEmpty() ? List.of() : driver.get().visible();
      return visible.isEmpty() ? List.of(Device.CPU) : visible;
    } catch (GpuException e) {
      return List.of(Device.gpu(0)); // its check reports the error, which the CPU would hide
    }
  }

  /** Lists the CPU, and in the CUDA build the visible GPUs. It opens none of them. */
  public static List<Device> andCpu() {
    return andCpu(isCudaBuild() ? CudaDriver.find() : Optional.empty());
  }

  static List<Device> andCpu(Optional<CudaDriver> driver) {
    try {
      List<Device> visible = driver.isEmpty() ? List.of() : driver.get().visible();
      return Stream.concat(Stream.of(Device.CPU), visible.stream()).toList();
    } catch (GpuException e) {
      return List.of(Device.CPU); // the check of a configured GPU reports the error
    }
  }

  /**
   * Returns the least GPU memory that a worker has; 0 if none is known. Workers on one GPU divide
   * its memory. This opens no GPU.
   *
   * @param workers the device of each worker
   */
  public static long bytesPerWorker(List<Device> workers) {
    return workers.stream().anyMatch(Device::isGpu) && isCudaBuild()
        ? CudaDriver.find().map(driver -> driver.bytesPerWorker(workers)).orElse(0L)
        : 0;
  }

  /** Describes a GPU that the CUDA build can see; empty for all other devices. It opens no GPU. */
  public static Optional<CudaDriver.Model> model(Device device) {
    return device.isGpu() && isCudaBuild()
        ? CudaDriver.find().flatMap(driver -> driver.model(device))
        : Optional.empty();
  }

  /** Checks and sets all that TensorFlow needs for a GPU, but leaves the GPU closed. */
  public static CudaDriver.Model prepare(Device gpu, GpuMath math) throws GpuException {
    if (!isCudaBuild()) {
      throw new GpuException(
          "TensorFlow finds only the CPU, because this is its build for CPUs. Use NAS_GPU=1 ./nas,"
              + " or the release for GPUs; see docs/gpu.md",
          false);
    }
    String noDriver = "this machine lacks NVIDIA's driver, libcuda.so.1; see docs/gpu.md";
    CudaDriver driver = CudaDriver.find().orElseThrow(() -> new GpuException(noDriver, false));
    toolkit().require();
    choose(math);
    applyLogLevel();
    CudaDriver.Model model = driver.require(gpu);
    if (System.getenv(KernelCache.VARIABLE) == null) {
      CLibrary.setVariable(KernelCache.VARIABLE, KERNELS.add(NativeCache.require(), model));
    }
    return model;
  }

  /** Checks the GPU of a session, and lets TensorFlow open it until the process ends. */
  public static CudaDriver.Model open(SessionSettings session, GpuMath math) throws GpuException {
    CudaDriver.Model model = prepare(session.device(), math);
    if (!Devices.finds(session)) {
      throw new GpuException(IGNORED, false);
    }
    return model;
  }

  /**
   * Passes TF_CPP_MIN_LOG_LEVEL on to Abseil, which ignores it. Each new session would otherwise
   * print a line for each GPU into the progress display.
   */
  private static void applyLogLevel() {
    if (NativeLog.hidesInfo()) {
      var _ = loadTensorFlow();
      NativeLibrary framework = NativeLibrary.getInstance("libtensorflow_framework.so.2");
      framework
          .getFunction("_ZN4absl12lts_2023080214SetMinLogLevelENS0_18LogSeverityAtLeastE")
          .invokeVoid(new Object[] {1}); // warnings and errors
      // XLA first tries to read a cached program as text, which protobuf would report as an error.
      framework
          .getFunction("_ZN6google8protobuf11LogSilencerC1Ev")
          .invokeVoid(new Object[] {new byte[8]});
    }
  }
}
