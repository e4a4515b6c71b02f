package org.actornas.tensorflow;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * Chooses the folder to which TensorFlow and JNA unpack their libraries. JavaCPP alone ignores
 * HOME, and uses the current folder for a user who is not in /etc/passwd.
 */
public final class NativeCache {
  private static final String PROPERTY = "org.bytedeco.javacpp.cachedir";

  /** Reports that the cache has no usable folder. The message has the remedy. */
  public static final class UnusableCacheException extends RuntimeException {
    UnusableCacheException(String reason) {
      super(
          "TensorFlow cannot be unpacked: %s. Set NAS_CACHE to the absolute path of a writable folder with %d GB free"
              .formatted(reason, Gpus.isCudaBuild() ? 2 : 1));
    }
  }

  private NativeCache() {}

  /** Chooses the folder, if there is one. Call this before the first use of TensorFlow. */
  public static void choose() {
    try {
      System.setProperty(PROPERTY, folder(System.getenv(), System.getProperties()).toString());
    } catch (UnusableCacheException e) {
      // require() reports this to the commands that need TensorFlow
    }
  }

  /** Chooses and creates the folder. */
  public static Path require() {
    Path folder = folder(System.getenv(), System.getProperties());
    var _ = folder.toFile().mkdirs();
    if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
      throw new UnusableCacheException(folder + " is not a writable folder");
    }
    System.setProperty(PROPERTY, folder.toString());
    // Unlike /tmp, the folder of TensorFlow's library must allow code.
    System.getProperties().putIfAbsent("jna.tmpdir", folder.toString());
    return folder;
  }

  static Path folder(Map<String, String> environment, Properties java) {
    String chosen = java.getProperty(PROPERTY, java.getProperty("org.bytedeco.javacpp.cacheDir"));
    if (chosen != null) {
      return Path.of(chosen);
    }
    String given = environment.getOrDefault("NAS_CACHE", "");
    if (Path.of(given).isAbsolute()) {
      return Path.of(given);
    } else if (!given.isEmpty()) {
      throw new UnusableCacheException("NAS_CACHE is the relative path " + given);
    }
    // bin/nas passes HOME as user.home, so that NAS_JAVA_OPTS can override it
    String variable = java.containsKey("nas.bin") ? "" : environment.getOrDefault("HOME", "");
    for (Path home : List.of(Path.of(variable), Path.of(java.getProperty("user.home", "")))) {
      Path cache = home.resolve(".javacpp/cache");
      if (home.isAbsolute() && Files.isDirectory(home) && isCreatable(cache)) {
        return cache;
      }
    }
    return ownFolderIn(Path.of(java.getProperty("java.io.tmpdir", "/tmp")));
  }

  private static boolean isCreatable(Path folder) {
    return Files.exists(folder, NOFOLLOW_LINKS)
        ? Files.isDirectory(folder) && Files.isWritable(folder)
        : isCreatable(folder.resolveSibling(""));
  }

  /** Creates a folder in which no other user can replace the libraries. */
  private static Path ownFolderIn(Path shared) {
    try {
      Path probe = Files.createTempFile(shared, "nas", null);
      UserPrincipal user = Files.getOwner(probe); // user.name may be "?"
      Files.delete(probe);
      Path folder = shared.resolve("actor-nas-cache-" + user.getName());
      Files.createDirectories(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      if (!Files.getOwner(folder, NOFOLLOW_LINKS).equals(user)) {
        throw new UnusableCacheException(folder + " belongs to another user");
      }
      return folder;
    } catch (IOException e) {
      throw new UnusableCacheException("neither HOME nor " + shared + " is a writable folder");
    }
  }
}
