package org.actornas.recurrent.inference;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.runs.json.JsonText;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.Gpus;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Lexicon;
import org.tensorflow.Graph;
import org.tensorflow.Operation;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.Signature;
import org.tensorflow.exceptions.TensorFlowException;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.ndarray.buffer.DataBuffers;
import org.tensorflow.proto.MetaGraphDef;
import org.tensorflow.proto.SavedModel;
import org.tensorflow.proto.SignatureDef;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Runs the SavedModel of a folder {@code best/} on the CPU. It relies only on the signature, so it
 * runs the models of all releases. B is the batch size, T the number of time steps, H the size of
 * the state and V the size of the vocabulary.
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

  /** In a model that copies, the operation with the last K tokens of the next state, [B, K]. */
  public static final String REMEMBERED = "remembered_tokens";

  /** The file with the {@link #temperature}, which only models of subwords have. */
  public static final String SAMPLING_FILE = "sampling.json";

  /** The content of {@link #SAMPLING_FILE}. */
  public record Defaults(double temperature) {}

  private final Lexicon lexicon;
  private final double temperature;
  private final SignatureDef signature;
  private final int stateSize;
  private final Graph graph;
  private final Session session;

  /** The number of tokens at the end of the state; 0 unless the model copies. */
  private long window;

  /**
   * The outputs of one call.
   *
   * @param logProbabilities [B, T, V]
   * @param state [B, H]
   */
  @SuppressWarnings("ArrayRecordComponent") // read-only by convention, to avoid copies
  record Outputs(float[] logProbabilities, float[] state) {}

  private ExportedModel(Lexicon lexicon, double temperature, SignatureDef signature) {
    this.temperature = temperature;
    this.lexicon = lexicon;
    this.signature = signature;
    this.stateSize = (int) signature.getInputsOrThrow(STATE).getTensorShape().getDim(1).getSize();
    this.graph = Gpus.newGraph();
    this.session = SessionSettings.singleThreaded().open(graph);
  }

  /**
   * Loads a model, and tries it on one token. The caller closes it.
   *
   * @throws DamagedFileException if the model does not run, or has another vocabulary size
   */
  public static ExportedModel open(Path folder, Lexicon lexicon) throws IOException {
    double temperature = temperatureIn(folder.resolve(SAMPLING_FILE));
    Path file = folder.resolve(GRAPH_FILE);
    try (InputStream in = Files.newInputStream(file)) {
      MetaGraphDef saved = SavedModel.parseFrom(in).getMetaGraphs(0);
      ExportedModel model =
          new ExportedModel(
              lexicon, temperature, saved.getSignatureDefOrThrow(Signature.DEFAULT_KEY));
      try {
        model.graph.importGraphDef(saved.getGraphDef());
        Operation remembered = model.graph.operation(REMEMBERED);
        model.window = remembered == null ? 0 : remembered.output(0).shape().get(1);
        model.requireVocabulary(folder.resolve(Lexicon.VOCABULARY_FILE));
        return model;
      } catch (IOException | RuntimeException e) {
        model.close();
        throw e;
      }
    } catch (InvalidProtocolBufferException
        | TensorFlowException
        | IllegalArgumentException
        | IndexOutOfBoundsException e) {
      throw new DamagedFileException(file, "it is incomplete, or is not a model that nas wrote", e);
    }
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

  private void requireVocabulary(Path file) throws DamagedFileException {
    int size = predict(new int[1], zeroState(1)).logProbabilities().length;
    if (size != lexicon.vocabulary().size()) {
      throw new DamagedFileException(
          file,
          "it has %d lines, but the model has %d tokens"
              .formatted(lexicon.vocabulary().size(), size));
    }
  }

  public Lexicon lexicon() {
    return lexicon;
  }

  /** Returns the state at the beginning of a text, [B, H]. */
  float[] zeroState(int batch) {
    return new float[batch * stateSize];
  }

  /** Reads the beginning of a text, and predicts the next token. */
  Outputs after(int[] ids) {
    Outputs outputs = new Outputs(new float[0], zeroState(1));
    for (int id : ids) {
      outputs = predict(new int[] {id}, outputs.state());
    }
    return outputs;
  }

  /**
   * Reads a token that the model has drawn itself. A model that copies then forgets an earlier one,
   * because each repetition of its own text would make the next one more likely.
   *
   * @param drawn the number of drawn tokens, including this one
   * @param kept the number of drawn tokens that the model keeps for the next call
   */
  Outputs afterOwn(int id, Outputs before, long drawn, int kept) {
    float[] state = before.state().clone();
    // Even among so few tokens, a repeated one would be a match, and repeat itself for ever.
    long own = kept > Sampling.USUAL_REMEMBERED ? 0 : Math.min(kept, Math.min(drawn - 1, window));
    for (int back = 1; back <= own; back++) {
      state[stateSize - back] = state[stateSize - back] == id + 1 ? 0 : state[stateSize - back];
    }
    Outputs outputs = predict(new int[] {id}, state);
    if (kept < Math.min(drawn, window)) {
      outputs.state()[stateSize - 1 - kept] = 0;
    }
    return outputs;
  }

  /**
   * Predicts the successor of each token.
   *
   * @param tokens [B, T]
   * @param state [B, H]
   */
  Outputs predict(int[] tokens, float[] state) {
    int batch = state.length / stateSize;
    try (TInt32 tokensIn =
            TInt32.tensorOf(Shape.of(batch, tokens.length / batch), DataBuffers.of(tokens));
        TFloat32 stateIn = TFloat32.tensorOf(Shape.of(batch, stateSize), DataBuffers.of(state));
        Result result =
            session
                .runner()
                .feed(signature.getInputsOrThrow(TOKENS).getName(), tokensIn)
                .feed(signature.getInputsOrThrow(STATE).getName(), stateIn)
                .fetch(signature.getOutputsOrThrow(LOG_PROBABILITIES).getName())
                .fetch(signature.getOutputsOrThrow(NEXT_STATE).getName())
                .run()) {
      return new Outputs(Feeds.array(result, 0), Feeds.array(result, 1));
    }
  }

  @Override
  public void close() {
    session.close();
    graph.close();
  }
}
