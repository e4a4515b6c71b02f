package org.actornas.text.corpus;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import org.actornas.checkpoint.Sha256;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.Repetition;
import org.actornas.runs.TextFiles;
import org.jspecify.annotations.Nullable;

/** A text as token ids: a vocabulary and three splits. Immutable. */
public final class Corpus {
  /**
   * The heap that a token needs while a text is read: its id, and its {@linkplain PackedNumbers
   * packed number}.
   */
  public static final int BYTES_TO_READ_A_TOKEN = Integer.BYTES + 2;

  /** The number of integers that are hashed at once. */
  private static final int INTEGERS = 1 << 14;

  /** The number of passages that are left of a split that is too long to score. */
  private static final int PASSAGES = 16;

  /** The bytes of gzip's header and trailer. */
  private static final int GZIP_FRAME = 18;

  private final String name;
  private final Lexicon lexicon;
  private final Part train;
  private final Part valid;
  private final Part test;
  private final String hash;
  private final Optional<String> doubt;
  private final Optional<String> note;
  private final TextFiles files;

  /** The token frequencies of each split, indexed by token id. */
  private final Map<Split, int[]> counts = new EnumMap<>(Split.class);

  private @Nullable TextIndex index;
  private @Nullable Repetition repetition;

  /**
   * The tokens of a split and where they come from.
   *
   * @param source the name of the file, for error messages
   * @param tokens token ids
   */
  @SuppressWarnings("ArrayRecordComponent") // read-only by convention, to avoid copies
  public record Part(String source, int[] tokens) {}

  /**
   * @param name the name that users see; not part of the hash
   * @throws IllegalArgumentException if a part has a token id that the vocabulary lacks
   */
  public Corpus(String name, Vocabulary vocabulary, Part train, Part valid, Part test) {
    this(
        name,
        new Lexicon(vocabulary, Reading.words(0)),
        List.of(train, valid, test),
        Optional.empty(),
        Optional.empty(),
        TextFiles.NONE);
  }

  /**
   * @param parts in the order of {@link Split}
   * @param doubt see {@link #doubt}
   * @param note see {@link #note}
   */
  Corpus(
      String name,
      Lexicon lexicon,
      List<Part> parts,
      Optional<String> doubt,
      Optional<String> note,
      TextFiles files) {
    this.files = files;
    this.doubt = doubt;
    this.note = note;
    this.name = name;
    this.lexicon = lexicon;
    this.train = parts.get(0);
    this.valid = parts.get(1);
    this.test = parts.get(2);
    for (Split split : Split.values()) {
      counts.put(split, count(part(split), vocabulary().size()));
    }
    this.hash = hash(vocabulary(), parts);
  }

  private static int[] count(Part part, int vocabularySize) {
    int[] counts = new int[vocabularySize];
    for (int token : part.tokens()) {
      if (token < 0 || token >= vocabularySize) {
        throw new IllegalArgumentException(
            "%s has the token id %d, but the vocabulary has %d words"
                .formatted(part.source(), token, vocabularySize));
      }
      counts[token]++;
    }
    return counts;
  }

  public String name() {
    return name;
  }

  /** Warnings with advice, one on each line, if the text is probably not read as intended. */
  public Optional<String> doubt() {
    return doubt;
  }

  /** For a raw text, what was read and left out. Otherwise what only a raw reading would keep. */
  public Optional<String> note() {
    return note;
  }

  /**
   * Returns a copy whose validation and test splits have at most about this many tokens each. A
   * longer split is replaced by passages that are evenly spread over it.
   */
  public Corpus scoringAtMost(int tokens) {
    return new Corpus(
        name,
        lexicon,
        List.of(train, shortened(valid, tokens), shortened(test, tokens)),
        doubt,
        note,
        files);
  }

  /** Returns a copy with other tokens in the validation and test splits. */
  Corpus measuring(int[] ofValid, int[] ofTest) {
    String unseen = " without the text of the first model";
    List<Part> parts =
        List.of(
            train,
            new Part(valid.source() + unseen, ofValid),
            new Part(test.source() + unseen, ofTest));
    return new Corpus(name, lexicon, parts, doubt, note, files);
  }

