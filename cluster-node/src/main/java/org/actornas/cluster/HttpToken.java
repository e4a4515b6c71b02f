package org.actornas.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;

/** The token that authorizes HTTP requests that change state. */
public final class HttpToken {
  /** The token file in a core node's folder. Only the file's owner can read it. */
  public static final String FILE = "http-token";

  private static final int BYTES = 24;

  private final byte[] token;

  private HttpToken(String token) {
    this.token = token.getBytes(StandardCharsets.UTF_8);
  }

  /** A token from the configuration. */
  static HttpToken of(String token) {
    return new HttpToken(token);
  }

  /** Reads the token from its file in a folder, or creates the file. */
  static HttpToken kept(Path folder) throws IOException {
    Path file = Files.createDirectories(folder).resolve(FILE);
    byte[] random = new byte[BYTES];
    new SecureRandom().nextBytes(random);
    try {
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.writeString(file, HexFormat.of().formatHex(random) + "\n");
    } catch (FileAlreadyExistsException known) {
      // the file exists: read it
    }
    String token = Files.readString(file).strip();
    if (token.isEmpty()) {
      throw new IOException(file + " is empty; remove it, and a new one is made");
    }
    return new HttpToken(token);
  }

  /** Compares in constant time, so that the response time reveals nothing about the token. */
  boolean is(String given) {
    return MessageDigest.isEqual(token, given.getBytes(StandardCharsets.UTF_8));
  }
}
