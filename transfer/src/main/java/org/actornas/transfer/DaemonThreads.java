package org.actornas.transfer;

import java.util.concurrent.ThreadFactory;

/** Threads for blocking calls. They do not keep the process alive. */
public final class DaemonThreads {
  private DaemonThreads() {}

  public static ThreadFactory named(String name) {
    return task -> {
      Thread thread = new Thread(task, name);
      thread.setDaemon(true);
      return thread;
    };
  }
}
