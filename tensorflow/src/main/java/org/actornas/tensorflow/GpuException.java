package org.actornas.tensorflow;

/** TensorFlow cannot use a GPU. The message names the cause and the remedy. */
public final class GpuException extends Exception {
  private final boolean isTemporary;

  GpuException(String message, boolean isTemporary) {
    super(message);
    this.isTemporary = isTemporary;
  }

  /** Whether the cause can go away by itself, as when another program frees the GPU. */
  public boolean isTemporary() {
    return isTemporary;
  }
}
