package org.actornas.tensorflow;

import org.tensorflow.Graph;
import org.tensorflow.Session;
import org.tensorflow.proto.ConfigProto;
import org.tensorflow.proto.GPUOptions;
import org.tensorflow.proto.GraphOptions;
import org.tensorflow.proto.RewriterConfig;

/**
 * The settings for TensorFlow sessions.
 *
 * @param device the device on which the graph's operations run
 * @param intraOpThreads how many threads one operation may use. TensorFlow fixes this number for
 *     the whole process when the first session opens
 * @param interOpThreads how many operations may run at once in a session. If it is 1 and the device
 *     is the CPU, operations run on the thread that calls the session. Otherwise the session gets
 *     its own thread pool. With TensorFlow's shared default pool, sessions would block each other.
 *     On a CPU, the language model divides each minibatch among these threads, which changes the
 *     rounding
 * @param precision the precision of the language model. Other graphs always use float32
 * @param compile where XLA compiles the steps of the language model and of the policy
 */
public record SessionSettings(
    Device device, int intraOpThreads, int interOpThreads, Precision precision, Compile compile) {
  /**
   * Makes TensorFlow run operations on the thread that calls the session. Any negative thread count
   * has this effect.
   */
  private static final int IN_CALLERS_THREAD = -1;

  public SessionSettings {
    if (intraOpThreads < 1 || interOpThreads < 1) {
      throw new IllegalArgumentException(
          "threads must be at least 1, but are %d (intra) and %d (inter)"
              .formatted(intraOpThreads, interOpThreads));
    }
  }

  /** Creates settings that compile only for a GPU. */
  public SessionSettings(
      Device device, int intraOpThreads, int interOpThreads, Precision precision) {
    this(device, intraOpThreads, interOpThreads, precision, Compile.AUTO);
  }

  /** Creates settings for float32. */
  public SessionSettings(Device device, int intraOpThreads, int interOpThreads) {
    this(device, intraOpThreads, interOpThreads, Precision.FLOAT32);
  }

  /**
   * Whether operations run on the calling thread. Always false on a GPU, where CPU and GPU
   * operations must run concurrently.
   */
  private boolean usesCaller() {
    return interOpThreads == 1 && !device.isGpu();
  }

  /**
   * Returns CPU-only settings that run all operations on the calling thread. This is fastest for
   * small models.
   */
  public static SessionSettings singleThreaded() {
    return new SessionSettings(Device.CPU, 1, 1);
  }

  /**
   * Returns these settings with one operation at a time. TensorFlow's automatic gradients need this
   * to add their terms in a repeatable order.
   */
  public SessionSettings sequential() {
    return new SessionSettings(device, intraOpThreads, 1, precision, compile);
  }

  /** Returns these settings for shared weights that train and score so many minibatches. */
  public SessionSettings forSteps(long steps) {
    return new SessionSettings(
        device, intraOpThreads, interOpThreads, precision, compile.forSteps(steps));
  }

  public boolean compiles() {
    return compile.on(device);
  }

  /**
   * Opens a session on a graph. The caller must close the session. The session allocates GPU memory
   * on demand. TensorFlow's graph optimizer, Grappler, is off. Grappler delays the first run by
   * seconds and does not speed up these graphs.
   */
  public Session open(Graph graph) {

    NativeLog.skipFirstLines(this);
    return new Session(graph, config());
  }

  /**
   * Opens a session on a graph whose weights are constants. All that depends only on them is
   * computed once. By default, TensorFlow computes a result of more than 10 MB in each run.
   */
  public Session openFrozen(Graph graph) {
    NativeLog.skipFirstLines(this);
    ConfigProto.Builder config = config().toBuilder();
    config
        .getGraphOptionsBuilder()
        .getOptimizerOptionsBuilder()
        .setMaxFoldedConstantInBytes(1L << 30);
    return new Session(graph, config.build());
  }

  ConfigProto config() {
    ConfigProto.Builder config =
        ConfigProto.newBuilder()
            .setIntraOpParallelismThreads(intraOpThreads)
            .setInterOpParallelismThreads(usesCaller() ? IN_CALLERS_THREAD : interOpThreads)
            .setUsePerSessionThreads(!usesCaller())
            .setAllowSoftPlacement(true)
            .setGpuOptions(GPUOptions.newBuilder().setAllowGrowth(true))
            .setGraphOptions(
                GraphOptions.newBuilder()
                    .setRewriteOptions(RewriterConfig.newBuilder().setDisableMetaOptimizer(true)));
    if (device.isGpu()) {
      config.getGpuOptionsBuilder().setVisibleDeviceList(OpenGpus.OF_PROCESS.listWith(device));
    } else {
      // Hide the GPUs, or TensorFlow would use them for operations that specify no device.
      config.putDeviceCount("GPU", 0);
    }
    return config.build();
  }
}
