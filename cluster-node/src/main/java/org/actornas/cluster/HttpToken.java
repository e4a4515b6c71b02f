package org.actornas.cluster;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.actornas.web.AccessToken;

/** Keeps the token of a cluster in a file. */
public final class HttpToken {
  /** The token file in a core node's folder. Only the file's owner can read it. */
  public static final String FILE = "http-token";

  private HttpToken() {}

  /** Reads the token from its file in a folder, or creates the file. */
  static AccessToken kept(Path folder) throws IOException {
    Path file = Files.createDirectories(folder).resolve(FILE);
    try {
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.writeString(file, AccessToken.random().text() + "\n");
    } catch (FileAlreadyExistsException known) {
      // the file exists: read it
    }
    String token = Files.readString(file).strip();
    if (token.isEmpty()) {
      throw new IOException(file + " is empty; remove it, and a new one is made");
    }
    return new AccessToken(token);
  }
}
