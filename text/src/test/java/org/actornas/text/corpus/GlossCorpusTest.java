package org.actornas.text.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GlossCorpusTest {
  private static final Corpus GLOSSES = GlossCorpus.load(2_000);

  @Test
  void has_its_documented_size() {
    assertThat(GLOSSES.vocabulary().size()).isEqualTo(2_000);
    assertThat(GLOSSES.tokens(Split.TRAIN).length).isEqualTo(1_469_321);
    assertThat(GLOSSES.tokens(Split.VALID).length).isEqualTo(81_091);
    assertThat(GLOSSES.tokens(Split.TEST).length).isEqualTo(81_253);
  }

  @Test
  void its_unigram_perplexity_is_alike_in_valid_and_test() {
    assertThat(GLOSSES.unigramPerplexity(Split.VALID)).isCloseTo(101.99, within(0.01));
    assertThat(GLOSSES.unigramPerplexity(Split.TEST)).isCloseTo(101.89, within(0.01));
  }

  @Test
  void its_hash_is_the_same_on_every_machine() {
    assertThat(GLOSSES.hash())
        .isEqualTo("ae26521005f83982a5c60f11a5ba5f571a645be27e22111c52fc7eaa1be51a0a");
  }

  @Test
  void a_folder_with_its_prepared_text_is_the_same_corpus(@TempDir Path folder) throws IOException {
    CorpusText text = GlossCorpus.text();
    copy(text.train(), folder.resolve("train.txt"));
    copy(text.valid(), folder.resolve("valid.txt"));
    copy(text.test(), folder.resolve("test.txt"));

    Corpus corpus = CorpusFolder.load(folder, Reading.words(2_000));

    assertThat(corpus.hash()).isEqualTo(GLOSSES.hash());
  }

  @Test
  void a_vocabulary_that_cuts_no_word_has_unk_for_the_new_words_of_other_splits() {
    Corpus corpus = GlossCorpus.load(0);

    assertThat(corpus.unknownWords().train()).isZero();
    assertThat(corpus.unknownWords().valid()).isBetween(0.001, 0.05);
  }

  @Test
  void its_characters_can_be_the_tokens() {
    Corpus corpus = GlossCorpus.load(new Reading(0, Reading.Tokens.CHARACTERS, ""));

    assertThat(corpus.vocabulary().words()).startsWith("<space>", "e").hasSizeLessThan(40);
  }

  private static void copy(NumberedText text, Path file) throws IOException {
    StringBuilder lines = new StringBuilder();
    text.forEachWord(
        word -> lines.append(word.equals(Vocabulary.END_OF_SENTENCE) ? "\n" : word + " "));
    Files.writeString(file, lines);
  }
}
