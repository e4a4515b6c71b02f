package org.actornas.analysis.evidence;

import java.util.Map;

/**
 * Describes how a run was made, for readers who want to repeat or check it.
 *
 * @param corpus the name and the sizes of the corpus, in a few words
 * @param facts the run's metadata, such as the seed, code version and machine, in display order
 * @param configuration the text of the run's config.conf
 */
public record Provenance(String corpus, Map<String, String> facts, String configuration) {}
