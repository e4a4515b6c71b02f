package org.actornas.text.corpus;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.zip.GZIPOutputStream;
import org.actornas.text.corpus.Reading.Tokens;
import org.actornas.text.corpus.TextLines.Line;
import org.actornas.text.subword.Subwords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextLinesTest {
  private static final String PIPE = "standard input";
  private static final Lexicon PROSE = subwords("the king met the queen\n");
  private static final Lexicon WORDS = words(Tokens.WORDS);

  private final List<String> doubts = new ArrayList<>();

  private static Lexicon subwords(String line) {
    byte[] text = line.repeat(20).getBytes(UTF_8);
    return Lexicon.of(
        Subwords.learn(text, 270).endingDocuments(true),
        new Reading(0, Tokens.SUBWORDS, "text"),
        Conventions.of(text));
  }

  private static Lexicon words(Tokens tokens) {
    return new Lexicon(
        new Vocabulary(List.of("a", "<eos>", "<unk>")), new Reading(0, tokens, "text"));
  }

  private TextLines reader(Lexicon lexicon, String name, boolean isGiven) {
    return new TextLines(lexicon, name, isGiven, "--field", doubts::add);
  }

  private static List<Line> lines(TextLines reader, byte[] bytes) {
    List<Line> lines = new ArrayList<>();
    reader.read(new ByteArrayInputStream(bytes), lines::add);
    return lines;
  }

  private static List<String> texts(TextLines reader, String text) {
    return lines(reader, text.getBytes(UTF_8)).stream().map(Line::text).toList();
  }

  /** A pipe that delivers one byte at a time, and never has more available. */
  private static final class Trickle extends InputStream {
    private final byte[] bytes;
    private int taken;

    Trickle(byte[] bytes) {
      this.bytes = bytes;
    }

    @Override
    public int read() {
      return taken < bytes.length ? bytes[taken++] & 0xFF : -1;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      return super.read(buffer, offset, Math.min(1, length));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"''|é", "''|{\"text\": \"é\"}", "'id,text\n'|1,\"é\""})
  void a_line_is_passed_on_before_the_next_byte_is_read(String header, String row) {
    for (Lexicon lexicon : List.of(PROSE, WORDS)) {
      for (var charset : List.of(UTF_8, UTF_16)) {
        Trickle pipe = new Trickle((header + (row + "\n").repeat(3)).getBytes(charset));
        List<String> texts = new ArrayList<>();

        reader(lexicon, PIPE, !header.isEmpty())
            .read(
                pipe,
                line -> {
                  texts.add(line.text().strip());
                  assertThat(pipe.taken)
                      .isLessThanOrEqualTo(
                          (header + (row + "\n").repeat(texts.size())).getBytes(charset).length);
                });

        assertThat(texts).containsExactly("é", "é", "é");
      }
    }
  }

  @Test
  void a_slow_pipe_may_bring_joined_gzip_files_with_an_indented_array() throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    for (String part : List.of("[\n {\n", "  \"text\": \"a\"\n },\n", " {\"text\": \"b\"}\n]")) {
      try (OutputStream out = new GZIPOutputStream(packed)) {
        out.write(part.getBytes(UTF_8));
      }
    }

    assertThat(reader(WORDS, "a.gz", false).tokens(new Trickle(packed.toByteArray())))
        .containsExactly("a", "<eos>", "b", "<eos>");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'text': ''}",
        "{'text': null}",
        "{'text': NaN}",
        "null",
        "{'text': ' '}",
        "{'text': '\\n'}",
        "{'text': '\\r\\n\\nb'}",
        "{'text': '<|endoftext|>'}",
        "{'text': 'b\\n<|endoftext|>\\n'}",
        "{'messages': []}",
        "{'messages': null}",
        "{'messages': [{'role': 'user', 'content': null}]}"
      })
  void an_empty_record_shifts_no_number(String record) {
    String json = ("{'text': 'a'}\n" + record + "\n{'text': 'c\\nd'}").replace('\'', '"');

    assertThat(lines(reader(PROSE, "a.jsonl", false), json.getBytes(UTF_8)))
        .hasSize(4)
        .endsWith(new Line(3, 3, "c\n"), new Line(4, 3, "d\n"));
  }

  @Test
  void plain_text_keeps_the_numbers_and_ends_of_its_lines() {
    assertThat(texts(reader(PROSE, PIPE, false), "\uFEFF\n  a\r\n<|endoftext|>\n\r\nb"))
        .containsExactly("\n", "  a\r\n", "\n", "\r\n", "b");
    assertThat(doubts).isEmpty();
  }

  @Test
  void the_lines_of_words_have_the_tokens_of_the_whole_text() {
    String text = "\u3000a  b\r\n\n\tc\rd\u2028e\u0301 <unk> ";
    for (Tokens kind : List.of(Tokens.WORDS, Tokens.CHARACTERS, Tokens.ASCII_WORDS)) {
      TextLines reader = reader(words(kind), PIPE, false);
      List<String> tokens = new ArrayList<>();
      for (String line : texts(reader, text)) {
        tokens.addAll(words(kind).promptTokens(line));
        tokens.add("<eos>");
      }

      assertThat(tokens).isEqualTo(reader.tokens(new ByteArrayInputStream(text.getBytes(UTF_8))));
    }
  }

  @Test
  void json_in_a_pipe_stays_raw_for_a_model_of_json_or_on_request() {
    String line = "{\"text\": \"a\"}\n";

    assertThat(texts(reader(PROSE.withTextField(""), PIPE, true), line)).containsExactly(line);
    assertThat(texts(reader(subwords(line), PIPE, true), line)).containsExactly("a\n");
    assertThat(doubts).isEmpty();
    assertThat(texts(reader(subwords(line), PIPE, false), line)).containsExactly(line);
    assertThat(texts(reader(PROSE, "a.log", false), line)).containsExactly(line);
    assertThat(texts(reader(PROSE, PIPE, false), "{\"b\": 1}")).containsExactly("{\"b\": 1}");
    assertThat(doubts).hasSize(3).allMatch(doubt -> doubt.contains("--field=NAME"));
  }

  @Test
  void a_table_without_the_column_is_plain_text_unless_the_user_has_named_it() {
    assertThat(texts(reader(PROSE, "a.csv", false), "id,text\n1,a\n")).containsExactly("a\n");
    assertThat(texts(reader(PROSE, "a.csv", false), "id,b\n")).containsExactly("id,b\n");
    assertThatThrownBy(() -> texts(reader(PROSE, "a.csv", true), "id,b\n"))
        .hasMessageContaining("Its header has [id, b]");
  }

  @Test
  void an_invalid_byte_is_rejected_with_its_line() {
    byte[] log = "a\r\nb\rc\u00FF\n".getBytes(ISO_8859_1);
    assertThatThrownBy(() -> lines(reader(PROSE, "log", false), log))
        .hasMessageStartingWith("log line 3 is not UTF-8")
        .hasMessageContaining("iconv");
  }

  @Test
  void binary_and_empty_input_is_rejected_with_its_cause() {
    TextLines reader = reader(PROSE, PIPE, false);
    byte[] noise = new byte[5000];
    new SplittableRandom(1).nextBytes(noise);

    assertThatThrownBy(() -> lines(reader, noise))
        .isInstanceOf(CorpusException.class)
        .hasMessageContaining("Unpack an archive");
    assertThatThrownBy(() -> texts(reader, "%PDF-1.4\n\0"))
        .hasMessageContaining("line 2 has a NUL");
    assertThatThrownBy(() -> lines(reader(PROSE, "a.gz", false), new byte[] {0x1F, (byte) 0x8B, 8}))
        .hasMessageContaining("not a complete gzip file");
    assertThatThrownBy(() -> texts(reader, "")).hasMessage("standard input is empty.");
  }
}
