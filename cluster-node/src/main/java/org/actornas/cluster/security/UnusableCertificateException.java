package org.actornas.cluster.security;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A file with a key or a certificate can't be used. The message names the file. */
public final class UnusableCertificateException extends Exception {
  private final TlsFile part;

  UnusableCertificateException(Path file, TlsFile part, String problem, @Nullable Throwable cause) {
    super(file + ": " + problem, cause);
    this.part = part;
  }

  /** Which of the TLS files is unusable. */
  public TlsFile part() {
    return part;
  }
}
