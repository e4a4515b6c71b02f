package org.actornas.languagemodel.inference;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.languagemodel.inference.Prompt.Opening;
import org.actornas.text.corpus.Conversation;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.TextDecoder;
import org.actornas.text.corpus.Vocabulary;
import org.actornas.text.subword.Subwords;
import org.jspecify.annotations.Nullable;

/** Draws independent texts that continue one prompt. */
public final class TextSampler {
  /** A model can draw any byte, and these would command a terminal. */
  private static final Pattern CONTROLS = Pattern.compile("[\\p{Cc}&&[^\\t\\n\\r\\f]]");

  /** The usual limit on the tokens of a document or an answer. */
  public static final int DOCUMENT_LENGTH = 2000;

  /** After so many tokens, a reply ends with its line. */
  private static final int REPLY_LENGTH = 50;

  /** The kind of text to write. */
  public enum Unit {
    /** Ends with its line, and has at least one token more than the prompt. */
    SENTENCE,
    /** Goes on over lines and documents. */
    PASSAGE,
    /** Begins after the end of a document, and ends with one, if the model has that token. */
    DOCUMENT,
    /**
     * Joins the prompt as it was given, and ends with its document. Without a prompt, it is a whole
     * document.
     */
    COMPLETION,
    /**
     * A completion in place of an answer. It has some text, and ends with a line after a few
     * sentences.
     */
    REPLY,
    /** The rest of a message in a conversation, without the white space at its end. */
    ANSWER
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

  private final String prompt;
  private final List<String> stops;
  private final Prompt openings;

  /** Whether a model of words puts a space before its first one. */
  private final boolean needsSpace;

