package org.actornas.recurrent.corpus;

import org.actornas.protocol.log.Labelled;

/**
 * The rules by which a text becomes tokens. The same text and rules give the same {@link Corpus} on
 * every machine.
 *
 * @param maxVocabulary how many of the most frequent tokens to keep, including {@code <unk>} and
 *     {@code <eos>}; 0 for no limit
 * @param textField the field that has the text in a file of JSON records; empty to read such a file
 *     as plain text
 */
public record Reading(int maxVocabulary, Tokens tokens, String textField) {

  /** What a token is. */
  public enum Tokens implements Labelled {
    /** Words, separated by the spaces and line ends of Unicode. */
    WORDS,

    /** The code points of the {@link #WORDS}, with {@code <space>} between two words. */
    CHARACTERS,

    /**
     * Words exactly as they are written, separated by ASCII white space. Only a line feed ends a
     * line. Stored runs depend on these rules, so they must never change.
     */
    ASCII_WORDS,
    /** Byte pairs, which are learned from the raw text and keep all of it. */
    SUBWORDS
  }

  public boolean isRaw() {
    return tokens == Tokens.SUBWORDS;
  }

  /** The default rules, with a vocabulary of the given size. */
  public static Reading words(int maxVocabulary) {
    return new Reading(maxVocabulary, Tokens.WORDS, "text");
  }
}
