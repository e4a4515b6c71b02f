package org.actornas.text.corpus;

import java.io.IOException;
import java.util.Optional;
import org.actornas.text.file.InvalidTextException;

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

  static CorpusException unreadable(String name, IOException e) {
    return new CorpusException(
        e instanceof InvalidTextException ? e.getMessage() + "." : "cannot read " + name + ": " + e,
        e);
  }

  /** Adds the {@linkplain Corpus#doubt doubt} about the text, which may be the real cause. */
  public CorpusException with(Optional<String> doubt) {
    return doubt.map(text -> new CorpusException(getMessage() + " " + text, this)).orElse(this);
  }
}
