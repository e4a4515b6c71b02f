package org.actornas.text.corpus;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.actornas.text.chat.Turn;
import org.actornas.text.file.Table;

/**
 * Reads the rows of a table.
 *
 * @param column that of the text; -1 if each row is a conversation
 */
record TableRecords(Source source, Table table, int column) implements Records {
  /**
   * Input that may be a table.
   *
   * @param file empty for a pipe, which can be read only once
   * @param start its first characters
   * @param option the option that names the column, for advice
   */
  record Source(
      String name,
      Optional<Path> file,
      String start,
      Reading reading,
      String option,
      Consumer<String> doubts) {
    Source(Path file, String start, Reading reading, String option, Consumer<String> doubts) {
      this(
          file.toString(),
          Optional.of(file).filter(Files::isRegularFile),
          start,
          reading,
          option,
          doubts);
    }

    /** Empty if the header has neither the column of the text nor those of a conversation. */
    Optional<Records> find() {
      return withColumn(any -> true).or(() -> withConversations(any -> true));
    }

    /** Like {@link #find} for a name that is not that of a table, so the rows must show one. */
    Optional<Records> recognize() {
      if (!reading.isComplete() || JsonRecords.beginsLikeJson(start)) {
        return Optional.empty();
      }
      if (reading.hasOwnField()) {
        return withColumn(one -> one.isRegular() || one.hasTabs() || one.columns().size() == 1)
            .or(() -> withConversations(Table::isRegular));
      }
      Predicate<Table> isOfExcel = one -> one.isRegular() && one.hasTabs();
      return withColumn(isOfExcel).or(() -> withConversations(isOfExcel));
    }

    /**
     * Finds the column that the user has named, or warns that the input is no table.
     *
     * @throws CorpusException if it is a table without that column
     */
    Optional<Records> named() {
      if (isTable()) {
        return Optional.of(find().orElseThrow(() -> new CorpusException(lack())));
      }
      Optional<Records> found = find();
      if (found.isEmpty()) {
        doubts.accept(
            "%s has no column or field '%s', so it is read as plain text. %s= hides this warning."
                .formatted(name, reading.textField(), option));
      }
      return found;
    }

    /** The records of a training text that the user has named, and that is not JSON. */
    Optional<Records> ofCorpus() {
      if (reading.textField().isEmpty() || !(reading.isComplete() || Table.isNamed(name))) {
        return Optional.empty();
      }
      if (Table.isNamed(name) || reading.hasOwnField()) {
        return named();
      }
      Optional<Records> rows = recognize();
      rows.ifPresent(
          found ->
              doubts.accept(
                  "%s is read as a table%s. %s= reads it as plain text."
                      .formatted(
                          name,
                          found.hasConversations()
                              ? " of conversations"
                              : ", so only its column '%s' counts".formatted(reading.textField()),
                          option)));
      return rows;
    }

    /** Logs and prose may have regular commas too, but no header of short names. */
    boolean isTable() {
      return Table.isNamed(name)
          || Table.find(
                  start,
                  one ->
                      one.isRegular()
                          && one.columns().stream()
                              .allMatch(title -> title.matches("(\\p{L}[\\p{L}\\p{N}_ -]{0,30})?")))
              .isPresent();
    }

    private Optional<Records> withColumn(Predicate<Table> isWanted) {
      String field = reading.textField();
      return Table.find(
              start, one -> !field.isEmpty() && one.indexOf(field) >= 0 && isWanted.test(one))
          .map(one -> new TableRecords(this, one, one.indexOf(field)));
    }

    private Optional<Records> withConversations(Predicate<Table> isWanted) {
      return Table.find(
              start,
              one -> Conversation.isPair(fields(one, one.columns()), reading) && isWanted.test(one))
          .filter(any -> reading.readsAllConversations())
          .map(one -> new TableRecords(this, one, -1));
    }

    private String lack() {
      List<String> header =
          Table.find(start, Table::isRegular).or(() -> Table.find(start, any -> true)).stream()
              .flatMap(one -> one.columns().stream())
              .limit(SHOWN_FIELDS)
              .map(
                  title -> title.replaceFirst("(?s)^(.{40}).+", "$1...").replaceAll("\\p{Cc}", " "))
              .toList();
      return start.isBlank()
          ? name + " is empty."
          : "%s is a table without a column '%s'. Its header has %s. Name the column that has the text with %s=NAME. An empty name reads the file as plain text."
              .formatted(name, reading.textField(), header, option);
    }
  }

  @Override
  public boolean hasConversations() {
    return column < 0;
  }

  @Override
  public void read(Reader characters, Consumer<String> texts, Consumer<List<Turn>> messages)
      throws IOException {
    String name = source.name();
    int needed = hasConversations() ? table.columns().size() : column + 1;
    Table fitted =
        source.reading().isComplete() && source.file().isPresent()
            ? table.fittedTo(source.file().get(), needed, source.doubts())
            : table;
    if (hasConversations()) {
      Consumer<String> doubtful = Conversation.warningOnce(() -> name, source.doubts());
      fitted.read(
          name,
          characters,
          needed,
          row ->
              texts.accept(
                  Conversation.of(fields(table, row), source.reading(), doubtful, messages)
                      .orElseThrow()));
      return;
    }
    String title = table.columns().get(column);
    if (table.columns().lastIndexOf(title) != column) {
      throw new CorpusException(
          "%s has several columns '%s'. Rename all but one.".formatted(name, title));
    }
    fitted.read(name, characters, needed, row -> texts.accept(row.get(column)));
  }

  private static ObjectNode fields(Table table, List<String> row) {
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    for (int at = 0; at < row.size(); at++) {
      fields.put(table.columns().get(at).toLowerCase(Locale.ROOT), row.get(at));
    }
    return fields;
  }
}
