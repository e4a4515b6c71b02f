package org.actornas.runs;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.Fence;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.status.UnknownWords;

/**
 * Describes the corpus of a run. The search writes these facts to {@code corpus.json} when it
 * starts, and to {@code run.json} when it ends.
 *
 * @param name {@code glosses}, or the name of the folder or file
 * @param hash the SHA-256 of the tokens and the words
 * @param trainTokens the number of tokens in the training split, including {@code <eos>}
 * @param vocabulary the number of words
 * @param unigramPerplexity the perplexity of a unigram model on the validation split
 * @param unknownWords the fraction of each split's words that the vocabulary lacks
 * @param rawText what was read and left out, if the tokens are subwords; otherwise empty
 * @param repeatedTestShare see {@link Repetition}; empty in the files of earlier releases
 */
public record CorpusFacts(
    String name,
    String hash,
    int trainTokens,
    int validTokens,
    int testTokens,
    int vocabulary,
    double unigramPerplexity,
    UnknownWords unknownWords,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String rawText,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Double> repeatedTestShare) {
  /** The facts about a corpus of words or characters. */
  public CorpusFacts(
      String name,
      String hash,
      int trainTokens,
      int validTokens,
      int testTokens,
      int vocabulary,
      double unigramPerplexity,
      UnknownWords unknownWords) {
    this(
        name,
        hash,
        trainTokens,
        validTokens,
        testTokens,
        vocabulary,
        unigramPerplexity,
        unknownWords,
        "",
        Optional.empty());
  }

  public Optional<Repetition> repetition() {
    return repeatedTestShare.map(Repetition::new);
  }

  /** What a token is called. */
  public String unit() {
    return rawText.isEmpty() ? "word" : "subword";
  }

  /** The facts to show to users, by name. */
  public Map<String, String> shown() {
    Map<String, String> shown = new LinkedHashMap<>();
    shown.put("tokens (train / valid / test)", tokensText());
    shown.put("vocabulary", vocabularyText());
    if (rawText.isEmpty()) {
      shown.put("unknown words (train / valid / test)", unknownWords.text());
    } else {
      shown.put("reading", rawText);
    }
    repetition()
        .ifPresent(
            repeated ->
                shown.put("test split that repeats the training split", repeated.percent()));
    return shown;
  }

  /** The number of tokens in each split. */
  public String tokensText() {
    return String.format(Locale.ROOT, "%,d / %,d / %,d", trainTokens, validTokens, testTokens);
  }

  public String vocabularyText() {
    return String.format(Locale.ROOT, "%,d %ss", vocabulary, unit());
  }

  /** Writes the file into a run's folder atomically. */
  public void write(Fence fence) throws IOException {
    String text = RunFacts.JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n";
    fence.write(RunFile.CORPUS.in(fence.run()), text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Reads a run's corpus.json. Empty if the search has not started yet, or if it needs no corpus.
   */
  public static Optional<CorpusFacts> read(Path run) throws IOException {
    Path file = RunFile.CORPUS.in(run);
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    try {
      JsonNode json = RunFacts.JSON.readValue(Files.readAllBytes(file), JsonNode.class);
      addOmittedKeys(json);
      return Optional.ofNullable(RunFacts.JSON.treeToValue(json, CorpusFacts.class));
    } catch (JsonProcessingException e) {
      throw new DamagedFileException(file, e.getOriginalMessage(), e);
    }
  }

  /** Adds the keys that the JSON of a corpus of words, or of an earlier release, leaves out. */
  static void addOmittedKeys(JsonNode json) {
    if (json instanceof ObjectNode corpus) {
      corpus.putIfAbsent("raw_text", corpus.textNode(""));
      corpus.putIfAbsent("repeated_test_share", corpus.nullNode());
    }
  }
}
