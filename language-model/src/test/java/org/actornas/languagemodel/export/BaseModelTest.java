package org.actornas.languagemodel.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.actornas.languagemodel.training.model.FloatArray;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.text.corpus.Conventions;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.Reading;
import org.actornas.text.subword.Subwords;
import org.junit.jupiter.api.Test;

class BaseModelTest {
  private static Lexicon bytes(boolean hasDocuments) {
    return Lexicon.of(
        Subwords.learn(new byte[] {'a'}, 256).endingDocuments(hasDocuments),
        new Reading(0, Reading.Tokens.SUBWORDS, "text"),
        new Conventions(List.of("\n"), "\n", false));
  }

  @Test
  void only_a_new_end_of_documents_begins_with_the_weights_of_a_line_end() {
    float[] rows = new float[512];
    rows[2 * '\n'] = 3;
    rows[2 * '\n' + 1] = 4;
    WeightSet weights =
        new WeightSet(Map.of("embedding", new FloatArray(new int[] {256, 2}, rows)));

    assertThat(
            new BaseModel(bytes(false), weights).weightsFor(bytes(true)).get("embedding").values())
        .startsWith(3, 4, 0);
    assertThat(rows).startsWith(0, 0);
    assertThat(new BaseModel(bytes(true), weights).weightsFor(bytes(true))).isEqualTo(weights);
    assertThat(new BaseModel(bytes(false), weights).weightsFor(bytes(false))).isEqualTo(weights);
  }
}
