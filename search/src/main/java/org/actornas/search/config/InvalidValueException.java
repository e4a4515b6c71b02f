package org.actornas.search.config;

/** Reports an invalid value with a more specific message than the key's default one. */
final class InvalidValueException extends RuntimeException {
  InvalidValueException(String mistake) {
    super(mistake);
  }
}
