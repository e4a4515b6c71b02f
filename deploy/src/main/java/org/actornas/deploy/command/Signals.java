package org.actornas.deploy.command;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/**
 * Handles signals with the JDK's {@code sun.misc.Signal}. A shutdown hook would not be enough: it
 * does not know which signal arrived, and it runs only once. {@code sun.misc.Signal} is called by
 * reflection, because javac warns about its import and no option turns that warning off.
 */
final class Signals {
  private Signals() {}

  /** Restores the previous signal handler. */
  @FunctionalInterface
  interface Before {
    void restore();
  }

  /**
   * Runs an action on a new thread each time a signal arrives. Does nothing if the JVM does not
   * handle the signal, as with -Xrs.
   *
   * @param name the name of the signal without SIG, such as {@code INT}
   */
  static Before handle(String name, Runnable action) {
    try {
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      Object ours =
          Proxy.newProxyInstance(
              handler.getClassLoader(),
              new Class<?>[] {handler},
              (proxy, method, arguments) -> {
                action.run(); // the JDK calls only handle()
                return null;
              });
      @Nullable Object before = set(name, handler, ours);
      return () -> restore(name, handler, before);
    } catch (ReflectiveOperationException unavailable) {
      return () -> {};
    }
  }

  private static void restore(String name, Class<?> handler, @Nullable Object before) {
    try {
      set(name, handler, before);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the handler of SIG" + name + " can't be restored", e);
    }
  }

  private static @Nullable Object set(String name, Class<?> handler, @Nullable Object with)
      throws ClassNotFoundException,
          NoSuchMethodException,
          IllegalAccessException,
          InstantiationException,
          InvocationTargetException {
    Class<?> signal = Class.forName("sun.misc.Signal");
    Object instance = signal.getConstructor(String.class).newInstance(name);
    return signal.getMethod("handle", signal, handler).invoke(null, instance, with);
  }
}
