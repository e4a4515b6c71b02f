package org.actornas.search.logging;

/**
 * The values that every log line of a process has in common.
 *
 * @param node the name of the process and of its log file
 * @param role {@code core} or {@code worker} on a cluster; {@code local} for a search in one
 *     process
 * @param run the name of the run; empty on a cluster node, which serves many runs. See {@link
 *     RunLogging#workOn}
 */
public record LogOrigin(String node, String role, String run) {}
