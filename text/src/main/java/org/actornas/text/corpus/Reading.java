package org.actornas.text.corpus;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import org.actornas.protocol.log.Labelled;
import org.actornas.text.file.TextFile;

/**
 * The rules by which a text becomes tokens. The same text and rules give the same {@link Corpus} on
 * every machine.
 *
 * @param maxVocabulary how many of the most frequent tokens to keep, including {@code <unk>} and
 *     {@code <eos>}; 0 for no limit
 * @param textField the field that has the text in JSON records, or the column of a table; empty to
 *     read such a file as plain text
 * @param documents whether each record and each file of a folder ends with a token of its own. It
 *     applies only to raw text
 */
public record Reading(
    int maxVocabulary,
    Tokens tokens,
    String textField,
    boolean documents,
    Listing listing,
    Formats formats,
    Splits splits) {

  /** How a text is divided into the splits. */
  public enum Splits implements Labelled {
    /** As {@link #SPREAD}, and the training split loses the {@link Copies} of the other two. */
    DISTINCT,

    /** Validation and test get passages that are evenly spread over the text. */
    SPREAD,

    /**
     * As {@link #SPREAD}, but a file of words is split in its order. Stored runs depend on this.
     */
    ORDERED
  }

  /** Which forms of text are understood. Only stored runs have others than {@link #STRICT}. */
  public enum Formats implements Labelled {
    /** The {@link #COMPLETE} forms. A text is rejected if a part of it would be changed or lost. */
    STRICT,

    /**
     * Also tables under any name, one meaning of quotes in a whole table, and all turns of a
     * record.
     */
    COMPLETE,
    /**
     * Also tables in a folder, more forms of conversations, null texts, and a few invalid bytes.
     * Stored runs depend on these rules.
     */
    EXTENDED,
    /**
     * Plain text, and JSON records with a text or with messages. Every field "text" within a part
     * of a message counts. Stored runs depend on these rules.
     */
    BASIC
  }

  /** Which files of a folder are raw text. */
  public enum Listing implements Labelled {
    /** The files that Git tracks, and those that are neither hidden nor ignored. */
    GIT,
    /**
     * The files that are neither hidden nor ignored by a rule of the repository, whether tracked or
     * not. Files of conversations are left out. Stored runs depend on these rules.
     */
    GITIGNORE,
    /** All files outside {@code .git}. */
    ALL
  }

  /** For a text that is not split, or whose splits may repeat each other. */
  public Reading(
      int maxVocabulary,
      Tokens tokens,
      String textField,
      boolean documents,
      Listing listing,
      Formats formats) {
    this(maxVocabulary, tokens, textField, documents, listing, formats, Splits.ORDERED);
  }

  public Reading(int maxVocabulary, Tokens tokens, String textField) {
    this(maxVocabulary, tokens, textField, false, Listing.GIT);
  }

  public Reading(
      int maxVocabulary, Tokens tokens, String textField, boolean documents, Listing listing) {
    this(maxVocabulary, tokens, textField, documents, listing, Formats.STRICT);
  }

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

  /** The rules for a copy that has only the files which these rules have chosen. */
  public Reading ofCopy() {
    return listing == Listing.GIT
        ? new Reading(maxVocabulary, tokens, textField, documents, Listing.ALL, formats, splits)
        : this;
  }

  /** These rules with another limit on the vocabulary. */
  public Reading withVocabulary(int most) {
    return new Reading(most, tokens, textField, documents, listing, formats, splits);
  }

  /** Whether at least the extended formats are understood. */
  public boolean isExtended() {
    return formats != Formats.BASIC;
  }

  /** Whether all forms of text are understood. */
  public boolean isComplete() {
    return formats == Formats.COMPLETE || isStrict();
  }

  boolean isStrict() {
    return formats == Formats.STRICT;
  }

  /** Opens a file of a training text. */
  BufferedReader open(Path file) throws IOException {
    return TextFile.open(file, keepsMarks(), isExtended() && !isStrict());
  }

  /** Whether the byte order marks inside joined files are a part of the text. */
  boolean keepsMarks() {
    return isRaw() || tokens == Tokens.ASCII_WORDS;
  }

  /**
   * Rejects a text that would not be read as the user intends. A stored run with earlier formats
   * keeps its text.
   *
   * @throws CorpusException with the fault as its message
   */
  void reject(String fault) {
    if (isStrict()) {
      throw new CorpusException(fault);
    }
  }

  /** Whether the user has named a field other than the default one. */
  boolean hasOwnField() {
    return !textField.isEmpty() && !textField.equals("text");
  }

  /** A user who names a field of their own must learn that a record lacks it. */
  boolean readsAllConversations() {
    return isExtended() && (textField.equals("text") || textField.equals("messages"));
  }

  public boolean isRaw() {
    return tokens == Tokens.SUBWORDS;
  }

  /** The default rules, with a vocabulary of the given size. */
  public static Reading words(int maxVocabulary) {
    return new Reading(maxVocabulary, Tokens.WORDS, "text");
  }
}
