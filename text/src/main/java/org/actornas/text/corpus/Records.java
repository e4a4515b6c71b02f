package org.actornas.text.corpus;

import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.function.Consumer;
import org.actornas.text.chat.Turn;

/** A reader of records that each have a text: {@link JsonRecords} or {@link TableRecords}. */
interface Records {
  /** The most fields or columns that a message names. */
  int SHOWN_FIELDS = 10;

  /**
   * Passes the text of each record to {@code texts} as it arrives.
   *
   * @throws CorpusException if a record has no text
   */
  default void read(Reader characters, Consumer<String> texts) throws IOException {
    read(characters, texts, _ -> {});
  }

  /** Also passes the messages of each conversation to {@code messages}, just before its text. */
  void read(Reader characters, Consumer<String> texts, Consumer<List<Turn>> messages)
      throws IOException;

  /** Whether {@link #read} has met a conversation. */
  boolean hasConversations();
}
