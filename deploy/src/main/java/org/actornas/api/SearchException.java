package org.actornas.api;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A search could not begin or has failed. The message says why, and how to fix the problem. */
public final class SearchException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient @Nullable SearchResult closest;

  SearchException(Throwable cause) {
    super(String.valueOf(cause.getMessage()), cause);
    this.closest = cause instanceof SearchException earlier ? earlier.closest : null;
  }

  SearchException(String message, SearchResult closest) {
    super(message);
    this.closest = closest;
  }

  /** The result of a search that has failed only because no trial meets its constraints. */
  public Optional<SearchResult> closest() {
    return Optional.ofNullable(closest);
  }
}
