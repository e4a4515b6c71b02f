package org.actornas.api;

/** A search could not begin or has failed. The message says why, and how to fix the problem. */
public final class SearchException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  SearchException(Throwable cause) {
    super(String.valueOf(cause.getMessage()), cause);
  }
}
