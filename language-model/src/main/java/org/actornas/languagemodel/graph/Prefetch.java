package org.actornas.languagemodel.graph;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.function.BiFunction;
import org.actornas.languagemodel.form.Parts;
import org.actornas.text.corpus.Minibatch;

/**
 * Prepares a minibatch on other threads, while the device computes the one before. A wrong
 * announcement costs only time. Not thread-safe.
 */
final class Prefetch<T> {
  /** The next minibatch is announced before the present one is taken. */
  private static final int MOST = 2;

  /** The common pool leaves out one core, for a caller that helps. This caller only waits. */
  private static final ForkJoinPool THREADS = new ForkJoinPool();

  private final BiFunction<Minibatch, Parts, T> preparation;
  private final Deque<Announced<T>> announced = new ArrayDeque<>();

  private record Announced<T>(Minibatch minibatch, Parts used, ForkJoinTask<T> result) {}

  Prefetch(BiFunction<Minibatch, Parts, T> preparation) {
    this.preparation = preparation;
  }

  void announce(Minibatch minibatch, Parts used) {
    if (announced.size() == MOST) {
      announced.removeFirst();
    }
    announced.add(
        new Announced<>(minibatch, used, THREADS.submit(() -> preparation.apply(minibatch, used))));
  }

  /** Waits for the values of an announced minibatch, or else computes them. */
  T take(Minibatch minibatch, Parts used) {
    return announced.stream()
        .filter(one -> one.used.equals(used) && one.minibatch.isSame(minibatch))
        .findFirst()
        .map(one -> one.result.join())
        .orElseGet(() -> preparation.apply(minibatch, used));
  }
}
