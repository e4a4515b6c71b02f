package org.actornas.checkpoint;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes SHA-256 hashes as text: 64 hexadecimal digits in lower case. */
public final class Sha256 {
  private Sha256() {}

  public static MessageDigest digest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  /** Completes the hash computation and returns the result as text. The digest is reset. */
  static String text(MessageDigest digest) {
    return HexFormat.of().formatHex(digest.digest());
  }

  static String of(byte[] content) {
    return HexFormat.of().formatHex(digest().digest(content));
  }

  static String of(FileChanges.Content content) {
    MessageDigest digest = digest();
    try {
      content.writeTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text(digest);
  }

  /** Completes a hash, and returns its first 12 digits. */
  public static String brief(MessageDigest digest) {
    return text(digest).substring(0, 12);
  }

  /** Returns the first 12 digits of a hash, which are enough for a name. */
  public static String brief(byte[] content) {
    return of(content).substring(0, 12);
  }
}
