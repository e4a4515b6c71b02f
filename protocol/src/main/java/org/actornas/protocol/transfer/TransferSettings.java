package org.actornas.protocol.transfer;

import java.time.Duration;
import java.util.Optional;

/**
 * Limits of transfers. Both ends use the same limits.
 *
 * @param memoryBytes the memory that a server may use for pushes that the store has not answered.
 *     Further pushes wait. Both ends reject a message that is larger than this limit, so the limit
 *     must be at least the size of all shared weights: 4 bytes for each value
 * @param silence how long a peer may be silent in the middle of a message before the server closes
 *     the connection. The server may take up to twice as long to notice. A worker also uses this
 *     limit when it connects
 * @param giveUp how long a worker's request may take. Equals the worker's own answer timeout
 * @param retryDelay the time between a failed attempt to send a request and the next attempt
 * @param tls the certificates for TLS 1.3; empty for connections without TLS
 */
public record TransferSettings(
    long memoryBytes,
    Duration silence,
    Duration giveUp,
    Duration retryDelay,
    Optional<TlsContexts> tls) {}
