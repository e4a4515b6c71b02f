package org.actornas.web;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;

/** Presents the token of a {@link WebServer}. */
public final class WebClient {
  private WebClient() {}

  static HttpRequest request(WebServer server, String path) {
    return HttpRequest.newBuilder(URI.create(server.address() + path))
        .header("Authorization", "Bearer " + server.token().text())
        .build();
  }

  /** Writes the token to a file in a folder, and returns the option of nas that names the file. */
  public static String tokenOption(WebServer server, Path folder) throws IOException {
    Path file = Files.createTempFile(folder, "token", "");
    return "--token-file=" + Files.writeString(file, server.token().text());
  }
}
