package org.actornas.tensorflow;

import static org.tensorflow.internal.c_api.global.tensorflow.TF_CloseSession;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeleteDeviceList;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeleteGraph;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeleteSession;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeleteSessionOptions;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeleteStatus;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeviceListCount;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_DeviceListName;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_NewGraph;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_NewSession;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_NewSessionOptions;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_NewStatus;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_SessionListDevices;
import static org.tensorflow.internal.c_api.global.tensorflow.TF_SetConfig;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.bytedeco.javacpp.BytePointer;
import org.tensorflow.Graph;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.internal.c_api.TF_DeviceList;
import org.tensorflow.internal.c_api.TF_Graph;
import org.tensorflow.internal.c_api.TF_Session;
import org.tensorflow.internal.c_api.TF_SessionOptions;
import org.tensorflow.internal.c_api.TF_Status;
import org.tensorflow.op.Ops;

/** The devices that TensorFlow finds on this machine. */
public final class Devices {
  private Devices() {}

  /**
   * Whether TensorFlow has the device of a session. Otherwise it would silently use the CPU. Only
   * the C API lists devices.
   */
  static boolean finds(SessionSettings settings) {
    var _ = Gpus.loadTensorFlow();
    byte[] config = settings.config().toByteArray();
    TF_Status status = TF_NewStatus();
    TF_Graph graph = TF_NewGraph();
    TF_SessionOptions options = TF_NewSessionOptions();
    try (BytePointer configBytes = new BytePointer(config)) {
      TF_SetConfig(options, configBytes, config.length, status);
      status.throwExceptionIfNotOK();
      TF_Session session = TF_NewSession(graph, options, status);
      status.throwExceptionIfNotOK();
      try {
        TF_DeviceList devices = TF_SessionListDevices(session, status);
        status.throwExceptionIfNotOK();
        try {
          return IntStream.range(0, TF_DeviceListCount(devices))
              .mapToObj(i -> TF_DeviceListName(devices, i, status).getString())
              .anyMatch(name -> name.endsWith(settings.device().tensorFlowName()));
        } finally {
          TF_DeleteDeviceList(devices);
        }
      } finally {
        TF_CloseSession(session, status);
        TF_DeleteSession(session, status);
      }
    } finally {
      TF_DeleteSessionOptions(options);
      TF_DeleteGraph(graph);
      TF_DeleteStatus(status);
    }
  }

  /**
   * Runs a trivial graph. With TF_CPP_MIN_LOG_LEVEL=0, TensorFlow writes to standard error at the
   * first run of a graph. Call this method before the progress display starts, or the message will
   * garble the display.
   */
  public static void firstRun(SessionSettings settings) {
    try (Graph graph = new Graph();
        Session session = settings.open(graph);
        Feeds run = new Feeds(session);
        Result result = constant(graph, settings).run(run)) {
      if (result.size() != 1) {
        throw new IllegalStateException("TensorFlow does not run a graph of one constant");
      }
    }
  }

  /** Each process has another constant, because a cached program would not start the compiler. */
  private static Computation constant(Graph graph, SessionSettings settings) {
    Ops tf = settings.device().operations(graph);
    int ofProcess =
        Objects.hash(ProcessHandle.current().pid(), ProcessHandle.current().info().startInstant());
    return Computation.of(tf, settings.compiles(), List.of(tf.constant(ofProcess)), List.of());
  }
}
