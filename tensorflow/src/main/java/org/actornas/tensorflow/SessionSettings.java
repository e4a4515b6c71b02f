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
 *     is the CPU, operations run on the thread that calls the session. Otherwise the session has
 *     its own threads, because sessions that share TensorFlow's default pool block each other
 */
public record SessionSettings(Device device, int intraOpThreads, int interOpThreads) {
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

  /**
   * Whether operations run on the calling thread. This does not work for a GPU, because its graph
   * also has operations on the CPU, which must run at the same time.
   */
  private boolean usesCaller() {
    return interOpThreads == 1 && !device.isGpu();
  }

  /**
   * Settings with which all operations run on the CPU, on the calling thread. This is fastest for
   * small models.
   */
  public static SessionSettings singleThreaded() {
    return new SessionSettings(Device.CPU, 1, 1);
  }

  /**
   * Opens a session on a graph. The caller must close the session. GPU memory grows as needed.
   * TensorFlow's graph optimizer, Grappler, is off. It takes seconds at the first run and does not
   * make the graphs of this program faster.
   */
  public Session open(Graph graph) {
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
    if (!device.isGpu()) {
      // otherwise operations without a device would run on a GPU of this machine
      config.putDeviceCount("GPU", 0);
    }
    return new Session(graph, config.build());
  }
}
