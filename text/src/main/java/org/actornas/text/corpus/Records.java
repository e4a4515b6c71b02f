package org.actornas.text.corpus;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.Reader;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.actornas.text.file.Table;

/** A reader of records that each have a text: {@link JsonRecords}, or the rows of a table. */
interface Records {
  /** The most fields or columns that a message names. */
  int SHOWN_FIELDS = 10;

  /**
   * Passes the text of each record to {@code texts} as it arrives.
   *
   * @throws CorpusException if a record has no text
   */
  void read(Reader characters, Consumer<String> texts) throws IOException;

  /**
   * Returns a reader of a table's rows; empty if the header has neither the column of the text nor
   * those of a conversation.
   *
   * @param start the first characters of the file
   */
  static Optional<Records> ofTable(String name, String start, Reading reading) {
    String field = reading.textField();
    return Table.find(start, table -> !field.isEmpty() && table.indexOf(field) >= 0)
        .map(table -> ofColumn(name, table, table.indexOf(field)))
        .or(
            () ->
                Table.find(start, table -> Conversation.isPair(fields(table, table.columns())))
                    .filter(any -> reading.readsAllConversations())
                    .map(table -> ofConversations(name, table)));
  }

  /**
   * Returns a reader of a table's rows.
   *
   * @param option the option that names the column, for advice
   * @throws CorpusException if the header lacks the column
   */
  static Records requireTable(String name, String start, Reading reading, String option) {
    return ofTable(name, start, reading)
        .orElseThrow(
            () ->
                new CorpusException(
                    start.isBlank()
                        ? name + " is empty."
                        : "%s is a table without a column '%s'. Its header has %s. Name the column that has the text with %s=NAME."
                            .formatted(name, reading.textField(), header(start), option)));
  }

  private static List<String> header(String start) {
    return Table.find(start, any -> true).stream()
        .flatMap(table -> table.columns().stream())
        .limit(SHOWN_FIELDS)
        .map(column -> column.replaceFirst("(?s)^(.{40}).+", "$1...").replaceAll("\\p{Cc}", " "))
        .toList();
  }

  private static Records ofColumn(String name, Table table, int column) {
    return (characters, texts) -> {
      String title = table.columns().get(column);
      if (table.columns().lastIndexOf(title) != column) {
        throw new CorpusException(
            "%s has several columns '%s'. Rename all but one.".formatted(name, title));
      }
      table.read(name, characters, column + 1, row -> texts.accept(row.get(column)));
    };
  }

  private static Records ofConversations(String name, Table table) {
    return (characters, texts) ->
        table.read(
            name,
            characters,
            table.columns().size(),
            row -> texts.accept(Conversation.ofPair(fields(table, row))));
  }

  private static ObjectNode fields(Table table, List<String> row) {
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    for (int at = 0; at < row.size(); at++) {
      fields.put(table.columns().get(at).toLowerCase(Locale.ROOT), row.get(at));
    }
    return fields;
  }
}
