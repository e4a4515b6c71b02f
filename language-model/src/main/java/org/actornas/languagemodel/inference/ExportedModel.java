package org.actornas.languagemodel.inference;

import java.io.IOException;
import java.nio.IntBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.IntFunction;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.languagemodel.cell.FixedArchitecture;
import org.actornas.languagemodel.cell.PartModel;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.graph.InferenceGraph;
import org.actornas.languagemodel.graph.InferenceGraph.Predicted;
import org.actornas.languagemodel.graph.InferenceGraph.Scores;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.runs.json.JsonText;
import org.actornas.tensorflow.Gpus;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.TextIndex;
import org.tensorflow.Graph;
import org.tensorflow.Session;

/**
 * The loaded model of a folder {@code best/}. It runs on the CPU, on the calling thread, and any
 * number of threads can use it at once.
 *
 * <p>The SavedModel searches its window and its index inside the graph, which is portable and slow.
 * So this class puts its weights into an {@link InferenceGraph}. B is the batch size, T the number
 * of time steps, H the size of the state and V the size of the vocabulary.
 */
public final class ExportedModel implements AutoCloseable {
  /** The file with the graph and its weights, relative to {@code best/}. */
  public static final String GRAPH_FILE = "saved_model/saved_model.pb";

  /** Input: token ids, int32 [B, T]. */
  public static final String TOKENS = "tokens";

  /**
   * Input: the hidden state before the first token, float32 [B, H]; zeros at the beginning of a
   * text.
   */
  public static final String STATE = "state";

  /** Output: for each token, the log probability of each possible next word, float32 [B, T, V]. */
  public static final String LOG_PROBABILITIES = "log_probabilities";

  /** Output: the hidden state after the last token, float32 [B, H]. */
  public static final String NEXT_STATE = "next_state";

  /** The file with the {@link #temperature}, which only models of subwords have. */
  public static final String SAMPLING_FILE = "sampling.json";

  /** The content of {@link #SAMPLING_FILE}. */
  public record Defaults(double temperature) {}

  /** The number of log probabilities to compute at once. It affects only speed and memory. */
  private static final int VALUES = 1 << 21;

  private final Lexicon lexicon;
  private final Accents accents;
  private final double temperature;
  private final WeightsShape sizes;
  private final Optional<TextIndex> index;

  /** The number of last tokens that copying reads; 0 unless the model copies. */
  private final int window;

  private final Graph graph;
  private final InferenceGraph inference;
  private final Session session;

  /** Keeps the native memory while a thread computes. */
  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  private boolean isClosed;
  private Optional<KnownWords> words = Optional.empty();

  /**
   * All that a model knows of the text so far.
   *
   * @param carry [H]
   * @param latest the last tokens, for the lookup
   * @param window the last tokens for copying, with -1 for a forgotten one
   * @param isExcerpt see {@link TextIndex#EXCERPT}
   */
  @SuppressWarnings("ArrayRecordComponent") // read-only by convention, to avoid copies
  record State(float[] carry, int[] latest, int[] window, boolean isExcerpt) {}

  /**
   * The outputs for one text.
   *
   * @param logProbabilities [T, V]
   */
  @SuppressWarnings("ArrayRecordComponent") // read-only by convention, to avoid copies
  record Outputs(float[] logProbabilities, State state) {}

  private ExportedModel(Graph graph, ModelFile file, Lexicon lexicon, double temperature) {
    this.graph = graph;
    this.lexicon = lexicon;
    this.accents = Accents.of(lexicon);
    this.temperature = temperature;
    this.sizes = file.shape().sizes();
    this.index = file.index();
    this.window = PartModel.remembered(sizes.parts()).getOrDefault(PartKind.COPYING, 0);
    GraphScope scope = GraphScope.portable(graph);
    this.inference =
        new InferenceGraph(
            scope,
            sizes,
            file.maxHiddenNorm(),
            file.shape().constants(scope.tf(), file.weights()),
            new FixedArchitecture(file.shape().cell()));
    this.session = SessionSettings.singleThreaded().openFrozen(graph);
  }

  /**
   * Loads a model. The caller closes it.
   *
   * @throws DamagedFileException if its files are incomplete, or do not belong together
   */
  public static ExportedModel open(Path folder, Lexicon lexicon) throws IOException {
    double temperature = temperatureIn(folder.resolve(SAMPLING_FILE));
    ModelFile file = ModelFile.read(folder);
    int size = file.shape().sizes().vocabulary();
    if (size != lexicon.vocabulary().size()) {
      throw new DamagedFileException(
          folder.resolve(Lexicon.VOCABULARY_FILE),
          "it has %d lines, but the model has %d tokens"
              .formatted(lexicon.vocabulary().size(), size));
    }
    return Gpus.onNewGraph(graph -> new ExportedModel(graph, file, lexicon, temperature));
  }

  private static double temperatureIn(Path file) throws IOException {
    double temperature =
        JsonText.readFile(file, Defaults.class).map(Defaults::temperature).orElse(1.0);
    if (!(temperature >= 0 && Double.isFinite(temperature))) {
      throw new DamagedFileException(file, "'temperature' must be a number of at least 0");
    }
    return temperature;
  }

  /** The temperature at which the model writes, unless the user gives one. */
  public double temperature() {
    return temperature;
  }

