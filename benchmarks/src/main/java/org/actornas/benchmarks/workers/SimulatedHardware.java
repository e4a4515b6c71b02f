package org.actornas.benchmarks.workers;

/**
 * The machines of a simulated cluster. Times are nanoseconds.
 *
 * @param bytesPerNano the rate of the core node's link in each direction
 * @param copyingPerByte the time to move weights between a worker's device and its host
 * @param hasPolicy whether the strategy takes the time of the policy network
 */
record SimulatedHardware(
    long trainingStep,
    long evaluation,
    double bytesPerNano,
    double copyingPerByte,
    boolean hasPolicy,
    MergeCost cost) {
  /** GPUs at the paper's sizes, with 10 Gbit/s at the core node and 10 GB/s to each device. */
  static SimulatedHardware ofGpus(MergeCost cost) {
    return new SimulatedHardware(
        60 * SimulatedLeader.MILLISECOND, 30 * SimulatedLeader.MILLISECOND, 1.25, 0.1, true, cost);
  }
}
