package org.actornas.cluster;

import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import org.actornas.search.text.FailureText;

/** Explains why a server cannot listen on an address. */
public final class ListenFailure {
  private ListenFailure() {}

  /**
   * Returns the message of the root cause. Supplies a message for an unknown host, because Java
   * gives none.
   */
  public static String text(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root instanceof UnresolvedAddressException || root instanceof UnknownHostException
        ? "unknown host: no address is known for this name"
        : FailureText.of(root);
  }
}
