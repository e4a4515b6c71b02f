/** Serializes inter-node messages with protobuf, for Akka. */
@NullMarked
package org.actornas.protocol.serialization;

import org.jspecify.annotations.NullMarked;
