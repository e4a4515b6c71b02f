package org.actornas.tensorflow;

/**
 * Handles an out-of-memory condition. A standalone process exits. A process that uses actor-nas as
 * a library keeps running.
 */
@FunctionalInterface
public interface ProcessEnd {
  /**
   * Exits the process, or returns and lets the call fail.
   *
   * @param resource the name of the native resource whose call has failed
   * @param failure the exception of the call
   */
  void outOfMemory(String resource, Throwable failure);
}
