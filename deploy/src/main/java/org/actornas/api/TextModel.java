package org.actornas.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.languagemodel.inference.LineScores;
import org.actornas.languagemodel.inference.Sampling;
import org.actornas.languagemodel.inference.ScoredText;
import org.actornas.languagemodel.inference.ScoredToken;
import org.actornas.languagemodel.inference.TextSampler;
import org.actornas.languagemodel.inference.TextSampler.Request;
import org.actornas.languagemodel.inference.WordSearch;
import org.actornas.search.lifecycle.ModelFolder;
import org.actornas.text.corpus.Conversation;

/**
 * A trained language model, which writes, scores and completes text.
 *
 * <p>Load it once. Any number of threads can use it at once, and each call computes on its own
 * thread. An interrupt ends a call with a {@link java.util.concurrent.CancellationException}. All
 * log probabilities have the base e.
 */
public final class TextModel implements AutoCloseable {
  private final ExportedModel model;

  /**
   * A token of a text.
   *
   * @param text a character that spans several tokens belongs to the last one
   */
  public record Token(String text, double logProbability) {}

  /** The tokens of a scored text, which together spell it as the model has read it. */
  public record Score(List<Token> tokens) {
    public Score {
      tokens = List.copyOf(tokens);
    }

    /** The sum over all tokens. */
    public double logProbability() {
      return tokens.stream().mapToDouble(Token::logProbability).sum();
    }

    /** The perplexity; NaN for an empty text. */
    public double perplexity() {
      return Math.exp(-logProbability() / tokens.size());
    }
  }

  /**
   * A whole word for the end of a prefix.
   *
   * @param completion the text to append to the prefix
   */
  public record Word(String word, String completion, double logProbability) {}

  private TextModel(ExportedModel model) {
    this.model = model;
  }

  /**
   * Loads a model. Close it to free its native memory.
   *
   * @param folder a finished run, or a folder such as its {@code best/}
   * @throws IOException if a file is missing or damaged. The message names it
   */
  public static TextModel load(Path folder) throws IOException {
    // JavaCPP would measure the process for each tensor, and fail if it is much larger than the
    // heap.
    System.getProperties().putIfAbsent("org.bytedeco.javacpp.maxPhysicalBytes", "0");
    return new TextModel(
        ModelFolder.open(
            Files.isDirectory(RunFile.BEST.in(folder)) ? RunFile.BEST.in(folder) : folder));
  }

  /**
   * Continues a text, at most to the end of its document. The stream draws each token when it is
   * asked for.
   *
   * @param prompt may be empty, or end inside a word
   */
  public Stream<Token> write(String prompt, WritingOptions options) {
    return drawn(
        new Request(TextSampler.Unit.COMPLETION, prompt, options.tokens, options.stops), options);
  }

  /** Answers a user's message, with a model of conversations. */
  public Stream<Token> answer(String message, WritingOptions options) {
    return answer("", message, options);
  }

  /**
   * Answers a later message of a conversation.
   *
   * @param earlier the lines so far, which begin with "System: ", "User: " or "Assistant: "
   * @throws IllegalStateException if the model has not been trained on conversations
   */
  public Stream<Token> answer(String earlier, String message, WritingOptions options) {
    if (!model.lexicon().conventions().conversations()) {
      throw new IllegalStateException(
          "This model has not been trained on conversations. Use write.");
    }
    return drawn(
        new Request(
            TextSampler.Unit.ANSWER,
            Conversation.prompt(earlier, message),
            options.tokens,
            options.stops),
        options);
  }

  private Stream<Token> drawn(Request request, WritingOptions options) {
    Sampling sampling =
        new Sampling(options.temperature.orElse(model.temperature()), options.topP, false);
    SplittableRandom random =
        new SplittableRandom(options.seed.orElseGet(ThreadLocalRandom.current()::nextLong));
    TextSampler.Draft draft = new TextSampler(model, request, sampling).begin(random, 0);
    return StreamSupport.stream(
            Spliterators.spliteratorUnknownSize(draft, Spliterator.ORDERED), false)
        .map(TextModel::token);
  }

  /** Scores a text as {@code nas score} does. */
  public Score score(String text) {
    return scoreOf(ScoredText.of(model, text));
  }

  /**
   * Scores each line on its own, as {@code nas score --per-line} does. Many lines at once are the
   * fastest.
   */
  public List<Score> scoreLines(List<String> lines) {
    return LineScores.of(model, lines).stream().map(TextModel::scoreOf).toList();
  }

  /**
   * Completes the word in which a prefix ends, or else proposes the next word. Returns the most
   * probable one first.
   *
   * @param count the most words, from 1 to 100
   */
  public List<Word> complete(String prefix, int count) {
    WritingOptions.require(
        count >= 1 && count <= WordSearch.MOST,
        "count is " + count + ". It must be from 1 to " + WordSearch.MOST + ".");
    return WordSearch.complete(model, prefix, count).stream()
        .map(one -> new Word(one.word(), one.completion(), one.logProbability()))
        .toList();
  }

  private static Score scoreOf(ScoredText text) {
    return new Score(text.tokens().map(TextModel::token).toList());
  }

  private static Token token(ScoredToken token) {
    return new Token(token.text(), token.logProbability());
  }

  /** Frees the model. Calls that still need it throw an {@link IllegalStateException}. */
  @Override
  public void close() {
    model.close();
  }
}
