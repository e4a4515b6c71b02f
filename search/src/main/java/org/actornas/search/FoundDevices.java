package org.actornas.search;

import java.util.List;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.config.SearchConfig;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Devices;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tensorflow.TensorFlow;

/** Checks which devices TensorFlow finds on this machine. */
public final class FoundDevices {
  private static final Logger LOG = LoggerFactory.getLogger(FoundDevices.class);

  private FoundDevices() {}

  /**
   * Checks that the devices of the configuration exist.
   *
   * @param config the settings with all defaults resolved
   * @throws SearchFailedException if this machine lacks one of the devices
   */
  public static void require(SearchConfig config) throws SearchFailedException {
    List<Device> found = Devices.find(config.session(Device.CPU));
    Devices.firstRun(config.session(Device.CPU));
    List<Device> used = config.workers().devices();
    LogEvent.DEVICES_FOUND.log(
        LOG,
        found,
        used,
        config.threads().intraOp(),
        config.threads().interOp(),
        TensorFlow.version());
    for (Device device : config.tensorFlowDevices()) {
      if (!found.contains(device)) {
        throw new SearchFailedException(
            Reason.CONFIGURATION,
            "nas.workers.devices names %s, but TensorFlow finds only %s on this machine%s"
                .formatted(
                    device,
                    found,
                    device.isGpu() ? " (a GPU needs the build with -Pgpu and its driver)" : ""));
      }
    }
  }
}
