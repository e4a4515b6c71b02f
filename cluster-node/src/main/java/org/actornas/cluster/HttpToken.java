package org.actornas.cluster;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.actornas.checkpoint.GitIgnores;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.config.ClusterConfig;
import org.actornas.search.text.FailureText;
import org.actornas.web.AccessToken;

/**
 * Finds the cluster's token for a node: in its configuration, else in {@value #VARIABLE}, else in
 * its folder. A core node creates that file.
 */
public final class HttpToken {
  /** The token file in a core node's folder. Only the file's owner can read it. */
  public static final String FILE = "http-token";

  /** The environment variable with the token. */
  public static final String VARIABLE = "NAS_TOKEN";

  private static final Duration POLL = Duration.ofMillis(250);

  private final ClusterConfig node;
  private final String configured;
  private final String exported;
  private final Path file;

  public HttpToken(ClusterConfig node, Map<String, String> environment) {
    this.node = node;
    this.configured = node.access().http().token();
    this.exported = environment.getOrDefault(VARIABLE, "").strip();
    this.file = node.storage().directory().resolve(FILE).toAbsolutePath();
  }

  /** The key, the variable or the file that has the token. */
  String source() {
    if (!configured.isEmpty()) {
      return "nas.cluster.http.token";
    }
    return exported.isEmpty() ? file.toString() : VARIABLE;
  }

  /**
   * Lets a worker node wait for a core node that starts in the same folder. If the token does not
   * appear, {@link #read} says so.
   *
   * @param waits receives the reason, if the node must wait
   */
  public void await(Duration patience, Consumer<String> waits) throws InterruptedException {
    if (!node.access().tls().enabled() && isMissing()) {
      waits.accept(
          "%s. It waits %d seconds for that file".formatted(missing(), patience.toSeconds()));
      long start = System.nanoTime();
      while (isMissing() && System.nanoTime() - start < patience.toNanos()) {
        Thread.sleep(POLL);
      }
    }
  }

  private boolean isMissing() {
    return !node.isCore()
        && configured.isEmpty()
        && exported.isEmpty()
        && file.toFile().length() == 0;
  }

  private String missing() {
    return "a worker node needs the cluster's token, but %s is not set, and there is none in %s"
        .formatted(VARIABLE, file);
  }

  /**
   * @throws SearchFailedException if a worker node has no token, or if the token is too weak
   */
  AccessToken read() throws SearchFailedException {
    if (!configured.isEmpty()) {
      return new AccessToken(configured);
    }
    if (isMissing()) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "%s. Set %s to the token of the core node, which its line page-served locates"
              .formatted(missing(), VARIABLE));
    }
    String text = exported.isEmpty() ? stored() : exported;
    if (!ClusterConfig.Http.isToken(text)) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "%s has %d characters. A token needs at least 16 letters and digits, and no spaces"
              .formatted(source(), text.length()));
    }
    return new AccessToken(text);
  }

  private String stored() throws SearchFailedException {
    try {
      if (node.isCore()) {
        create();
      }
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "the token in nas.cluster.directory can't be used: " + FailureText.of(e),
          e);
    }
  }

  private void create() throws IOException {
    Files.createDirectories(node.storage().directory());
    try {
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.writeString(file, AccessToken.random().text() + "\n");
      Path folder = node.storage().directory().toRealPath();
      if (!Path.of("").toRealPath().startsWith(folder)) { // that would hide the user's own files
        GitIgnores.hide(folder);
      }
    } catch (FileAlreadyExistsException known) {
      // the node keeps the token of its last start
    }
  }
}
