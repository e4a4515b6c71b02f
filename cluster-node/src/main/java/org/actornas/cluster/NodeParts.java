package org.actornas.cluster;

import org.actornas.cluster.log.LogOutbox;
import org.actornas.cluster.metrics.NodeMetrics;
import org.actornas.search.kept.KeptTrials;

/**
 * The parts of a node that outlive its actors, which a worker node starts anew when it loses its
 * cluster.
 */
public record NodeParts(NodeMetrics metrics, LogOutbox log, KeptTrials trials) {}