  private Part shortened(Part part, int most) {
    int[] tokens = part.tokens();
    if (tokens.length <= most) {
      return part;
    }
    IntStream.Builder kept = IntStream.builder();
    for (long passage = 0; passage < PASSAGES; passage++) {
      int from = (int) (passage * tokens.length / PASSAGES);
      int to = from + most / PASSAGES;
      // whole lines, unless they are very long
      Arrays.stream(
              tokens,
              lineStart(tokens, from, (from + to) / 2),
              lineStart(tokens, to, Math.min(tokens.length, to + most / PASSAGES / 2)))
          .forEach(kept);
    }
    return new Part(part.source() + " within nas.corpus.max-scored-tokens", kept.build().toArray());
  }

  /** The first start of a line from an index on; of a character if none is before the limit. */
  private int lineStart(int[] tokens, int from, int limit) {
    return IntStream.range(from, limit)
        .filter(at -> at == 0 || lexicon.endsLine(tokens[at - 1]))
        .findFirst()
        .orElseGet(
            () ->
                IntStream.range(from, tokens.length)
                    .filter(
                        at ->
                            lexicon
                                .subwords()
                                .map(all -> all.beginsCharacter(tokens[at]))
                                .orElse(true))
                    .findFirst()
                    .orElse(tokens.length));
  }

  /**
   * The bits per byte that gzip needs for a split at its best level; empty unless the text is raw.
   */
  public Optional<Double> gzipBitsPerByte(Split split) {
    return lexicon
        .subwords()
        .map(
            subwords ->
                (double) Byte.SIZE
                    * gzipLength(subwords.decode(tokens(split)))
                    / IntStream.of(tokens(split)).mapToLong(subwords::length).sum());
  }

  private static long gzipLength(byte[] text) {
    Deflater deflater = new Deflater(Deflater.BEST_COMPRESSION, true);
    try {
      deflater.setInput(text);
      deflater.finish();
      byte[] buffer = new byte[1 << 16];
      while (!deflater.finished()) {
        deflater.deflate(buffer);
      }
      return deflater.getBytesWritten() + GZIP_FRAME;
    } finally {
      deflater.end();
    }
  }

  /** The files that were read. */
  public TextFiles files() {
    return files;
  }

  /** How much of the test split repeats the training split. The first call measures it. */
  public synchronized Repetition repetition() {
    if (repetition == null) {
      repetition = repetitionOf(this);
    }
    return repetition;
  }

  /** How much of the test split repeats the training split of a corpus with the same tokens. */
  public Repetition repetitionOf(Corpus other) {
    return new Repetition(
        new Overlap(lexicon).share(other.tokens(Split.TRAIN), tokens(Split.TEST)));
  }

  /** Whether a text has a piece of the training split, of about a line. */
  public boolean isQuotedBy(String text) {
    int[] quote = lexicon.ids(lexicon.promptTokens(text));
    return new Overlap(lexicon).share(tokens(Split.TRAIN), quote) > 0;
  }

  public Vocabulary vocabulary() {
    return lexicon.vocabulary();
  }

  public Lexicon lexicon() {
    return lexicon;
  }

  /** All tokens of a split in order. Do not change the array. */
  public int[] tokens(Split split) {
    return part(split).tokens();
  }

  /**
   * Identifies the corpus, so that two nodes can check that they have the same one. The hash is the
   * hexadecimal SHA-256 of four lists: the vocabulary and the tokens of the three splits. Each list
   * is prefixed with its length, and each word with its UTF-8 byte count. Integers are 4 bytes,
   * big-endian.
   */
  public String hash() {
    return hash;
  }

  /**
   * The perplexity of a model that knows only how often each token occurs in the training split.
   * Any language model should be better.
   *
   * @return the perplexity over all tokens of the split. The probabilities use add-one smoothing:
   *     {@code p(w) = (count of w in train + 1) / (tokens of train + V)}, where V is the size of
   *     the vocabulary
   */
  public double unigramPerplexity(Split split) {
    double total = (double) tokens(Split.TRAIN).length + vocabulary().size();
    double sum = 0;
    for (int id = 0; id < vocabulary().size(); id++) {
      sum += counts(split)[id] * Math.log((counts(Split.TRAIN)[id] + 1) / total);
    }
    return Math.exp(-sum / tokens(split).length);
  }

  /**
   * Returns the fraction of words in each split that are {@code <unk>}. {@code <eos>} does not
   * count as a word.
   */
  public UnknownWords unknownWords() {
    return new UnknownWords(
        unknownShare(Split.TRAIN), unknownShare(Split.VALID), unknownShare(Split.TEST));
  }

  /** How often each token occurs in the training split, [V]. */
  public int[] trainingCounts() {
    return counts(Split.TRAIN).clone();
  }

