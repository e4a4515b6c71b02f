package org.actornas.languagemodel.report;

import static org.actornas.protocol.trial.Objective.PERPLEXITY;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.recipe.Wording;
import org.actornas.languagemodel.training.BitsPerByte;
import org.actornas.runs.CorpusFacts;
import org.actornas.text.corpus.Quality;

/** Adds to the report on cells that share the weights of a language model. */
public final class LanguageModelReport extends CellReport {

  /** The numbers in Figure 2 of Adam and Lorraine (arXiv 1904.00438). */
  private static final Published FIGURE_2 =
      new Published(
          List.of(
              List.of("paper, PTB: random", "–", "–", "272.94", "103.24", "–", "1443.93"),
              List.of("paper, PTB: trained", "–", "–", "90.58", "87.60", "–", "142.97")),
          " The paper's numbers are for the Penn Treebank and the paper's budget, so compare the shape and not the size.");

  /** The result of the finals in a sentence, and their models if those differ in their settings. */
  public record Comparison(String sentence, Optional<FinalsTable> models) {}

  private final Cells cells;
  private final CorpusFacts corpus;
  private final boolean estimated;
  private final Wording wording;
  private final Optional<Comparison> comparison;
  private final Optional<TrainedBest> trained;

  /**
   * @param estimated whether some candidates may have only an estimated perplexity
   * @param trained the result of the best cell; empty if it was not fully trained
   * @param comparison how the winner of the finals compares with the LSTM
   */
  public LanguageModelReport(
      Cells cells,
      CorpusFacts corpus,
      boolean estimated,
      Wording wording,
      Optional<TrainedBest> trained,
      Optional<Comparison> comparison) {
    super(cells, Optional.of(corpus));
    this.cells = cells;
    this.corpus = corpus;
    this.estimated = estimated;
    this.wording = wording;
    this.trained = trained;
    this.comparison = comparison;
  }

  @Override
  public Map<Passage, String> texts() {
    Map<Passage, String> texts = new EnumMap<>(Passage.class);
    texts.put(Passage.DATA, describe(corpus));
    texts.put(Passage.DATA_NOUN, "corpus");
    corpus.unknownWords().warning().ifPresent(warning -> texts.put(Passage.DATA_DOUBT, warning));
    texts.put(Passage.SCALE, "Perplexity is per " + corpus.unit() + "; lower is better.");
    comparison.ifPresent(result -> texts.put(Passage.RESULT, result.sentence()));
    trained.ifPresentOrElse(
        best -> texts.put(Passage.TRAINED, afterTraining(best)),
        () ->
            texts.put(
                Passage.NOT_TRAINED,
                "This architecture was not fully trained, so its test perplexity is not known. Run `nas train FOLDER` with the folder of run `%s`."));
    if (Double.isFinite(corpus.unigramPerplexity())) {
      texts.put(
          Passage.REFERENCES,
          " %s frequencies alone give %s on the validation split."
              .formatted(
                  SearchTerms.capitalized(corpus.unit()),
                  PERPLEXITY.text(corpus.unigramPerplexity())));
    }
    texts.put(Passage.TRAINING, "perplexity");
    texts.put(
        Passage.LEARNING,
        "Perplexity per "
            + corpus.unit()
            + "; lower is better. Shared weights: during training, with dropout, each minibatch with a newly drawn architecture. The other curves: the mean over the trials of the epoch, each scored on one validation minibatch. "
            + SearchTerms.capitalized(corpus.unit())
            + " frequencies: a model that ignores the context. A search whose trials stay above this line has learned nothing about sentences.");
    texts.put(
        Passage.CHOICES,
        " Activations have 4 choices. The parent of node j, the node that it reads, has j choices."
            + cells.layout().wording().choices());
    texts.put(
        Passage.UNIFORM,
        "A uniform controller of "
            + cells.nodes()
            + " nodes"
            + cells.layout().wording().qualifier());
    return texts;
  }

  @Override
  public Optional<FinalsTable> finals() {
    return comparison.flatMap(Comparison::models);
  }

  private String afterTraining(TrainedBest best) {
    return "After training for up to %s, the chosen model reaches a test perplexity of %s (validation %s).%s%s"
        .formatted(
            best.epochs() == 1 ? "1 epoch" : best.epochs() + " epochs",
            PERPLEXITY.text(best.testPerplexity()),
            PERPLEXITY.text(best.validPerplexity()),
            best.bits()
                .map(
                    bits ->
                        " That is %s bits per byte (validation %s), where gzip needs %s without having read the training split."
                            .formatted(
                                BitsPerByte.text(bits.test()),
                                BitsPerByte.text(bits.valid()),
                                BitsPerByte.text(bits.gzip())))
                .orElse(""),
            best.outOfTime()
                ? " The time budget ended the training, so a longer one may give a better result."
                : "");
  }

  @Override
  public Map<String, String> facts() {
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put("corpus", corpus.name());
    facts.put("corpus SHA-256", corpus.hash());
    facts.putAll(corpus.shown());
    wording
        .samples()
        .reportNote()
        .or(
            () ->
                Optional.of(
                        "estimated for those that could not win; with search.race-size = 1, all are measured")
                    .filter(any -> estimated))
        .ifPresent(note -> facts.put("perplexity of the final candidates", note));
    return facts;
  }

  @Override
  public Optional<String> doubt(double best) {
    return Quality.of(best, corpus.unigramPerplexity(), corpus.vocabulary())
        .doubt("the best architecture", PERPLEXITY.text(best), corpus.unit());
  }

  @Override
  public Map<String, Double> references() {
    return Map.of(corpus.unit() + " frequencies", corpus.unigramPerplexity());
  }

  @Override
  public Optional<FullTraining> fullTraining() {
    return Optional.of(
        trained
            .map(
                best ->
                    new FullTraining(best.validPerplexity(), best.testPerplexity(), best.epochs()))
            .orElse(FullTraining.NOT_YET));
  }

  @Override
  public Published published(String table) {
    return table.equals("figure2-summary") ? FIGURE_2 : super.published(table);
  }
}
