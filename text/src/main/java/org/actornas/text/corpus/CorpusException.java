package org.actornas.text.corpus;

import java.util.Optional;

/**
 * Thrown for a corpus that cannot be used. The message names the file or folder, the line if there
 * is one, and the remedy.
 */
public class CorpusException extends RuntimeException {
  public CorpusException(String message) {
    super(message);
  }

  public CorpusException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Adds the {@linkplain Corpus#doubt doubt} about the text, which may be the real cause. */
  public CorpusException with(Optional<String> doubt) {
    return doubt.map(text -> new CorpusException(getMessage() + " " + text, this)).orElse(this);
  }
}
