package org.actornas.languagemodel.inference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.export.BestCellFolder;
import org.actornas.languagemodel.form.ArchitectureText;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.training.Trainer;
import org.actornas.languagemodel.training.TrainingListener;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.AdamWMethod;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.RawText;
import org.actornas.text.corpus.Reading;
import org.actornas.text.corpus.TextLines;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scores and completes with a model of a text that has indentation, blank lines and accents. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SubwordModelTest {
  private static final List<String> PEOPLE = List.of("König", "Köchin", "Bäcker", "O'Hara");
  private static final Reading READING = new Reading(276, Reading.Tokens.SUBWORDS, "text");

  private ExportedModel model;

  private static String book() {
    SplittableRandom random = new SplittableRandom(1);
    // An indented line follows each "If", and a blank line each other one.
    return Stream.generate(
            () ->
                "If %s:\n    The %s.\nThe %s.\n\n"
                    .formatted(random.ints(3, 0, 4).mapToObj(PEOPLE::get).toArray()))
        .limit(600)
        .collect(Collectors.joining());
  }

  private static Corpus corpus(Path folder, String text) throws IOException {
    return RawText.read(Files.writeString(folder.resolve("book.txt"), text), READING)
        .tokenize(READING);
  }

  @BeforeAll
  void train(@TempDir Path folder) throws IOException {
    model = trained(folder, "lstm", 4);
  }

  private static ExportedModel trained(Path folder, String architecture, int epochs)
      throws IOException {
    Corpus corpus = corpus(folder, book());
    TrainingSettings settings =
        new TrainingSettings(
            new TrainingSettings.Sizes(24, 24, 16, 8),
            Regularization.none(1, 25),
            new TrainingSettings.Descent(0.01f, new AdamWMethod(0.1f, 5, 0.6f)),
            new TrainingSettings.Limits(epochs, 0, Optional.empty()),
            3,
            7);
    try (Trainer trainer =
        new Trainer(
            settings,
            ArchitectureText.parse(architecture).architecture(),
            NodeForm.HIGHWAY,
            corpus,
            SessionSettings.singleThreaded(),
            () -> 0)) {
      trainer.train(TrainingListener.NONE, () -> false);
      BestCellFolder.write(folder, trainer.finish(), corpus);
    }
    return ExportedModel.open(folder, corpus.lexicon());
  }

  @AfterAll
  void close() {
    model.close();
  }

  private double score(String line) {
    return LineScores.of(model, List.of(line)).get(0).total().logProbability();
  }

  @ParameterizedTest
  @ValueSource(strings = {"    The König.\n", "The König.", "The König.\r\n", "The Ko\u0308nig.\n"})
  void a_line_scores_as_its_twin(String line) {
    assertThat(score(line))
        .isCloseTo(score("The König.\n"), within(1.5))
        .isGreaterThan(score("The Kinög.\n") + 10);
  }

  @Test
  void a_line_end_that_always_has_white_space_after_it_is_no_surprise() {
    List<ScoredToken> tokens =
        LineScores.of(model, List.of("If König:\n")).get(0).tokens().toList();
    assertThat(tokens.get(tokens.size() - 1).logProbability()).isGreaterThan(-0.5);
    assertThat(score("\n")).isZero();
  }

  @Test
  void a_line_that_always_follows_a_blank_one_is_no_surprise() {
    assertThat(score("If König:\n")).isCloseTo(score("The König.\n"), within(2.5));
  }

  @Test
  void lines_score_together_as_they_do_alone_and_their_tokens_spell_them() {
    List<String> lines =
        LineScores.split(
            book().substring(0, 900) + "\n \t \n\uD83D\uDE00\n" + "König ".repeat(50) + "\n");
    assertThat(LineScores.of(model, lines))
        .zipSatisfy(
            lines,
            (scored, line) -> {
              assertThat(scored.total().logProbability()).isCloseTo(score(line), within(1e-3));
              assertThat(scored.total().bytes())
                  .isEqualTo(line.getBytes(StandardCharsets.UTF_8).length);
              assertThat(String.join("", scored.json("line", true).findValuesAsText("text")))
                  .isEqualTo(line);
            });
  }

  @Test
  void accents_take_the_form_of_the_training_text_unless_it_has_both(@TempDir Path folder)
      throws IOException {
    assertThat(model.normalized("\u0627\u0654")).isEqualTo("\u0623");
    String separate = Normalizer.normalize(book(), Normalizer.Form.NFD);
    assertThat(Accents.of(model.lexicon()).applyTo("öo\u0308")).isEqualTo("öö");
    assertThat(Accents.of(corpus(folder, separate).lexicon()).applyTo("öo\u0308"))
        .isEqualTo("o\u0308o\u0308");
    assertThat(Accents.of(corpus(folder, "ö o\u0308\n".repeat(3000)).lexicon()))
        .isEqualTo(Accents.ANY);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "K", "Kö", "König", "O'"})
  void a_prefix_is_completed_with_whole_words_and_their_probabilities(String begun) {
    List<String> fitting = PEOPLE.stream().filter(word -> word.startsWith(begun)).toList();
    List<WordSearch.Word> words = WordSearch.complete(model, "The " + begun, fitting.size());
    assertThat(words)
        .extracting(WordSearch.Word::word)
        .containsExactlyInAnyOrderElementsOf(fitting);
    assertThat(words)
        .allMatch(one -> one.word().equals(begun + one.completion()))
        .isSortedAccordingTo(Comparator.comparingDouble(one -> -one.logProbability()));
    assertThat(words.stream().mapToDouble(one -> Math.exp(one.logProbability())).sum())
        .isBetween(0.8, 1.0001);
  }

  @Test
  void written_tokens_have_the_scores_and_alternatives_of_the_written_text() {
    List<ScoredToken> written = new ArrayList<>();
    new TextSampler(
            model,
            new TextSampler.Request(TextSampler.Unit.COMPLETION, "", 30, List.of()),
            new Sampling(0, 1, false))
        .begin(new SplittableRandom(1), 2)
        .forEachRemaining(written::add);
    String text = written.stream().map(ScoredToken::text).collect(Collectors.joining());
    assertThat(
            ScoredText.withAlternatives(model, model.lexicon().promptTokens(text), 2)
                .subList(0, 25))
        .usingRecursiveComparison()
        .withEqualsForType((one, other) -> Math.abs(one - other) < 1e-4, Double.class)
        .isEqualTo(written.subList(0, 25));
    assertThat(written).allMatch(one -> one.alternatives().get(0).text().equals(one.text()));
  }

  @Test
  void a_line_gets_its_score_before_the_next_one_is_written() {
    List<Long> scored = new ArrayList<>();
    InputStream slow =
        new InputStream() {
          private int written;

          @Override
          public int read() {
            throw new UnsupportedOperationException();
          }

          @Override
          public int read(byte[] into, int offset, int length) {
            assertThat(scored).hasSize(written);
            if (written == 3) {
              return -1;
            }
            written++;
            System.arraycopy("The end.\n".getBytes(StandardCharsets.UTF_8), 0, into, offset, 9);
            return 9;
          }
        };
    TextScore total =
        new ArrivingLines(
                model, (lines, scores) -> lines.forEach(line -> scored.add(line.number())))
            .score(new TextLines(model.lexicon(), "standard input", false, "", doubt -> {}), slow);
    assertThat(scored).containsExactly(1L, 2L, 3L);
    assertThat(total.logProbability()).isCloseTo(3 * score("The end.\n"), within(1e-3));
  }

  @Test
  void the_first_token_has_one_distribution_whether_or_not_it_begins_in_the_prompt() {
    TextSampler sampler =
        new TextSampler(
            model,
            new TextSampler.Request(TextSampler.Unit.COMPLETION, "The König.\n", 1, List.of()),
            new Sampling(5, 1, false));
    List<ScoredToken> first =
        IntStream.range(0, 30)
            .mapToObj(seed -> sampler.begin(new SplittableRandom(seed), 3).next())
            .toList();
    assertThat(first.stream().map(ScoredToken::alternatives).distinct()).hasSize(1);
    assertThat(first.get(0).alternatives())
        .extracting(ScoredToken::text)
        .contains("\n")
        .doesNotContain("");
  }

  @Test
  void a_model_with_its_text_completes_only_to_words_of_that_text_or_the_prefix(
      @TempDir Path folder) throws IOException {
    assertThat(WordSearch.complete(model, "The Kö", 9)).hasSize(9);
    try (ExportedModel knowing = trained(folder, "lstm + lookup 64", 1)) {
      assertThat(WordSearch.complete(knowing, "The Kö", 9))
          .extracting(WordSearch.Word::word)
          .containsOnly("König", "Köchin");
      assertThat(WordSearch.complete(knowing, "If Köch:\n    The Kö", 9))
          .extracting(WordSearch.Word::word)
          .containsOnly("König", "Köchin", "Köch");
      assertThat(WordSearch.complete(knowing, "The Kx", 9)).isEmpty();
    }
  }

  @Test
  void no_word_of_a_long_text_is_cut() {
    // each byte is a token, so the pieces end at every place of the word
    KnownWords words = KnownWords.of(model.lexicon(), "O'Hara ".repeat(70_000).chars().toArray());
    assertThat(List.of("O", "O'H", "O'Hara", "Hara", "ra"))
        .filteredOn(one -> words.has(one, true))
        .containsOnly("O'Hara");
  }

  @Test
  void only_a_word_that_has_begun_in_a_script_without_spaces_may_be_new() {
    assertThat(WordSearch.isUnspaced("他说：", "", "你好")).isTrue();
    assertThat(WordSearch.isUnspaced("He said ", "", "你好")).isFalse();
    assertThat(WordSearch.isUnspaced("3月", "3月", "3月份")).isTrue();
    assertThat(WordSearch.isUnspaced("你好 Wor", "Wor", "World好")).isFalse();
  }
}
