package org.actornas.languagemodel.recipe;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.languagemodel.fit.ExpectedWorkers;
import org.actornas.languagemodel.fit.Fit;
import org.actornas.languagemodel.fit.FitRemarks;
import org.actornas.languagemodel.fit.FitRequest;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.speed.TimeCharge;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.protocol.weights.Supernet;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.FinalStageRules;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;

/**
 * How a language model is searched and trained. The configuration builds it once, and it answers
 * all that depends on it. The methods stand in the order of a search.
 */
public interface Recipe extends RecipeFacts {

  /** The groups of keys that no resume may change, besides those of every search. */
  List<String> fixedKeys();

  // ---- the sizes

  /** The device of {@code search.assumed-device}, for which the minibatch was chosen. */
  CostModel device();

  /** The defaults that follow from the workers alone, by the whole names of their keys. */
  Map<String, Object> defaultsFor(ExpectedWorkers workers);

  /** Whether size, vocabulary and regularization may follow from the text. */
  boolean fitsToText();

  Fit fit(FitRequest request);

  FitRemarks remarks(FitRequest request, Fit fit);

  /** The cores for which a worker's threads are chosen, if so many workers could fill a machine. */
  int coresPerWorker(int cores, int workers);

  /**
   * Checks that the models which the search will train can be built for a text.
   *
   * @param retrains whether the search retrains some of its candidates
   * @throws SearchFailedException if not
   */
  void requireModels(Corpus text, boolean retrains, boolean hasFinals) throws SearchFailedException;

  // ---- the search

  /** The group of the keys that give the {@link #sharedSizes}, without {@code nas.}. */
  String sharedKeys();

  /** The number of shared weights. */
  long sharedParameters(int vocabulary);

  Supernet supernet(Corpus text);

  /** Opens a worker's copy of the shared weights. */
  WorkerWeights open(Corpus text, SessionSettings session);

  /** Whether the first nodes of each cell are trained as a cell too. */
  boolean sharesDepth();

  /** Whether a strategy may propose an architecture again. */
  boolean revisitsArchitectures();

  /** The charge for a model's time, in its reward and in the choice of the winner. */
  TimeCharge charge(int vocabulary);

  // ---- the final stage

  /** The fewest nodes that a trained cell may have. */
  int fewestNodes();

  /** The most minibatches on which the final candidates are compared before a final stage. */
  int scoredMinibatches(int sharedMinibatches, int splitStreams);

  /** Divides the budget; see {@link FinalsPlan#of}. */
  Optional<FinalsPlan> plan(FinalsPlan.Limits limits, double searched, long longest);

  /**
   * Returns the rules of the final stage.
   *
   * @param closing about how many minibatches of a model take as long as its last tests
   * @param longest the minibatches that from-scratch.epochs allows
   */
  FinalStageRules finalStage(int vocabulary, double closing, long longest);

  /** Returns the LSTM with which a model is compared. */
  default CellShape lstmBeside(CellShape model) {
    return training().sizing().lstmBeside(model, lstm());
  }

  /** The minibatches of the yardstick for each one of the winner. */
  double yardstickLength(CellShape winner, CellShape yardstick);
}
