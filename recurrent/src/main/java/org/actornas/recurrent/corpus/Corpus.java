package org.actornas.recurrent.corpus;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.actornas.checkpoint.Sha256;
import org.actornas.protocol.status.UnknownWords;

/** A text as token ids: a vocabulary and three splits. Immutable. */
public final class Corpus {
  /**
   * The heap that a token needs while a text is read: its id, and its {@linkplain PackedNumbers
   * packed number}.
   */
  public static final int BYTES_TO_READ_A_TOKEN = Integer.BYTES + 2;

  /** The number of integers that are hashed at once. */
  private static final int INTEGERS = 1 << 14;

  private final String name;
  private final Lexicon lexicon;
  private final Part train;
  private final Part valid;
  private final Part test;
  private final String hash;
  private final Optional<String> doubt;

  /** The token frequencies of each split, indexed by token id. */
  private final Map<Split, int[]> counts = new EnumMap<>(Split.class);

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
    this(name, new Lexicon(vocabulary, Reading.words(0)), train, valid, test, Optional.empty());
  }

  /**
   * @param doubt see {@link #doubt}
   */
  Corpus(String name, Lexicon lexicon, Part train, Part valid, Part test, Optional<String> doubt) {
    this.doubt = doubt;
    this.name = name;
    this.lexicon = lexicon;
    this.train = train;
    this.valid = valid;
    this.test = test;
    for (Split split : Split.values()) {
      counts.put(split, count(part(split), vocabulary().size()));
    }
    this.hash = hash(vocabulary(), List.of(train, valid, test));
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

  /** A warning with advice, if the text is probably not read as the user intends. */
  public Optional<String> doubt() {
    return doubt;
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
    return new Streams(tokens(split), batch);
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

  /** The most serious doubt about the text. */
  public Optional<String> warning() {
    return doubt().or(() -> unknownWords().warning());
  }
}
