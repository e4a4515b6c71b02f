package org.actornas.tensorflow;

import java.util.function.Supplier;

/**
 * Tells a caller when its thread waits for the compiler. That takes seconds or minutes, in which
 * nothing advances, and it says nothing about the speed of later steps.
 */
public final class Compilations {
  private static final ScopedValue<Observer> OBSERVER = ScopedValue.newInstance();

  /** Is called on the thread that waits. */
  public interface Observer {
    void compilingBegins();

    void compilingEnds();
  }

  private Compilations() {}

  /** Makes a call, and reports each compilation in it. */
  public static <T> T observed(Observer observer, Supplier<T> call) {
    return ScopedValue.where(OBSERVER, observer).call(call::get);
  }

  /** Makes a call that compiles. */
  public static <T> T during(Supplier<T> call) {
    if (!OBSERVER.isBound()) {
      return call.get();
    }
    OBSERVER.get().compilingBegins();
    try {
      return call.get();
    } finally {
      OBSERVER.get().compilingEnds();
    }
  }
}
