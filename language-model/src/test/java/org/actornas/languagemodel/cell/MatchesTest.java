package org.actornas.languagemodel.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.Streams;
import org.junit.jupiter.api.Test;

class MatchesTest {
  private static final int WORDS = 5;
  private static final int BATCH = 3;
  private static final int STEPS = 7;
  private static final Shard ALL = new Shard(0, BATCH, BATCH);

  @Test
  void links_that_earlier_minibatches_have_left_give_the_matches_of_a_fresh_search() {
    Streams whole = new Streams(new Random(1).ints(9000, 0, WORDS).toArray(), BATCH);
    LinkedText.Cache links = new LinkedText.Cache();
    for (Streams text : List.of(whole, whole.apart(), whole.forgetting(50))) {
      for (int position = 0; position < text.length(); position += STEPS) {
        Minibatch minibatch = text.at(position, STEPS);
        int window = List.of(3, 400, 40).get(position % 3);
        // This history is only a copy, so nothing beyond it can be read by mistake.
        Minibatch alone =
            new Minibatch(
                minibatch.steps(),
                BATCH,
                minibatch.inputs(),
                minibatch.targets(),
                stream -> minibatch.history().window(stream));

        Matches kept = new Matches(minibatch, ALL, window, WORDS, links);

        Matches fresh = new Matches(alone, ALL, window, WORDS);
        assertThat(kept.tokens).isEqualTo(fresh.tokens);
        assertThat(kept.kinds).isEqualTo(fresh.kinds);
        assertThat(kept.recent).isEqualTo(fresh.recent);
      }
    }
  }
}
