package org.actornas.transfer;

import java.net.ProtocolException;

/** Thrown if a worker presents the key of another store, or no key. */
final class WrongKeyException extends ProtocolException {
  WrongKeyException() {
    super("the peer presents a wrong key; a worker of a former leader does so for some seconds");
  }
}
