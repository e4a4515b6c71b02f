package org.actornas.benchmarks.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.benchmarks.harness.NasCommand;
import org.actornas.benchmarks.harness.Result;
import org.actornas.checkpoint.RunFile;

/** Judges what a model and its plain LSTM write with the default options, beside the test split. */
public final class WritingProcess {
  /** Names a server's log, which the benchmark generates. */
  public static final String LOG = "log";

  private static final int SAMPLES = 5;
  private static final int TOKENS = 2000;
  private static final int PIECE = 50;

  /** Only every such piece is looked up, because the training text is long. */
  private static final int STRIDE = 25;

  /** About the characters of one sample. */
  private static final int LENGTH = 6000;

  private static final Pattern WORD = Pattern.compile("\\p{L}+");
  private static final Pattern NAME = Pattern.compile("[\\p{L}_]\\w*");

  private final String training;
  private final Set<String> words;
  private final Set<String> forms;

  WritingProcess(String training) {
    this.training = training;
    this.words = words(training).collect(Collectors.toSet());
    this.forms = training.lines().map(WritingProcess::form).collect(Collectors.toSet());
  }

  /** Searches a text with both recipes that copy. */
  public static List<Result> measure(String text, Path directory)
      throws IOException, InterruptedException {
    Path runs = Files.createTempDirectory(directory, "writing-");
    String path = "--text=" + (text.equals(LOG) ? writeLog(runs.resolve("server.txt")) : text);
    var unused =
        WorthProcess.run(
            runs,
            "one-stage",
            path,
            "--recipe=one-stage",
            "--lookup",
            "--time=60s",
            "--seed=4",
            "--set=finals.yardstick=same-time");
    unused = WorthProcess.run(runs, "parts", path, "--recipe=parts", "--time=60s", "--seed=5");
    List<Result> results = new ArrayList<>(judge(text + ", one-stage", runs.resolve("one-stage")));
    results.addAll(judge(text + ", parts", runs.resolve("parts")));
    return results;
  }

  /** Writes the splits of a run's text, and returns their folder. */
  static Path splits(Path run) throws IOException, InterruptedException {
    Path splits = run.resolveSibling(run.getFileName() + "-splits");
    var _ =
        NasCommand.run(
            NasCommand.OWN, "corpus", "--config=" + RunFile.CONFIG.in(run), "--out=" + splits);
    return splits;
  }

  /** Returns rows for the model of a run, for its LSTM and for its test split. */
  static List<Result> judge(String subject, Path run) throws IOException, InterruptedException {
    Path splits = splits(run);
    WritingProcess judge = new WritingProcess(Files.readString(splits.resolve("train.txt")));
    String test = Files.readString(splits.resolve("test.txt"));
    return List.of(
        judge.row(subject, samples(run)),
        judge.row(subject + ": the plain LSTM", samples(RunFile.YARDSTICK.in(run))),
        judge.row(
            subject + ": the test split",
            IntStream.range(0, SAMPLES)
                .map(i -> i * test.length() / SAMPLES)
                .mapToObj(
                    from -> test.substring(from, from + Math.min(LENGTH, test.length() / SAMPLES)))
                .toList()));
  }

  private static List<String> samples(Path model) throws IOException, InterruptedException {
    List<String> samples = new ArrayList<>();
    for (int seed = 1; seed <= SAMPLES; seed++) {
      samples.add(
          String.join(
              "\n",
              NasCommand.run(
                  NasCommand.OWN,
                  "generate",
                  model.toString(),
                  "--tokens=" + TOKENS,
                  "--seed=" + seed)));
    }
    return samples;
  }

  /** Each number is the mean over the samples, so that one which loops counts. */
  Result row(String subject, List<String> samples) {
    return Result.of("Written text, %", subject)
        .with("known words", mean(samples, text -> share(words(text), words::contains)))
        .with(
            "well-formed lines",
            mean(
                samples,
                text ->
                    share(
                        text.lines().filter(line -> !line.isBlank()),
                        line -> forms.contains(form(line)))))
        .with(
            "pieces that repeat the sample",
            mean(
                samples,
                text ->
                    share(pieces(text), at -> text.indexOf(text.substring(at, at + PIECE)) < at)))
        .with(
            "pieces of the training text",
            mean(
                samples,
                text ->
                    share(pieces(text), at -> training.contains(text.substring(at, at + PIECE)))));
  }

  private static double mean(List<String> samples, Function<String, Double> measure) {
    return samples.stream().mapToDouble(measure::apply).average().orElseThrow();
  }

  private static <T> double share(Stream<T> all, Predicate<T> holds) {
    return all.mapToInt(one -> holds.test(one) ? 100 : 0).average().orElse(0);
  }

  private static Stream<Integer> pieces(String text) {
    return Stream.iterate(0, at -> at + PIECE <= text.length(), at -> at + STRIDE);
  }

  private static Stream<String> words(String text) {
    return WORD.matcher(text).results().map(MatchResult::group);
  }

  /**
   * A line is well formed if the training text has its form: the same marks between any names and
   * digits.
   */
  private static String form(String line) {
    return NAME.matcher(line.strip()).replaceAll("a").replaceAll("\\d", "0");
  }

  /** The lines of a session repeat its day, address and user. */
  private static Path writeLog(Path file) throws IOException {
    SplittableRandom random = new SplittableRandom(4);
    List<String> methods = List.of("GET", "GET", "POST", "DELETE");
    List<String> folders = List.of("users", "orders", "files", "reports", "search");
    StringBuilder log = new StringBuilder();
    while (log.length() < 2_000_000) {
      String day =
          String.format(
              Locale.ROOT,
              "20%d-%02d-%02d",
              random.nextInt(10, 27),
              random.nextInt(1, 13),
              random.nextInt(1, 29));
      String client =
          "10.%d.%d user=%s"
              .formatted(
                  random.nextInt(100, 256),
                  random.nextInt(100, 256),
                  random
                      .ints(6, 'a', 'z' + 1)
                      .mapToObj(Character::toString)
                      .collect(Collectors.joining()));
      for (int line = random.nextInt(5, 30); line > 0; line--) {
        log.append(
            String.format(
                Locale.ROOT,
                "[%s %02d:%02d] %s \"%s /%s/%d\" %d\n",
                day,
                random.nextInt(24),
                random.nextInt(60),
                client,
                methods.get(random.nextInt(methods.size())),
                folders.get(random.nextInt(folders.size())),
                random.nextInt(10, 100),
                random.nextInt(10) == 0 ? 404 : 200));
      }
    }
    return Files.writeString(file, log);
  }
}
