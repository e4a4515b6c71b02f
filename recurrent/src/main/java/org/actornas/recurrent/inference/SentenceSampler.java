package org.actornas.recurrent.inference;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.actornas.recurrent.corpus.Vocabulary;

/** Draws independent sentences that continue one prompt. */
public final class SentenceSampler {
  private final ExportedModel model;
  private final Vocabulary vocabulary;
  private final List<String> prompt;
  private final Settings settings;
  private final RandomGenerator random;
  private final ExportedModel.Outputs afterPrompt;

  /**
   * The rules for drawing tokens.
   *
   * @param maxLength the most tokens to add to the prompt
   * @param temperature divides the log probabilities; 0 always takes the most probable token
   * @param allowsUnknown whether {@code <unk>} may be drawn
   */
  public record Settings(int maxLength, double temperature, boolean allowsUnknown) {}

  /**
   * A generated sentence.
   *
   * @param text the prompt and its continuation
   * @param tokens the number of tokens that were added to the prompt, without {@code <eos>}
   * @param complete whether the model ended the sentence within the maximum length
   */
  public record Sentence(String text, int tokens, boolean complete) {}

  public SentenceSampler(
      ExportedModel model, List<String> prompt, Settings settings, RandomGenerator random) {
    this.model = model;
    this.vocabulary = model.lexicon().vocabulary();
    this.prompt = List.copyOf(prompt);
    this.settings = settings;
    this.random = random;
    int[] ids = model.lexicon().idsAfterLineEnd(prompt);
    ExportedModel.Outputs outputs = model.predict(new int[] {ids[0]}, model.zeroState(1));
    for (int i = 1; i < ids.length; i++) {
      outputs = model.predict(new int[] {ids[i]}, outputs.state());
    }
    this.afterPrompt = outputs;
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
      int id = draw(allowed(outputs.logProbabilities(), added > 0), settings.temperature(), random);
      boolean ends = vocabulary.word(id).equals(Vocabulary.END_OF_SENTENCE);
      if (ends || added == settings.maxLength()) {
        return new Sentence(model.lexicon().text(tokens), added, ends);
      }
      tokens.add(vocabulary.word(id));
      outputs = model.predict(new int[] {id}, outputs.state());
    }
  }

  private float[] allowed(float[] logProbabilities, boolean mayEnd) {
    float[] allowed = logProbabilities.clone();
    if (!settings.allowsUnknown()) {
      vocabulary.id(Vocabulary.UNKNOWN).ifPresent(id -> allowed[id] = Float.NEGATIVE_INFINITY);
    }
    if (!mayEnd) {
      vocabulary
          .id(Vocabulary.END_OF_SENTENCE)
          .ifPresent(id -> allowed[id] = Float.NEGATIVE_INFINITY);
    }
    return allowed;
  }

  /**
   * Draws an index from {@code softmax(logits / temperature)}, as the maximum after adding Gumbel
   * noise.
   */
  static int draw(float[] logits, double temperature, RandomGenerator random) {
    int best = -1;
    double highest = Double.NEGATIVE_INFINITY;
    for (int id = 0; id < logits.length; id++) {
      double value = logits[id] - temperature * Math.log(-Math.log(random.nextDouble()));
      if (value > highest) {
        best = id;
        highest = value;
      }
    }
    if (best < 0) {
      throw new ArithmeticException("the model gives no word a probability");
    }
    return best;
  }
}
