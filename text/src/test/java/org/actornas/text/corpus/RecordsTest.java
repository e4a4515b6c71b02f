package org.actornas.text.corpus;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.actornas.text.corpus.Reading.Tokens;
import org.jspecify.annotations.Nullable;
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

  private static final Reading EXTENDED =
      new Reading(
          300, Tokens.SUBWORDS, "text", false, Reading.Listing.GIT, Reading.Formats.EXTENDED);
  private static final Reading REVIEW = new Reading(300, Tokens.SUBWORDS, "review");

  @TempDir private Path folder;
  private final List<String> doubts = new ArrayList<>();

  private Path file(String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), content.replace('\'', '"'));
  }

  private String text(String name, String content) throws IOException {
    return new String(RawFile.named(file(name, content), READING, doubts::add).bytes(), UTF_8);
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
    assertThat(SplitFiles.joinedSplits(folder).orElseThrow()).contains("corpus.text-field=NAME.");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'system': 'S', 'conversations': [{'from': 'human', 'value': 'Q\\nI'}, {'from': 'function_call', 'value': '{}'}, {'from': 'gpt', 'value': 'A'}]}",
        "{'system': 'S', 'messages': [{'role': 'human', 'content': 'Q\\nI'}, {'role': 'gpt', 'content': 'A'}]}",
        "{'system': [{'text': 'S'}], 'messages': [{'role': ' user ', 'content': 'Q\\nI'}, {'role': 'model', 'content': 'A'}]}",
        "{'system': 'S', 'messages': [{'role': 'user', 'content': 'Q\\nI'}], 'response': 'A'}",
        "{'system': 'S', 'prompt': 'Q', 'response': 'A', 'context': {}, 'messages': [{'from': 'system', 'value': 'S'}, {'from': 'User', 'value': 'Q\\nI'}, {'from': 'AI', 'value': 'A'}]}",
        "{'messages': [{'role': 'system', 'content': 'S'}], 'prompt': 'Q\\nI', 'response': {'role': 'assistant', 'content': 'A'}}",
        "{'system': 'S', 'instruction': 'Q', 'input': '', 'context': 'I', 'output': '', 'response': 'A'}",
        "{'system_prompt': 'S', 'question': 'Q', 'context': ['I'], 'answer': 'A'}",
        "{'system': 'S', 'messages': [], 'input': 'Q\\nI', 'output': 'A'}",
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
  void only_a_stored_run_replaces_a_few_faults_and_leaves_out_a_file_with_many()
      throws IOException {
    String lines = "a line\n".repeat(10_000);
    Path book =
        Files.writeString(
            folder.resolve("book.txt"), lines + "\u00FF\u00FE\0\0\u00C3\n", ISO_8859_1);
    Files.writeString(folder.resolve("latin.txt"), "caf\u00E9\n", ISO_8859_1);

    assertThat(folderTexts(EXTENDED)).containsExactly(lines + "\uFFFD\uFFFD\uFFFD\uFFFD\n");
    for (Path path : List.of(book, folder)) {
      for (Reading reading : List.of(READING, STORED)) {
        assertThatThrownBy(() -> RawText.read(path, reading))
            .hasMessageContaining("book.txt line 10001 is not UTF-8");
      }
    }
  }

  @Test
  void the_field_messages_takes_a_conversation_that_has_a_text_beside_it() throws IOException {
    Path alpaca = file("a.jsonl", "{'instruction': 'Q', 'output': 'A', 'text': 'Below is'}");
    assertThat(
            RawFile.named(alpaca, new Reading(300, Tokens.SUBWORDS, "messages"), repair -> {})
                .bytes())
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

  @Test
  void a_table_of_questions_keeps_both_sides_and_the_history() throws IOException {
    assertThat(text("a.csv", "Question;Answer;History\nQ;A;[['q', 'a']]\nR;B;\n"))
        .isEqualTo("User: q\nAssistant: a\nUser: Q\nAssistant: A\nUser: R\nAssistant: B\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'Never|27'|'Never|27'|1",
        "'a'|'b' c|'a'|'b' c|0",
        "'a'|27'|'a'|27'|0",
        "'a'|'b|'a'|'b|0",
        "'a/b'|'27'' c'|a/b|27' c|0"
      })
  void quotes_between_tabs_mean_the_same_in_the_first_and_the_last_row(
      String first, String last, String firstText, String lastText, int warnings)
      throws IOException {
    String table = "id\ttext\n1\t" + first + "\n" + "2\tplain\n".repeat(10_000) + "3\t" + last;

    assertThat(text("a.tsv", table.replace('/', '\n')).replace('"', '\'').replace('\n', '/'))
        .isEqualTo(firstText + "/" + "plain/".repeat(10_000) + lastText + "/");
    assertThat(doubts).hasSize(warnings).allMatch(one -> one.contains("a.tsv line 2 "));
  }

  @Test
  void a_quoted_cell_that_may_hide_rows_is_named() throws IOException {
    assertThat(text("a.tsv", "text\tid\nshort\n'a\t1\nb'\t2\n")).isEqualTo("short\na\t1\nb\n");
    assertThat(doubts).singleElement().asString().contains("line 3 ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "id\treview\n1\ta\n2\tb\n",
        "Title\nReview;id\na;1\nb;2\n",
        "review\na\nb\n",
        "{'review': 'a'}\n{'review': 'b'}"
      })
  void a_named_column_is_read_under_any_name(String content) throws IOException {
    Path file = file("a.txt", content);

    assertThat(RawFile.named(file, REVIEW, doubts::add).bytes())
        .asString(UTF_8)
        .isEqualTo("a\nb\n");
    assertThat(folderTexts(REVIEW)).containsExactly("a\nb\n");
    assertThat(Text.read(file, new Reading(0, Tokens.WORDS, "review"), "", doubts::add).words())
        .containsOnly("a", "b", "<eos>");
    assertThat(doubts).isEmpty();
  }

  @Test
  void a_missing_column_is_never_ignored() throws IOException {
    Path table = file("a.txt", "id\tbody\n1\ta\n2\tb\n");
    Path prose = file("b.txt", "Well, it was late.\n".repeat(9));

    assertThatThrownBy(() -> RawFile.named(table, REVIEW, doubts::add))
        .hasMessageContainingAll("'review'", "[id, body]");
    assertThat(TextFolder.read(folder, REVIEW).doubts().get(0)).contains("a.txt", "'review'");
    assertThat(RawFile.named(prose, REVIEW, doubts::add).bytes())
        .isEqualTo(Files.readAllBytes(prose));
    assertThat(doubts).singleElement().asString().contains("b.txt", "'review'");
  }

  @Test
  void a_stored_run_with_the_extended_formats_keeps_its_text() throws IOException {
    file("1.tsv", "id\ttext\n1\t'a\n2\tb'\n");
    file("2.txt", "id\ttext\n1\ta\n2\tb\n");
    file("3.csv", "question,answer\nQ,A\n");
    file(
        "4.jsonl",
        "{'system': 'S', 'messages': [{'role': 'human', 'content': 'Q'}, {'from': 'ai', 'value': 'A'}], 'response': 'R'}");
    file("5.jsonl", "{'instruction': 'Q', 'input': '', 'context': 'C', 'output': 'A'}");

    assertThat(folderTexts(EXTENDED))
        .containsExactly(
            "a\n2\tb\n",
            "id\ttext\n1\ta\n2\tb\n",
            "question,answer\nQ,A\n",
            "Human: Q\nAi: A\n",
            "User: Q\nAssistant: A\n");
    assertThat(folderTexts(READING))
        .startsWith("\"a\nb\"\n", "id\ttext\n1\ta\n2\tb\n", "User: Q\nAssistant: A\n");
  }

  @Test
  void what_was_read_decides_whether_a_model_chats() throws IOException {
    Path book = file("book.txt", "User: Q\nAssistant: A\n" + "a line\n".repeat(2000));
    Path transcript = file("chat.txt", "User: Q\nAssistant: A\n".repeat(200));
    Path records =
        file(
            "long.jsonl",
            ("{'prompt': 'Q', 'response': '" + "a\\n".repeat(500) + "'}\n").repeat(9));
    Path others =
        file("others.jsonl", "{'messages': [{'role': 'agent', 'content': 'a'}]}".repeat(400));

    assertThat(List.of(book, transcript, records))
        .filteredOn(
            one ->
                RawText.read(one, READING)
                    .tokenize(READING)
                    .lexicon()
                    .conventions()
                    .conversations())
        .containsExactly(transcript, records);
    assertThatThrownBy(() -> RawText.read(others, READING)).hasMessageContaining("'assistant'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\t5", "\t5\t"})
  void quotes_join_no_rows_that_are_short_or_end_with_a_tab(String end) throws IOException {
    assertThat(text("a.tsv", "id\ttext\tstars\n" + "1\t'a/2\tb/3\tc'/".replace("/", end + "\n")))
        .isEqualTo("\"a\nb\nc\"\n");
  }

  @Test
  void the_default_column_of_a_txt_file_is_read_only_between_tabs() throws IOException {
    Path commas = file("b.txt", "id,text\n" + "1,a\n".repeat(999));
    assertThat(text("a.txt", "id\ttext\n1\ta\n2\tb\n")).isEqualTo("a\nb\n");
    assertThat(doubts).singleElement().asString().contains("a.txt", "'text'");
    assertThatThrownBy(() -> RawText.read(commas, READING))
        .hasMessageContainingAll("b.txt", ".csv");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'history': [['Hi', 'B']]|User: Hi/Assistant: B/*|",
        "'question': 'Q', 'answer': 'B'|*User: Q/Assistant: B/|",
        "'system': {'role': 'system', 'content': 'S'}|System: S/*|",
        "'prompt': 'History', 'response': 'A'|*|",
        "'answer': '1:2'|*|answer",
        "'context': 'C'|*|context",
        "'passage': 'It was late.'|*|passage",
        "'context': ['C', 'D']|*|context",
        "'context': [{'text': 'C'}]|*|context",
        "'answer': [{'role': 'assistant', 'content': 'B'}]|*|answer",
        "'prompt': [{'role': 'user', 'content': 'History'}]|*|",
        "'history': [{'event': 'edited'}]|*|history"
      })
  void a_field_beside_messages_joins_them_or_is_named(
      String fields, String expected, @Nullable String unread) throws IOException {
    String record =
        "{'messages': [{'role': 'user', 'content': 'History'}, {'role': 'assistant', 'content': 'A'}], "
            + fields
            + "}\n";
    assertThat(text("a.jsonl", record.repeat(2)).replace('\n', '/'))
        .isEqualTo(expected.replace("*", "User: History/Assistant: A/").repeat(2));
    assertThat(doubts)
        .hasSize(unread == null ? 0 : 1)
        .allMatch(one -> one.contains("line 1: the field '" + unread + "'"));
  }

  @Test
  void a_mistyped_role_is_named() throws IOException {
    String record =
        "{'messages': [{'role': 'user', 'content': 'Q'}, {'role': 'asistant', 'content': 'A'}]}\n";

    assertThat(text("a.jsonl", record)).isEqualTo("User: Q\nAsistant: A\n");
    assertThat(doubts).singleElement().asString().contains("line 1", "'asistant'");
  }

  @Test
  void a_few_examples_do_not_make_a_folder_one_of_conversations() throws IOException {
    file("faq.csv", "question,answer\nQ,A\n");
    assertThat(TextFolder.read(folder, READING).hasConversations()).isTrue();
    file("book.txt", "a line\n".repeat(99));
    assertThat(TextFolder.read(folder, READING).hasConversations()).isFalse();
  }

  @Test
  void a_cell_with_a_line_break_is_not_taken_for_two_short_rows() throws IOException {
    assertThat(text("a.tsv", "id\ttext\tstars\n1\t'a\nb'\t5\n2\t27'\t4\n"))
        .isEqualTo("a\nb\n27\"\n");
    assertThat(doubts).isEmpty();
  }

  @Test
  void no_warning_hides_another() throws IOException {
    Path records =
        file(
            "a.jsonl",
            "{'context': 'C', 'messages': [{'role': 'user', 'content': 'Q'}, {'role': 'assistant', 'content': 'A'}, {'role': 'agent', 'content': 'a'}]}"
                .repeat(400));
    assertThat(RawText.read(records, READING).tokenize(READING).doubt().orElseThrow())
        .contains("'context'", "'agent'");

    for (int i = 0; i < 11; i++) {
      file(i + ".tsv", "text\tid\nshort\n'a\t1\nb'\t2\n".replace("short", "short" + i));
    }
    assertThat(RawText.read(folder, READING).tokenize(READING).doubt().orElseThrow())
        .hasLineCount(11)
        .contains("0.tsv", "9.tsv")
        .endsWith(" 3.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "a.csv|question,A,B,answer/Q,x,y,R|a",
        "a.csv|Question,Option 1,Option 2,Answer/Q,x,y,R|option 1",
        "a.jsonl|{'question': 'Q', 'option_a': 'x', 'answer': 'R'}|option_a",
        "a.jsonl|{'question': 'Q', 'passage': '国王住在河边的城堡里。', 'answer': 'R'}|passage",
        "a.csv|created,question,answer/2024-01-05 10:22:01 UTC,Q,R|",
        "a.csv|article,question,answer/It was late.,Q,R|article",
        "a.jsonl|{'passage': 'It was late.', 'question': 'Q', 'answer': 'R'}|passage",
        "a.jsonl|{'id': 'x-1', 'topic': 'world history', 'question': 'Q', 'answer': 'R'}|"
      })
  void the_options_or_the_passage_of_a_question_are_named(
      String name, String content, @Nullable String unread) throws IOException {
    assertThat(text(name, content.replace('/', '\n'))).isEqualTo("User: Q\nAssistant: R\n");
    assertThat(doubts)
        .hasSize(unread == null ? 0 : 1)
        .allMatch(one -> one.contains("the field '" + unread + "'"));
  }

  @Test
  void a_named_column_is_read_from_a_ragged_table_in_a_folder() throws IOException {
    file("a.txt", "id\treview\tstars\n1\ta\n2\tb\t5\n3\tc\t5\n");
    assertThat(folderTexts(REVIEW)).containsExactly("a\nb\nc\n");
  }

  @Test
  void a_txt_file_with_tabs_may_have_conversations() throws IOException {
    assertThat(text("a.txt", "question\tanswer\n" + "Q\tA\n".repeat(3)))
        .isEqualTo("User: Q\nAssistant: A\n".repeat(3));
    assertThat(doubts).singleElement().asString().contains("a.txt", "conversations");
  }

  @Test
  void a_prompt_of_messages_means_the_same_in_a_record_and_in_a_cell() throws IOException {
    String prompt = "[{'role': 'system', 'content': 'S'}, {'role': 'user', 'content': 'Q'}]";

    Path ofPandas =
        Files.writeString(
            folder.resolve("a.csv"),
            "system,history,prompt,completion\nS,\"[['q', 'a']]\",\"%s\",A\n".formatted(prompt));

    assertThat(RawFile.named(ofPandas, READING, doubts::add).bytes())
        .asString(UTF_8)
        .isEqualTo(
            text(
                "a.jsonl",
                "{'system': 'S', 'history': [['q', 'a']], 'prompt': %s, 'completion': 'A'}"
                    .formatted(prompt)))
        .isEqualTo("System: S\nUser: q\nAssistant: a\nUser: Q\nAssistant: A\n");
    assertThat(doubts).isEmpty();
  }

  @Test
  void a_column_with_lists_of_pandas_is_no_plain_text() throws IOException {
    Path table =
        Files.writeString(
            folder.resolve("a.csv"),
            "text\n" + "\"[{'role': 'user', 'content': 'Q'}]\"\n".repeat(99));
    assertThatThrownBy(() -> RawText.read(table, READING))
        .hasMessageContainingAll("a.csv", "JSON Lines");
  }
}
