package org.actornas.analysis.evidence;

import org.actornas.protocol.status.UnknownWords;

/**
 * Statistics of a run's corpus.
 *
 * @param vocabulary number of words
 * @param unigramPerplexity the perplexity of a model that knows only word frequencies, on the
 *     validation split
 */
public record CorpusEvidence(int vocabulary, double unigramPerplexity, UnknownWords unknownWords) {}
