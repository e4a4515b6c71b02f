package org.actornas.protocol.work;

/** A trial that a worker keeps running while its search has no leader. */
public record Claim(long task, String worker) {}
