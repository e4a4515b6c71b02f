package org.actornas.tensorflow;

/** Where XLA compiles the steps of the language model and of the policy. */
public enum Compile {
  /** On GPUs. A CPU is faster without. */
  AUTO,
  ALWAYS,
  NEVER;

  public boolean on(Device device) {
    return this == AUTO ? device.isGpu() : this == ALWAYS;
  }
}