  /** The logarithms of the probabilities behind {@link #unigramPerplexity}, [V]. */
  public float[] logFrequencies() {
    float[] logs = new float[vocabulary().size()];
    double total = (double) tokens(Split.TRAIN).length + logs.length;
    for (int id = 0; id < logs.length; id++) {
      logs[id] = (float) StrictMath.log((counts(Split.TRAIN)[id] + 1) / total);
    }
    return logs;
  }

  private double unknownShare(Split split) {
    int words = tokens(split).length - occurrences(split, Vocabulary.END_OF_SENTENCE);
    return words == 0 ? 0 : (double) occurrences(split, Vocabulary.UNKNOWN) / words;
  }

  private int[] counts(Split split) {
    return Objects.requireNonNull(counts.get(split));
  }

  private int occurrences(Split split, String word) {
    return vocabulary().id(word).stream().map(id -> counts(split)[id]).sum();
  }

  /**
   * Returns the tokens of a split as {@code batch} parallel streams. The split must be long enough.
   */
  public Streams streams(Split split, int batch) {
    return new Streams(tokens(split), batch, this, split == Split.TRAIN);
  }

  /** Returns the index of the training split. The first call builds it. */
  public synchronized TextIndex index() {
    if (index == null) {
      index = new TextIndex(tokens(Split.TRAIN), vocabulary().size(), TextIndex.MOST_TOKENS);
    }
    return index;
  }

  /**
   * Checks that a split is long enough for parallel streams.
   *
   * @param key the configuration key to name in the error message
   * @param count the number of streams
   * @param steps the minimum number of time steps that each stream must provide
   * @throws CorpusException if the split has fewer than {@code count * (steps + 1)} tokens. The
   *     extra token in each stream serves only as a target
   */
  public void requireStreams(Split split, String key, int count, int steps) {
    int length = tokens(split).length;
    int most = length / (steps + 1);
    if (most < count) {
      throw new CorpusException(
          "%s has %,d tokens, but nas.%s = %d needs at least %,d. Use a longer text%s."
              .formatted(
                  part(split).source(),
                  length,
                  key,
                  count,
                  (long) count * (steps + 1),
                  most < 1 ? "" : ", or --set %s=%d".formatted(key, most)));
    }
  }

  private Part part(Split split) {
    return switch (split) {
      case TRAIN -> train;
      case VALID -> valid;
      case TEST -> test;
    };
  }

  private static String hash(Vocabulary vocabulary, List<Part> parts) {
    MessageDigest digest = Sha256.digest();
    ByteBuffer buffer = ByteBuffer.allocate(INTEGERS * Integer.BYTES);
    buffer.putInt(vocabulary.size());
    for (String word : vocabulary.words()) {
      byte[] utf8 = word.getBytes(StandardCharsets.UTF_8);
      buffer.putInt(utf8.length);
      drain(buffer, digest);
      digest.update(utf8);
    }
    for (Part part : parts) {
      int[] tokens = part.tokens();
      buffer.putInt(tokens.length);
      drain(buffer, digest);
      for (int from = 0; from < tokens.length; from += INTEGERS) {
        int count = Math.min(INTEGERS, tokens.length - from);
        buffer.asIntBuffer().put(tokens, from, count);
        drain(buffer.position(count * Integer.BYTES), digest);
      }
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  private static void drain(ByteBuffer buffer, MessageDigest digest) {
    digest.update(buffer.flip());
    buffer.clear();
  }

  /** The note on how the text was read, and then the warnings, the most serious one first. */
  public List<Diagnostic> diagnostics() {
    return Stream.of(
            note.map(text -> Diagnostic.note("text-read", text)),
            doubt
                .map(text -> Diagnostic.warning("text-doubtful", text))
                .or(
                    () ->
                        unknownWords()
                            .warning()
                            .map(text -> Diagnostic.warning("words-unknown", text))),
            repetition().warning().map(text -> Diagnostic.warning("text-repeats", text)))
        .flatMap(Optional::stream)
        .toList();
  }

  /** What a run records about this corpus. */
  public CorpusFacts facts() {
    return new CorpusFacts(
        name(),
        hash(),
        tokens(Split.TRAIN).length,
        tokens(Split.VALID).length,
        tokens(Split.TEST).length,
        vocabulary().size(),
        unigramPerplexity(Split.VALID),
        unknownWords(),
        note().filter(any -> lexicon().reading().isRaw()).orElse(""),
        Optional.of(repetition().share()));
  }
}
