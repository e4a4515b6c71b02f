package org.actornas.cluster.client;

import java.net.URI;
import java.util.Optional;

/**
 * The bearer token for requests to a core node.
 *
 * @param value the token; empty if none was found
 * @param source the file or environment variable that supplied the token. If no token was found,
 *     this is the file that should contain it
 */
public record Token(Optional<String> value, String source) {
  /** Explains to the user that the token is wrong or missing. */
  String rejection(URI node) {
    return value.isPresent()
        ? ("%s rejects the token of %s. The token of a core node is nas.cluster.http.token, or the"
                + " file http-token in its nas.cluster.directory. --token-file FILE or NAS_TOKEN"
                + " gives it")
            .formatted(node, source)
        : ("%s needs its token, but there is no file %s, and NAS_TOKEN is not set. A core"
                + " node has its token in the file http-token in its nas.cluster.directory."
                + " --token-file FILE names such a file")
            .formatted(node, source);
  }
}
