package org.actornas.text.corpus;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.text.corpus.Reading.Tokens;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables, conversations and damaged files as training texts. */
class RecordsTest {
  private static final Reading READING = new Reading(300, Tokens.SUBWORDS, "text");
  private static final Reading STORED =
      new Reading(300, Tokens.SUBWORDS, "text", false, Reading.Listing.GIT, Reading.Formats.BASIC);

  @TempDir private Path folder;

  private Path file(String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), content.replace('\'', '"'));
  }

  private String text(String name, String content) throws IOException {
    return new String(RawFile.named(file(name, content), READING, repair -> {}), UTF_8);
  }

  private List<String> folderTexts(Reading reading) {
    return TextFolder.read(folder, reading).texts().stream()
        .map(text -> new String(text, UTF_8))
        .toList();
  }

  private static String prompt(String messages) throws IOException {
    return Conversation.prompt(new JsonMapper().readTree(messages.replace('\'', '"')));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "id,text,stars\n1,'''a'', b\nc',5\n2,,1\n3,d,2",
        "\uFEFFsep=;\r\nid; Text \r\n1,5;'''a'', b\r\nc'\r\n;\r\n\r\n3;d;;\r\n",
        "Reviews,\n\n,text\n1,'''a'', b\nc'\n2,\n,text\n3,d\n",
        "id, text\n1, '''a'', b\nc'\n  \n2, \n3, d\n",
        "text\tid\n'''a'', b\nc'\t1\n\t2\nd\n",
        "id\ttext\n1\t'a', b\n2\tc\n3\t\n4\td\n",
        "text\n'''a'', b'\nc\n\nd\n"
      })
  void a_table_gives_the_cells_of_its_column(String table) throws IOException {
    assertThat(text("a.csv", table)).isEqualTo("\"a\", b\nc\n\nd\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "id;body/1;text|without a column 'text'. Its header has [id, body]",
        "text,text/a,b|several columns 'text'",
        "id,text/1,a/2,b, c|line 3: the header has 2 cells, but this row has 3",
        "id,text/1,a/b|line 3: the header has 2 cells, but this row has 1",
        "id,text/1,a/2,'b/3,c|line 3",
        "id,text/1,a/2,'b' c|line 3"
      })
  void a_wrong_table_is_named_with_its_fault(String table, String fault) {
    assertThatThrownBy(() -> text("a.csv", table.replace('/', '\n')))
        .isInstanceOf(CorpusException.class)
        .hasMessageContainingAll("a.csv", fault);
  }

  @Test
  void three_tables_are_the_splits_except_for_a_stored_run() throws IOException {
    Path train = file("train.csv", "id,text\n1,a b c\n");
    Path valid = file("val.csv", "id,text\n1,a b\n");
    Path test = file("test.csv", "id,text\n1,a\n");

    assertThat(RawText.read(folder, READING).bytes(Split.VALID)).isEqualTo(4);
    assertThat(CorpusFolder.load(folder, Reading.words(0)).vocabulary().words())
        .contains("a")
        .doesNotContain("id,text");
    assertThat(RawText.files(folder, STORED)).containsExactly(test, train, valid);
    assertThat(SplitFiles.joinedSplits(folder).orElseThrow()).endsWith("corpus.text-field=NAME.");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'system': 'S', 'conversations': [{'from': 'human', 'value': 'Q\\nI'}, {'from': 'function_call', 'value': '{}'}, {'from': 'gpt', 'value': 'A'}]}",
        "{'text': null, 'output': 'A', 'input': 'I', 'instruction': 'Q', 'system': 'S'}",
        "{'system': 'S', 'history': [['Q\\nI', '']], 'instruction': '', 'input': NaN, 'output': 'A'}",
        "{'system': 'S', 'prompt': 'Q\\nI\\n\\n', 'completion': ' A'}",
        "{'prompt': [{'role': 'developer', 'content': 'S'}, {'role': 'user', 'content': 'Q\\nI'}], 'completion': [{'role': 'assistant', 'content': 'A'}]}",
        "{'messages': [{'role': 'system', 'content': 'S'}, {'role': 'user', 'content': [{'text': null}, {'text': 'Q'}, {'text': ''}, 'I']}, {'role': 'assistant', 'function_call': {}}, {'role': 'assistant', 'content': [{'text': 'A'}, {'type': 'tool_use', 'input': {'text': 'X'}}]}]}"
      })
  void all_forms_of_a_conversation_give_the_same_lines(String record) throws IOException {
    assertThat(text("a.jsonl", record)).isEqualTo("System: S\nUser: Q\nI\nAssistant: A\n");
  }

  @Test
  void chat_messages_become_a_prompt() throws IOException {
    assertThat(prompt("[{'role': 'user', 'content': ' Hi\\n'}]"))
        .isEqualTo(Conversation.prompt("", " Hi\n"));
    assertThat(
            prompt(
                "[{'role': 'developer', 'content': [{'text': 'S'}]}, {'role': 'assistant', 'content': null}, {'role': 'tool', 'content': '7'}]"))
        .isEqualTo("System: S\nTool: 7\nAssistant: ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"[]", "'a'", "['a']", "[{'role': 'user'}]", "[{'role': 'king', 'content': 'a'}]"})
  void a_wrong_chat_message_is_rejected(String messages) {
    assertThatThrownBy(() -> prompt(messages)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void the_folder_of_a_stored_run_keeps_its_text() throws IOException {
    file("1.csv", "Prompt,Completion\nQ,A\n");
    file("2.csv", "x,y\n1,2\n");
    file(
        "3.jsonl",
        "{'messages': [{'role': 'developer', 'content': [{'text': null}, {'text': 'b'}]}]}");
    file("4.jsonl", "{'messages': [{'from': 'human', 'value': 'c'}]}");
    file("5.jsonl", "{'prompt': 'd', 'completion': null}");
    file("6.jsonl", "{'text': null}\n{'text': 'e'}");

    assertThat(folderTexts(STORED))
        .containsExactly("Prompt,Completion\nQ,A\n", "x,y\n1,2\n", "Developer: null\nb\n");
    assertThat(folderTexts(READING))
        .containsExactly(
            "User: Q\nAssistant: A\n",
            "x,y\n1,2\n",
            "System: b\n",
            "User: c\n",
            "User: d\n",
            "\ne\n");
  }

  @Test
  void a_few_invalid_bytes_are_replaced_except_for_a_stored_run() throws IOException {
    String lines = "a line\n".repeat(5000);
    Path book =
        Files.writeString(folder.resolve("book.txt"), lines + "\u00FF\u00FE\u00C3\n", ISO_8859_1);

    assertThat(folderTexts(READING)).containsExactly(lines + "\uFFFD\uFFFD\uFFFD\n");
    for (Path path : List.of(book, folder)) {
      assertThat(RawText.read(path, READING).tokenize(READING).doubt().orElseThrow())
          .contains("book.txt line 5001 has the byte 0xFF");
      assertThatThrownBy(() -> RawText.read(path, STORED)).hasMessageContaining("is not UTF-8");
    }
  }

  @Test
  void the_field_messages_takes_a_conversation_that_has_a_text_beside_it() throws IOException {
    Path alpaca = file("a.jsonl", "{'instruction': 'Q', 'output': 'A', 'text': 'Below is'}");
    assertThat(RawFile.named(alpaca, new Reading(300, Tokens.SUBWORDS, "messages"), repair -> {}))
        .asString(UTF_8)
        .isEqualTo("User: Q\nAssistant: A\n")
        .isEqualTo(text("b.jsonl", "{'instruction': 'Q', 'output': 'A', 'text': ''}"));
  }

  @Test
  void a_call_adds_nothing_in_any_form_but_its_result_does() throws IOException {
    assertThat(
            text(
                "a.jsonl",
                "{'messages': [{'type': 'function_call'}, {'role': 'assistant', 'content': ' ', 'tool_calls': []}, {'role': 'user', 'content': [{'type': 'tool_result', 'content': 'R'}]}]}"))
        .isEqualTo("User: R\n");
  }
}
