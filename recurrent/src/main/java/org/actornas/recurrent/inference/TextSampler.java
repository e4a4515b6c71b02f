package org.actornas.recurrent.inference;

import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.actornas.recurrent.corpus.TextDecoder;

/** Continues a prompt over lines and paragraphs, one token at a time. */
public final class TextSampler {
  /** A model can draw any byte, and these would command a terminal. */
  private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}&&[^\\t\\n\\r\\f]]");

  private final ExportedModel model;
  private final Sampling sampling;
  private final RandomGenerator random;
  private final TextDecoder decoder;
  private final String prompt;
  private ExportedModel.Outputs outputs;
  private long drawn;

  public TextSampler(
      ExportedModel model, List<String> prompt, Sampling sampling, RandomGenerator random) {
    this.model = model;
    this.sampling = sampling;
    this.random = random;
    this.decoder = new TextDecoder(model.lexicon());
    this.prompt = decoder.text(model.lexicon().ids(prompt));
    this.outputs = model.after(prompt);
  }

  /** The prompt as the model has read it. */
  public String prompt() {
    return prompt;
  }

  /**
   * Draws a token, and returns the text that it adds.
   *
   * @throws ArithmeticException if no allowed token has a probability
   */
  public String next() {
    int id =
        sampling.draw(
            outputs.logProbabilities(), model.lexicon().vocabulary(), any -> false, random);
    outputs = model.afterOwn(id, outputs, ++drawn, sampling.remembered());
    return printable(decoder.text(id));
  }

  static String printable(String text) {
    return CONTROLS.matcher(text).replaceAll("");
  }
}