  public TextSampler(ExportedModel model, Request request, Sampling sampling) {
    this.model = model;
    this.lexicon = model.lexicon();
    this.request = request;
    this.sampling = sampling;

    this.prompt = lexicon.reading().isRaw() ? model.adapted(request.prompt()) : request.prompt();
    boolean isAnswer = request.unit() == Unit.ANSWER;
    this.stops =
        Stream.concat(
                request.stops().stream(),
                Conversation.AFTER_ANSWER.stream().filter(any -> isAnswer))
            .map(model::adapted)
            .toList();
    boolean isCompletion = request.unit() == Unit.COMPLETION || request.unit() == Unit.REPLY;
    boolean beginsDocument =
        (isAnswer || request.unit() == Unit.DOCUMENT) && lexicon.hasDocuments();
    ExportedModel.State from = prompt.isEmpty() ? model.anywhere() : model.start();
    this.openings =
        isCompletion
            ? Prompt.toComplete(model, from, prompt)
            : Prompt.read(
                model,
                from,
                beginsDocument ? Subwords.END_NAME : lexicon.conventions().start(),
                prompt);
    String before = isCompletion ? prompt : prompt();
    this.needsSpace = !before.isEmpty() && before.equals(before.stripTrailing());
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

  /** Draws a whole text. */
  public Sample next(RandomGenerator random) {
    return begin(random, 0).finish();
  }

  /**
   * Begins a text.
   *
   * @param alternatives how many of the most probable tokens to list beside each drawn one
   */
  public Draft begin(RandomGenerator random, int alternatives) {
    return new Draft(random, alternatives);
  }

  /**
   * A text whose tokens are drawn when they are asked for. A token waits while it may begin a stop
   * text. The methods throw an {@link ArithmeticException} if no allowed token has a probability.
   */
  public final class Draft implements Iterator<ScoredToken> {
    private final RandomGenerator random;
    private final int alternatives;
    private final TextDecoder decoder = new TextDecoder(lexicon, needsSpace);
    private final StoppedText text = new StoppedText(stops, request.unit() == Unit.ANSWER);
    private @Nullable Opening last;
    private final Map<Integer, Integer> counts = new HashMap<>();
    private Optional<ScoredToken> end = Optional.empty();
    private long added;
    private boolean isComplete;

    private Draft(RandomGenerator random, int alternatives) {
      this.random = random;
      this.alternatives = alternatives;
    }

    @Override
    public boolean hasNext() {
      while (!text.hasCertain() && !text.hasEnded()) {
        drawToken();
      }
      return text.hasCertain();
    }

    @Override
    public ScoredToken next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return text.take();
    }

    /** Draws the remaining tokens, and returns the whole text. */
    public Sample finish() {
      forEachRemaining(token -> {});
      return new Sample(text.toString(), added, isComplete);
    }

    /** After the end, returns the drawn tokens that have added nothing, each with an empty text. */
    public List<ScoredToken> unwritten() {
      return Stream.concat(text.held(), end.stream())
          .map(one -> new ScoredToken("", one.logProbability(), one.alternatives()))
          .toList();
    }

    private void drawToken() {
      Prompt choices =
          last == null
              ? openings
              : Prompt.whole(
                  model.afterOwn(last.token(), last.before(), added, sampling.remembered()));
      int index = draw(choices, counts, random);
      if (isInPrompt(choices.opening(index))) {
        choices = choices.after(model, index);
        index = draw(choices, counts, random);
      }
      add(choices, index);
    }

    private void add(Prompt choices, int index) {
      Opening drawn = choices.opening(index);
      isComplete = request.unit() == Unit.REPLY ? endsReply(drawn) : ends(drawn);
      if (added == request.most()) {
        text.end();
      } else if (isComplete) {
        end = Optional.of(scored(choices, index));
        text.end();
      } else {
        text.add(scored(choices, index));
        isComplete = text.hasEnded();
        counts.merge(drawn.token(), 1, Integer::sum);
        last = drawn;
        added++;
      }
    }

    private boolean endsReply(Opening next) {
      return added >= REPLY_LENGTH
          ? lexicon.endsLine(next.token())
          : lexicon.endsDocument(next.token()) && !text.toString().isBlank();
    }

    private ScoredToken scored(Prompt choices, int index) {
      Prompt all =
          added == 0 && alternatives > 0
              ? openings.skipping(model, TextSampler.this::isInPrompt)
              : choices;
      List<ScoredToken> best =
          ScoredToken.best(
              all.logProbabilities,
              alternatives,
              other -> spelled(all.opening(other), decoder.copy()));
      return new ScoredToken(
          spelled(choices.opening(index), decoder), choices.logProbabilities[index], best);
    }

    private String spelled(Opening one, TextDecoder by) {
      return request.unit() != Unit.SENTENCE && ends(one)
          ? Subwords.END_NAME
          : printable(by.rest(one.token(), one.known()));
    }
  }

  private boolean ends(Opening next) {
    return switch (request.unit()) {
      case SENTENCE -> lexicon.endsLine(next.token(), next.known());
      case PASSAGE -> stops.contains(Subwords.END_NAME) && lexicon.endsDocument(next.token());
      case REPLY -> false; // the text so far decides
      case DOCUMENT, COMPLETION, ANSWER -> lexicon.endsDocument(next.token());
    };
  }

  private int draw(Prompt choices, Map<Integer, Integer> written, RandomGenerator random) {
    boolean isFirst = written.isEmpty();
    float[] logits = choices.logProbabilities.clone();
    // after the first token, the index of each is its id
    written.forEach((id, times) -> logits[id] -= sampling.penalty().after(times));
    if (!sampling.allowsUnknown()) { // only words can be unknown, and their index is their id
      lexicon
          .vocabulary()
          .id(Vocabulary.UNKNOWN)
          .ifPresent(id -> logits[id] = Float.NEGATIVE_INFINITY);
    }
    for (int i = 0; isFirst && request.unit() == Unit.SENTENCE && i < logits.length; i++) {
      if (ends(choices.opening(i)) && !isInPrompt(choices.opening(i))) {
        logits[i] = Float.NEGATIVE_INFINITY;
      }
    }
    return sampling.draw(logits, random);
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
