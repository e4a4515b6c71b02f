package org.actornas.analysis.evidence;

import org.actornas.protocol.status.UnknownWords;

/**
 * Statistics of a run's corpus.
 *
 * @param vocabulary the number of words in the vocabulary
 * @param unigramPerplexity the validation perplexity of a model that knows only word frequencies
 */
public record CorpusEvidence(int vocabulary, double unigramPerplexity, UnknownWords unknownWords) {}
