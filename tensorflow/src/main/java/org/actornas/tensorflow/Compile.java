package org.actornas.tensorflow;

import java.time.Duration;

/** Where XLA compiles the steps of the language model and of the policy. */
public enum Compile {
  /** On GPUs, if the work repays the wait. A CPU is faster without. */
  AUTO,
  ALWAYS,
  NEVER;

  /** A model that trains for less time would lose more by the wait than it gains. */
  private static final Duration SHORTEST_TIME = Duration.ofMinutes(1);

  /** Compiling takes about as long as it saves in so many steps of shared weights. */
  private static final long FEWEST_STEPS = 2000;

  /** The choice for a run with a limit on its time, where 0 is no limit. */
  public Compile within(Duration time) {
    return neverIf(time.isPositive() && time.compareTo(SHORTEST_TIME) < 0);
  }

  /** The choice for shared weights that train and score so many minibatches. */
  public Compile forSteps(long steps) {
    return neverIf(steps < FEWEST_STEPS);
  }

  private Compile neverIf(boolean isBrief) {
    return this == AUTO && isBrief ? NEVER : this;
  }

  public boolean on(Device device) {
    return this == AUTO ? device.isGpu() : this == ALWAYS;
  }
}
