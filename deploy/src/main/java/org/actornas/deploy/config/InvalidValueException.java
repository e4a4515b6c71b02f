package org.actornas.deploy.config;

/** Reports an invalid value when the key's default error message would not help. */
final class InvalidValueException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  InvalidValueException(String mistake) {
    super(mistake);
  }
}
