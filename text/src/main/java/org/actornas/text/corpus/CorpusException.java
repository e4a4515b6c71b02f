package org.actornas.text.corpus;

import java.io.EOFException;
import java.io.IOException;
import java.util.Optional;
import java.util.zip.ZipException;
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
    String message =
        switch (e) {
          case InvalidTextException _ -> e.getMessage() + ".";
          case ZipException _, EOFException _ ->
              name
                  + " is not a complete gzip file. Copy it again, or remove .gz from its name if it is unpacked.";
          default -> "cannot read " + name + ": " + e;
        };
    return new CorpusException(message, e);
  }

  /** Adds the {@linkplain Corpus#doubt doubt} about the text, which may be the real cause. */
  public CorpusException with(Optional<String> doubt) {
    return doubt.map(text -> new CorpusException(getMessage() + " " + text, this)).orElse(this);
  }
}
