package org.actornas.search;

import com.typesafe.config.ConfigFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.actornas.tensorflow.Gpus;

/**
 * Loads TensorFlow and the defaults of Akka on another thread, while a command reads its
 * configuration and its corpus.
 */
public final class Preloading implements AutoCloseable {
  private final CompletableFuture<?> tensorFlow =
      CompletableFuture.supplyAsync(Gpus::loadTensorFlow);

  public Preloading() {
    // load with the caller's class loader, because Typesafe Config caches the defaults per loader
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    var unused = tensorFlow.thenRunAsync(() -> ConfigFactory.defaultReference(loader));
  }

  /** Waits until TensorFlow is loaded. Rethrows any error from loading the library. */
  public void await() {
    try {
      tensorFlow.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /**
   * Waits for TensorFlow. A process can crash if it exits while a native library is being loaded.
   */
  @Override
  public void close() {
    tensorFlow.exceptionally(failure -> null).join();
  }
}