  public Lexicon lexicon() {
    return lexicon;
  }

  /** Returns a text with its accents in the form that the model knows. */
  public String normalized(String text) {
    return accents.applyTo(text);
  }

  /** Returns a text with the accents and the line ends that the model knows. */
  public String adapted(String text) {
    return lexicon.conventions().adapted(normalized(text));
  }

  /**
   * The words of the training text; empty unless a lookup has that text. The first call finds them.
   */
  synchronized Optional<KnownWords> words() {
    words = words.or(() -> index.map(own -> KnownWords.of(lexicon, own.text())));
    return words;
  }

  /** Returns the state at the beginning of a text. */
  State start() {
    return new State(new float[sizes.state()], new int[0], new int[0], false);
  }

  /** Returns the state before a text that may stand anywhere, such as a single line. */
  State anywhere() {
    return new State(new float[sizes.state()], new int[0], new int[0], true);
  }

  /** The most time steps of a minibatch with some streams. */
  int steps(int batch) {
    return Math.max(1, Math.min(64, VALUES / sizes.vocabulary() / batch));
  }

  /** Reads the beginning of a text, and predicts the next token. */
  Outputs after(State start, int[] ids) {
    if (ids.length == 0) {
      return new Outputs(new float[0], start);
    }
    State state = start;
    int last = ids.length - 1;
    for (int at = 0; at < last; at += steps(1)) {
      state =
          predict(Arrays.copyOfRange(ids, at, Math.min(last, at + steps(1))), state, Scores.TARGETS)
              .state();
    }
    return predict(new int[] {ids[last]}, state);
  }

  /**
   * Reads a token that the model has drawn itself. A model that copies then forgets an earlier one,
   * because each repetition of its own text would make the next one more likely.
   *
   * @param drawn the number of drawn tokens, including this one
   * @param kept the number of drawn tokens that the model keeps for the next call
   */
  Outputs afterOwn(int id, State before, long drawn, int kept) {
    int[] seen = before.window().clone();
    // Even among so few tokens, a repeated one would be a match, and repeat itself for ever.
    long own = kept > Sampling.USUAL_REMEMBERED ? 0 : Math.min(kept, Math.min(drawn - 1, window));
    for (int at = seen.length - (int) own; at < seen.length; at++) {
      seen[at] = seen[at] == id ? -1 : seen[at];
    }
    Outputs outputs =
        predict(
            new int[] {id}, new State(before.carry(), before.latest(), seen, before.isExcerpt()));
    if (kept < Math.min(drawn, window)) {
      int[] after = outputs.state().window();
      after[after.length - 1 - kept] = -1;
    }
    return outputs;
  }

  /** Predicts the successor of each of some further tokens. */
  Outputs predict(int[] tokens, State before) {
    return predict(tokens, before, Scores.VOCABULARY);
  }

  private Outputs predict(int[] tokens, State before, Scores scores) {
    Minibatch.History history =
        history(
            stream -> IntBuffer.wrap(before.latest()),
            stream -> IntBuffer.wrap(before.window()),
            before.isExcerpt());
    Predicted result =
        run(new Minibatch(tokens.length, 1, tokens, tokens, history), before.carry(), scores);
    return new Outputs(
        result.logProbabilities(),
        new State(
            result.carry(),
            last(before.latest(), tokens, TextIndex.CONTEXT),
            last(before.window(), tokens, window),
            before.isExcerpt()));
  }

  private static int[] last(int[] earlier, int[] later, int most) {
    int from = Math.max(0, earlier.length + later.length - most);
    if (from >= earlier.length) {
      return Arrays.copyOfRange(later, from - earlier.length, later.length);
    }
    int[] all = Arrays.copyOfRange(earlier, from, earlier.length + later.length);
    System.arraycopy(later, 0, all, earlier.length - from, later.length);
    return all;
  }

  /** Adds this model's index to the texts before some streams. */
  Minibatch.History history(
      IntFunction<IntBuffer> texts, IntFunction<IntBuffer> windows, boolean areExcerpts) {
    return new Minibatch.History() {
      @Override
      public IntBuffer of(int stream) {
        return texts.apply(stream);
      }

      @Override
      public IntBuffer window(int stream) {
        return windows.apply(stream);
      }

      @Override
      public TextIndex index() {
        return index.orElseThrow();
      }

      @Override
      public int place(int stream) {
        return areExcerpts ? TextIndex.EXCERPT : TextIndex.ELSEWHERE;
      }
    };
  }

  /**
   * Runs the graph.
   *
   * @param carry [B, H]
   * @throws CancellationException if the thread is interrupted
   */
  Predicted run(Minibatch minibatch, float[] carry, Scores scores) {
    if (Thread.currentThread().isInterrupted()) {
      throw new CancellationException("the thread is interrupted");
    }
    lock.readLock().lock();
    try {
      if (isClosed) {
        throw new IllegalStateException("the model is closed");
      }
      return inference.run(session, minibatch, carry, scores);
    } finally {
      lock.readLock().unlock();
    }
  }

  @Override
  public void close() {
    lock.writeLock().lock();
    try {
      isClosed = true;
      session.close();
      graph.close();
    } finally {
      lock.writeLock().unlock();
    }
  }
}
