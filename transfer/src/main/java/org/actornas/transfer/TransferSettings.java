package org.actornas.transfer;

import java.time.Duration;
import java.util.Optional;

/**
 * Limits of transfers.
 *
 * @param memoryBytes the server's memory limit for pending pushes. Further pushes wait until memory
 *     is free. A push that is larger than this limit waits until it is the only one
 * @param largestBytes the size above which this end rejects a message. The limit must be at least
 *     the size of all shared weights, at 4 bytes per value
 * @param pieceTimeout how long a peer may take for one piece of a message, at most 1 MiB, before
 *     the server closes the connection. The server may take up to twice as long to notice. A worker
 *     also uses this value as its connect timeout
 * @param giveUp how long a worker's request may take. It equals the time that the worker itself
 *     waits for an answer
 * @param retryDelay the time between a failed attempt to send a request and the next attempt
 * @param tls the certificates for TLS 1.3; empty for connections without TLS
 */
public record TransferSettings(
    long memoryBytes,
    long largestBytes,
    Duration pieceTimeout,
    Duration giveUp,
    Duration retryDelay,
    Optional<TlsContexts> tls) {}
