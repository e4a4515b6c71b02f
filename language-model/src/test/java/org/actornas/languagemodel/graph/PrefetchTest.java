package org.actornas.languagemodel.graph;

import static org.assertj.core.api.Assertions.assertThat;

import org.actornas.languagemodel.cell.Matches;
import org.actornas.languagemodel.cell.Successors;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.GlossCorpus;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.Split;
import org.actornas.text.corpus.Streams;
import org.junit.jupiter.api.Test;

class PrefetchTest {
  private static final int WORDS = 500;
  private static final Corpus CORPUS = GlossCorpus.load(WORDS);
  private static final Streams TEXT = CORPUS.streams(Split.TRAIN, 70);

  @Test
  void only_an_announced_minibatch_is_prepared_on_another_thread() {
    Prefetch<Thread> prefetch = new Prefetch<>((minibatch, used) -> Thread.currentThread());
    Thread caller = Thread.currentThread();
    prefetch.announce(TEXT.at(0, 5), Parts.NONE);
    prefetch.announce(TEXT.at(5, 5), Parts.NONE);

    assertThat(prefetch.take(TEXT.at(0, 5), Parts.NONE)).isNotSameAs(caller);
    assertThat(prefetch.take(TEXT.at(10, 5), Parts.NONE)).isSameAs(caller);
    assertThat(prefetch.take(TEXT.apart().at(5, 5), Parts.NONE)).isSameAs(caller);
    assertThat(prefetch.take(TEXT.at(5, 5).droppingWindows(0.5f, 0), Parts.NONE)).isSameAs(caller);
    assertThat(prefetch.take(TEXT.at(5, 5), Parts.NONE.with(PartKind.GATE, 1))).isSameAs(caller);
  }

  @Test
  void all_cores_find_the_matches_that_one_finds() {
    Minibatch minibatch = TEXT.at(900, 7).droppingWindows(0.25f, 1);
    Shard one = new Shard(3, 70, 70);
    Matches matches = new Matches(minibatch, one.onAllCores(), 400, WORDS);
    Successors successors = new Successors(minibatch, one.onAllCores(), 64, WORDS);

    assertThat(matches.tokens).isEqualTo(new Matches(minibatch, one, 400, WORDS).tokens);
    assertThat(matches.kinds).isEqualTo(new Matches(minibatch, one, 400, WORDS).kinds);
    assertThat(successors.tokens).isEqualTo(new Successors(minibatch, one, 64, WORDS).tokens);
    assertThat(successors.features).isEqualTo(new Successors(minibatch, one, 64, WORDS).features);
  }
}
