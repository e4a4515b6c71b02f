package org.actornas.text.corpus;

import java.io.IOException;
import java.io.Reader;
import java.util.function.Consumer;

/** A reader of records that each have a text: {@link JsonRecords} or {@link TableRecords}. */
interface Records {
  /** The most fields or columns that a message names. */
  int SHOWN_FIELDS = 10;

  /**
   * Passes the text of each record to {@code texts} as it arrives.
   *
   * @throws CorpusException if a record has no text
   */
  void read(Reader characters, Consumer<String> texts) throws IOException;

  /** Whether {@link #read} has met a conversation. */
  boolean hasConversations();
}
