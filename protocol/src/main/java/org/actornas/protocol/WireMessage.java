package org.actornas.protocol;

/**
 * A message that can be sent to another node. Each type needs a protobuf message and a manifest in
 * {@code WireSerializer}.
 */
public interface WireMessage {}
