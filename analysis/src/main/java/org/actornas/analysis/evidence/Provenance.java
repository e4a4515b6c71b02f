package org.actornas.analysis.evidence;

import java.util.Map;

/**
 * Describes how a run was made, for readers who want to repeat or check it.
 *
 * @param evaluation the data or the program that judged the architectures, in a few words
 * @param facts the run's metadata, such as the seed, code version and machine, in display order
 * @param configuration the text of the run's config.conf
 * @param conditions what the runs of one report must have in common, by a name in the plural
 */
public record Provenance(
    String evaluation,
    Map<String, String> facts,
    String configuration,
    Map<String, String> conditions) {}
