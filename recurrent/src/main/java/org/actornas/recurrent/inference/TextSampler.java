package org.actornas.recurrent.inference;

import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.actornas.recurrent.inference.Prompt.Opening;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.TextDecoder;
import org.actornas.text.corpus.Vocabulary;
import org.actornas.text.subword.Subwords;

/** Draws independent texts that continue one prompt. */
public final class TextSampler {
  /** A model can draw any byte, and these would command a terminal. */
  private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}&&[^\\t\\n\\r\\f]]");

  /** The kind of text to write. */
  public enum Unit {
    /** Ends with its line, and has at least one token more than the prompt. */
    SENTENCE,
    /** Goes on over lines and documents. */
    PASSAGE,
    /** Begins after the end of a document, and ends with one, if the model has that token. */
    DOCUMENT
  }

  /**
   * What to write.
   *
   * @param most the most tokens to add to the prompt
   * @param stops a text ends before any of these; none is empty
   */
  public record Request(Unit unit, String prompt, long most, List<String> stops) {}

  /**
   * A generated text.
   *
   * @param added the text after the prompt
   * @param tokens the number of tokens that were added, without that which has ended the unit
   * @param complete whether the model has ended the text within the maximum length
   */
  public record Sample(String added, long tokens, boolean complete) {}

  private final ExportedModel model;
  private final Lexicon lexicon;
  private final Request request;
  private final Sampling sampling;
  private final RandomGenerator random;
  private final String prompt;
  private final List<String> stops;
  private final List<Opening> openings;

  public TextSampler(
      ExportedModel model, Request request, Sampling sampling, RandomGenerator random) {
    this.model = model;
    this.lexicon = model.lexicon();
    this.request = request;
    this.sampling = sampling;
    this.random = random;
    this.prompt =
        lexicon.reading().isRaw()
            ? lexicon.conventions().adapted(request.prompt())
            : request.prompt();
    this.stops = request.stops().stream().map(lexicon.conventions()::adapted).toList();
    boolean beginsDocument = request.unit() == Unit.DOCUMENT && lexicon.hasDocuments();
    this.openings =
        Prompt.read(
            model, beginsDocument ? Subwords.END_NAME : lexicon.conventions().start(), prompt);
  }

  /**
   * The prompt as the model has read it. A sentence keeps the words that the model does not know.
   */
  public String prompt() {
    if (lexicon.reading().isRaw()) {
      return request.unit() == Unit.SENTENCE ? printable(prompt) : prompt;
    }
    List<String> tokens = lexicon.promptTokens(prompt);
    return request.unit() == Unit.SENTENCE
        ? lexicon.text(tokens)
        : new TextDecoder(lexicon).text(lexicon.ids(tokens));
  }

  public Sample next() {
    return next(piece -> true);
  }

  /**
   * Draws a text.
   *
   * @param reader receives the added text in pieces, and returns whether it wants more
   * @throws ArithmeticException if no allowed token has a probability
   */
  public Sample next(Predicate<String> reader) {
    TextDecoder decoder = new TextDecoder(lexicon, !prompt().isEmpty() && !prompt().endsWith("\n"));
    StoppedText text = new StoppedText(stops);
    Opening next = draw(openings, true);
    if (isInPrompt(next)) {
      next =
          draw(Prompt.whole(model.predict(new int[] {next.token()}, next.before().state())), true);
    }
    long added = 0;
    while (!ends(next) && added < request.most()) {
      added++;
      if (!reader.test(text.add(printable(decoder.rest(next.token(), next.known()))))
          || text.isStopped()) {
        return new Sample(text.toString(), added, text.isStopped());
      }
      next =
          draw(
              Prompt.whole(
                  model.afterOwn(next.token(), next.before(), added, sampling.remembered())),
              false);
    }
    var unused = reader.test(text.rest());
    return new Sample(text.toString(), added, ends(next));
  }

  private boolean ends(Opening next) {
    return switch (request.unit()) {
      case SENTENCE -> lexicon.endsLine(next.token(), next.known());
      case PASSAGE -> stops.contains(Subwords.END_NAME) && lexicon.endsDocument(next.token());
      case DOCUMENT -> lexicon.endsDocument(next.token());
    };
  }

  private Opening draw(List<Opening> choices, boolean isFirst) {
    OptionalInt unknown =
        sampling.allowsUnknown()
            ? OptionalInt.empty()
            : lexicon.vocabulary().id(Vocabulary.UNKNOWN);
    float[] logits = new float[choices.size()];
    for (int i = 0; i < logits.length; i++) {
      Opening one = choices.get(i);
      boolean isForbidden =
          one.token() == unknown.orElse(-1)
              || (isFirst && request.unit() == Unit.SENTENCE && ends(one) && !isInPrompt(one));
      logits[i] = isForbidden ? Float.NEGATIVE_INFINITY : one.logProbability();
    }
    return choices.get(sampling.draw(logits, random));
  }

  /** Whether a token adds nothing to the prompt. */
  private boolean isInPrompt(Opening one) {
    return lexicon
        .subwords()
        .filter(all -> all.decode(one.token()).length == one.known())
        .isPresent();
  }

  private static String printable(String text) {
    return CONTROLS.matcher(text).replaceAll("");
  }
}
