package org.actornas.recurrent.inference;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import org.actornas.recurrent.corpus.Vocabulary;

/** Draws independent sentences that continue one prompt. A sentence ends with its line. */
public final class SentenceSampler {
  private final ExportedModel model;
  private final Vocabulary vocabulary;
  private final List<String> prompt;
  private final int maxLength;
  private final Sampling sampling;
  private final RandomGenerator random;
  private final ExportedModel.Outputs afterPrompt;

  /**
   * A generated sentence.
   *
   * @param text the prompt and its continuation
   * @param tokens the number of tokens that were added to the prompt, without {@code <eos>}
   * @param complete whether the model ended the sentence within the maximum length
   */
  public record Sentence(String text, int tokens, boolean complete) {}

  /**
   * @param maxLength the most tokens to add to the prompt
   */
  public SentenceSampler(
      ExportedModel model,
      List<String> prompt,
      int maxLength,
      Sampling sampling,
      RandomGenerator random) {
    this.model = model;
    this.vocabulary = model.lexicon().vocabulary();
    this.prompt = List.copyOf(prompt);
    this.maxLength = maxLength;
    this.sampling = sampling;
    this.random = random;
    this.afterPrompt = model.after(prompt);
  }

  /**
   * Draws a sentence, which has at least one token more than the prompt.
   *
   * @throws ArithmeticException if no allowed token has a probability
   */
  public Sentence next() {
    List<String> tokens = new ArrayList<>(prompt);
    ExportedModel.Outputs outputs = afterPrompt;
    for (int added = 0; ; added++) {
      IntPredicate forbidden = added > 0 ? any -> false : model.lexicon()::endsLine;
      int id = sampling.draw(outputs.logProbabilities(), vocabulary, forbidden, random);
      boolean ends = model.lexicon().endsLine(id);
      if (ends || added == maxLength) {
        return new Sentence(text(tokens), added, ends);
      }
      tokens.add(vocabulary.word(id));
      outputs = model.afterOwn(id, outputs, added + 1L, sampling.remembered());
    }
  }

  private String text(List<String> tokens) {
    String text = model.lexicon().text(tokens);
    return model.lexicon().reading().isRaw() ? TextSampler.printable(text) : text;
  }
}
