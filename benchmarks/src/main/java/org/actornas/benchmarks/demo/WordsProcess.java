package org.actornas.benchmarks.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.regex.MatchResult;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.benchmarks.harness.Result;
import org.actornas.checkpoint.RunFile;
import org.actornas.recurrent.inference.ExportedModel;
import org.actornas.recurrent.inference.WordSearch;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.Reading;

/**
 * Completes words of the test split after three letters, with a model and with a table of word
 * pairs.
 */
public final class WordsProcess {
  private static final int WORDS = 1000;
  private static final int LETTERS = 3;
  private static final int CONTEXT = 1000;
  private static final int PROPOSALS = 5;

  /** That of single words and of recent ones, where pairs have 1. */
  private static final double WEIGHT = 0.2;

  private final NavigableMap<String, Integer> counts = new TreeMap<>();
  private final Map<String, Integer> pairs = new HashMap<>();

  private WordsProcess(String training) {
    String before = "";
    for (String word : words(training)) {
      counts.merge(word, 1, Integer::sum);
      pairs.merge(before + " " + word, 1, Integer::sum);
      before = word;
    }
  }

  public static List<Result> measure(String text, Path directory)
      throws IOException, InterruptedException {
    Path runs = Files.createTempDirectory(directory, "words-");
    var unused =
        WorthProcess.run(
            runs, "model", "--text=" + text, "--recipe=one-stage", "--time=100s", "--seed=4");
    Path splits = WritingProcess.splits(runs.resolve("model"));
    Path best = RunFile.BEST.in(runs.resolve("model"));
    try (ExportedModel model = ExportedModel.open(best, Lexicon.read(best, Reading.words(0)))) {
      return List.of(
          new WordsProcess(Files.readString(splits.resolve("train.txt")))
              .compare(text, model, Files.readString(splits.resolve("test.txt"))));
    }
  }

  private static List<String> words(String text) {
    return WordSearch.WORD.matcher(text).results().map(MatchResult::group).toList();
  }

  private Result compare(String name, ExportedModel model, String test) {
    List<MatchResult> all =
        WordSearch.WORD
            .matcher(test)
            .results()
            .filter(
                one -> one.start() > CONTEXT && one.group().matches("\\p{L}{" + LETTERS + "}.+"))
            .toList();
    int count = Math.min(WORDS, all.size());
    double ours = 0;
    double table = 0;
    double withRecent = 0;
    int invented = 0;
    for (MatchResult word :
        IntStream.range(0, count).mapToObj(at -> all.get(at * all.size() / count)).toList()) {
      String context = test.substring(word.start() - CONTEXT, word.start());
      String begun = word.group().substring(0, LETTERS);
      List<String> recent = words(context);
      String before = recent.isEmpty() ? "" : recent.get(recent.size() - 1);
      List<String> proposed =
          WordSearch.complete(model, context + begun, PROPOSALS).stream()
              .map(WordSearch.Word::word)
              .filter(one -> !one.equals(begun))
              .toList();
      ours += proposed.indexOf(word.group()) == 0 ? 1 : 0;
      table += best(before, begun, List.of()).equals(word.group()) ? 1 : 0;
      withRecent += best(before, begun, recent).equals(word.group()) ? 1 : 0;
      invented +=
          proposed.stream().allMatch(one -> counts.containsKey(one) || recent.contains(one))
              ? 0
              : 1;
    }
    return Result.of("Completed words", name)
        .with("right, %", 100 * ours / count)
        .with("/ word pairs", ours / table)
        .with("/ word pairs and recent words", ours / withRecent)
        .with("lists with an invented word", invented);
  }

  /** Takes the word with the highest interpolated probability. */
  private String best(String before, String begun, List<String> recent) {
    double total = counts.values().stream().mapToInt(one -> one).sum();
    ToDoubleFunction<String> probability =
        one ->
            (double) pairs.getOrDefault(before + " " + one, 0) / counts.getOrDefault(before, 1)
                + WEIGHT * counts.getOrDefault(one, 0) / total
                + WEIGHT * Collections.frequency(recent, one) / Math.max(1, recent.size());
    return Stream.concat(
            recent.stream(), counts.subMap(begun, begun + Character.MAX_VALUE).keySet().stream())
        .filter(one -> one.startsWith(begun) && !one.equals(begun))
        .max(Comparator.comparingDouble(probability))
        .orElse("");
  }
}
