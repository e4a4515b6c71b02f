package org.actornas.benchmarks.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.RawText;
import org.actornas.text.corpus.Reading;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorthProcessTest {
  @Test
  void a_model_that_is_built_by_hand_is_trained_with_its_parts(@TempDir Path folder)
      throws IOException, InvalidConfigException {
    String lines =
        new SplittableRandom(1)
            .longs(200)
            .mapToObj(id -> (Long.toHexString(id) + "\n").repeat(4))
            .collect(Collectors.joining());
    Corpus corpus =
        RawText.read(Files.writeString(folder.resolve("text.txt"), lines), Reading.words(0))
            .tokenize(new Reading(256, Reading.Tokens.SUBWORDS, ""));
    TrainingSettings settings =
        new ConfigSources()
            .assignment("run.recipe=bounded")
            .assignment("from-scratch.parameters=4k")
            .assignment("from-scratch.score-streams=1")
            .resolve()
            .settings()
            .training();

    double plain = WorthProcess.train(settings, RecurrentCell.lstm(Parts.NONE), corpus, 10);
    double copying =
        WorthProcess.train(
            settings, RecurrentCell.lstm(Parts.NONE.with(PartKind.COPYING, 400)), corpus, 10);

    assertThat(copying).isLessThan(plain / 2);
  }
}
