package org.actornas.web;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/** Finds the files of the web page on the class path. */
public final class Assets {
  /**
   * The content security policy. A browser runs only scripts from the page's own files, and loads
   * nothing from other machines.
   */
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self'"
          + " data: blob:; connect-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors"
          + " 'none'";

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=UTF-8",
          "css", "text/css; charset=UTF-8",
          "js", "text/javascript; charset=UTF-8",
          "svg", "image/svg+xml");

  /** Maps each library file to its artifact and its path within that artifact. */
  private static final Map<String, Library> LIBRARIES =
      Map.of(
          "preact.js",
              new Library(
                  "org.mvnpm/htm",
                  "/META-INF/resources/_static/htm/%s/preact/standalone.module.js"),
          "echarts.js",
              new Library(
                  "org.webjars.npm/echarts",
                  "/META-INF/resources/webjars/echarts/%s/dist/echarts.min.js"));

  private record Library(String artifact, String path) {
    /** Returns the file's resource path, which includes the library's version. */
    String resource() throws IOException {
      Properties maven = new Properties();
      try (InputStream in =
          Assets.class.getResourceAsStream("/META-INF/maven/" + artifact + "/pom.properties")) {
        if (in == null) {
          throw new IOException(artifact + " is not on the class path");
        }
        maven.load(in);
      }
      return path.formatted(maven.getProperty("version"));
    }
  }

  /** A file and its media type. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Asset(String type, byte[] content) {}

  private Assets() {}

  /**
   * Returns a file with the policy that lets it run only this server's scripts; empty if there is
   * no such file.
   */
  public static Optional<HttpResponse> response(String name) throws IOException {
    return named(name)
        .map(
            asset ->
                Requests.file(asset.type(), asset.content())
                    .addHeader(RawHeader.create("Content-Security-Policy", POLICY)));
  }

  /** Finds a file by its name; empty if the page has no such file. */
  static Optional<Asset> named(String name) throws IOException {
    String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
    if (type == null || !name.matches("[a-z0-9-]+\\.[a-z]+")) {
      return Optional.empty();
    }
    Library library = LIBRARIES.get(name);
    try (InputStream in =
        Assets.class.getResourceAsStream(library == null ? name : library.resource())) {
      return in == null ? Optional.empty() : Optional.of(new Asset(type, in.readAllBytes()));
    }
  }
}
