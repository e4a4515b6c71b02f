package org.actornas.search.problem;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.actornas.checkpoint.Sha256;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.StrategyReference;

/** Hashes the code of a user's strategy. */
final class StrategyHash {
  private StrategyHash() {}

  static Optional<String> of(StrategyReference own, Path start) {
    String path = own.source().replace('.', '/');
    try {
      if (own.language() == StrategyName.PYTHON) {
        return Optional.of(
            Sha256.brief(Files.readAllBytes(start.resolve(own.file().orElse(path + ".py")))));
      }
      URL type = StrategyHash.class.getResource("/" + path + ".class");
      return type == null ? Optional.empty() : Optional.of(ofClass(type));
    } catch (IOException e) {
      return Optional.empty(); // loading the strategy explains what is missing
    }
  }

  /** Leaves out what differs between builds of a jar: times, the order of files, and META-INF. */
  static String ofClass(URL type) throws IOException {
    URLConnection connection = type.openConnection();
    connection.setUseCaches(false);
    if (!(connection instanceof JarURLConnection inJar)) {
      try (InputStream file = connection.getInputStream()) {
        return Sha256.brief(file.readAllBytes());
      }
    }
    Map<String, String> hashes = new TreeMap<>();
    try (JarFile jar = inJar.getJarFile()) {
      for (JarEntry entry : jar.stream().toList()) {
        if (!entry.isDirectory() && !entry.getName().startsWith("META-INF/")) {
          hashes.put(entry.getName(), Sha256.brief(jar.getInputStream(entry).readAllBytes()));
        }
      }
    }
    return Sha256.brief(hashes.toString().getBytes(StandardCharsets.UTF_8));
  }
}
