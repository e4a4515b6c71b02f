package org.actornas.analysis.evidence;

import static java.util.Comparator.comparingDouble;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;

/**
 * Everything that the analysis reads from a finished run.
 *
 * @param trials the trials that decide the result. If the search ended with candidates, these are
 *     the candidates and their retrainings, in sampling order. Otherwise they are all trials, in
 *     the order in which the controller accepted them
 */
public record RunEvidence(
    Search search,
    SearchTerms terms,
    List<Trial> trials,
    List<EpochPoint> epochs,
    List<EpochDecisions> decisions,
    Traces traces,
    ReportAdditions additions) {

  /**
   * Which search the run was.
   *
   * @param id the name of the run
   * @param strategy the strategy name, such as {@code enas} (the paper's "unsupervised") or {@code
   *     enas-memory} (the paper's "supervised")
   * @param reconstruction the form and weight of the reconstruction loss, such as {@code nll x 1};
   *     empty if the strategy has no such loss
   */
  public record Search(
      String id,
      String strategy,
      Optional<String> reconstruction,
      long seed,
      Provenance provenance,
      RunVariant variant,
      Allowance allowance) {
    /** A search that is compared with no other. */
    public Search(
        String id,
        String strategy,
        Optional<String> reconstruction,
        long seed,
        Provenance provenance) {
      this(id, strategy, reconstruction, seed, provenance, RunVariant.NONE, Allowance.NONE);
    }
  }

  /**
   * Per-decision statistics of the {@link #trials} of one epoch's controller steps.
   *
   * @param entropies the entropy of each decision, in nats
   * @param shares the relative frequency of each decision's most common choice, 0 to 1
   */
  public record EpochDecisions(int epoch, List<Double> entropies, List<Double> shares) {}

  /**
   * The hidden states of the policy before and after the search.
   *
   * @param untrained the trace of the initial policy on its own samples
   * @param trained the trace of the final policy on the architectures of the last trials. If the
   *     strategy has no policy network, the trace comes from an untrained network
   * @param choices for each decision, the probability with which the final strategy samples each
   *     choice. It is empty for a strategy that learns no probabilities
   */
  public record Traces(
      ControllerTrace untrained, ControllerTrace trained, List<List<Double>> choices) {
    public static final Traces NONE = new Traces(ControllerTrace.NONE, ControllerTrace.NONE);

    public Traces(ControllerTrace untrained, ControllerTrace trained) {
      this(untrained, trained, List.of());
    }
  }

  /**
   * Sorts runs by their {@link #retrainedValue}. Values under the shared weights of different runs
   * cannot be compared, so they serve only as a tie-breaker.
   */
  public static final Comparator<RunEvidence> BEST_FIRST =
      comparingDouble((RunEvidence run) -> run.terms.cost(run.retrainedValue()))
          .thenComparingDouble(
              run -> run.terms.cost(run.bestCandidate().map(run::value).orElse(Double.NaN)));

  public String id() {
    return search.id();
  }

  public String strategy() {
    return search.strategy();
  }

  public long seed() {
    return search.seed();
  }

  /** The strategy name, followed by its reconstruction loss and its variant if it has them. */
  public String label() {
    return strategy()
        + search.reconstruction().map(form -> " (" + form + ")").orElse("")
        + search.variant().suffix();
  }

  /** The label for pictures and sentences. It leaves out the usual weight of the loss. */
  public String plainLabel() {
    return label().replaceFirst(" x 1\\.0\\)", ")");
  }

  /** Whether a policy network has chosen the architectures. */
  public boolean hasPolicy() {
    return List.of("enas", "enas-memory", "enas-multitask").contains(strategy());
  }

  public boolean isRandom() {
    return strategy().equals("random");
  }

  /** A copy with another id. */
  public RunEvidence named(String id) {
    return named(id, strategy(), search.variant());
  }

  /** A copy with the names that it has among the runs of one report. */
  public RunEvidence named(String id, String strategy, RunVariant variant) {
    Search named =
        new Search(
            id,
            strategy,
            search.reconstruction(),
            seed(),
            search.provenance(),
            variant,
            search.allowance());
    return new RunEvidence(named, terms, trials, epochs, decisions, traces, additions);
  }

  /** A copy that says what the search could use. */
  public RunEvidence within(Allowance allowance) {
    Search limited =
        new Search(
            id(),
            strategy(),
            search.reconstruction(),
            seed(),
            search.provenance(),
            search.variant(),
            allowance);
    return new RunEvidence(limited, terms, trials, epochs, decisions, traces, additions);
  }

  /** A copy with other objectives. */
  public RunEvidence judgedBy(Objectives objectives) {
    SearchTerms other = new SearchTerms(terms.space(), objectives, terms.noun(), terms.training());
    return new RunEvidence(search, other, trials, epochs, decisions, traces, additions);
  }

  /** The problem's own words for a place, or else the general ones. */
  public String text(ReportAdditions.Passage place, String general) {
    return additions.texts().getOrDefault(place, general);
  }

  public double value(Trial trial) {
    return terms.objectives().of(trial);
  }

  public double[] values(List<Trial> some) {
    return some.stream().mapToDouble(this::value).toArray();
  }

  /** The trials of one stage. */
  public List<Trial> trials(Phase stage) {
    return trials.stream().filter(trial -> trial.stage() == stage).toList();
  }

  /** The final candidates. Copies are left out, because their evaluations are not independent. */
  public List<Trial> candidates() {
    Set<Architecture> seen = new HashSet<>();
    return trials(Phase.DERIVATION).stream().filter(one -> seen.add(one.architecture())).toList();
  }

  /** The candidates that were trained from scratch on a short budget, equal within a study. */
  public List<Trial> retrained() {
    return trials(Phase.RETRAINING);
  }

  /** The value that a retrained candidate had under the shared weights. */
  public double sharedValue(Trial retrained) {
    return first(trials(Phase.DERIVATION), candidate -> candidate.step() == retrained.step());
  }

  /** Ranks the candidates, or all trials if there are none. */
  public Ranking ranking() {
    List<Trial> candidates = candidates();
    return terms.objectives().rank(candidates.isEmpty() ? trials : candidates);
  }

  /**
   * The candidate that won the finals, or else the best one under the shared weights; empty if none
   * has a finite value.
   */
  public Optional<Trial> bestCandidate() {
    return wonFinals().stream()
        .flatMap(
            winner -> trials(Phase.DERIVATION).stream().filter(one -> one.step() == winner.step()))
        .findFirst()
        .or(() -> terms.objectives().rank(candidates()).best().map(Ranking.Entry::trial));
  }

  /**
   * The architecture that won the finals. It may have only the first decisions of its candidate.
   */
  public Optional<Architecture> winner() {
    return wonFinals().map(Trial::architecture);
  }

  /** Of several models along a front, the one that is best in the first objective. */
  private Optional<Trial> wonFinals() {
    return trials.stream().filter(terms.objectives()::isWinner).min(terms.objectives().bestFirst());
  }

  /** The value of the best candidate after its retraining; NaN if it was not retrained. */
  public double retrainedValue() {
    return bestCandidate()
        .map(best -> first(retrained(), trial -> trial.architecture().equals(best.architecture())))
        .orElse(Double.NaN);
  }

  /**
   * The retrained value of the candidate that the shared weights rank first, whatever won the
   * finals. It is NaN if that candidate misses a constraint or was not retrained.
   */
  public double retrainedBest() {
    return ranking()
        .best()
        .filter(best -> terms.objectives().violation(best.report()) == 0)
        .map(best -> first(retrained(), trial -> trial.architecture().equals(best.architecture())))
        .orElse(Double.NaN);
  }

  private double first(List<Trial> some, Predicate<Trial> wanted) {
    return some.stream().filter(wanted).mapToDouble(this::value).findFirst().orElse(Double.NaN);
  }

  /**
   * Returns the value of the best architecture after each trial. The values are NaN until a trial
   * is complete. A repeat can make them worse.
   */
  public double[] bestSoFar() {
    return leaders().stream()
        .mapToDouble(best -> best.map(this::value).orElse(Double.NaN))
        .toArray();
  }

  /**
   * Returns the best architecture after each trial, with the means of its repeats. There is none
   * until a trial is complete and meets the constraints.
   */
  public List<Optional<Trial>> leaders() {
    Ranking ranking = new Ranking(terms.objectives());
    List<Optional<Trial>> leaders = new ArrayList<>();
    for (Trial trial : trials) {
      var _ = ranking.add(trial);
      leaders.add(
          ranking
              .best()
              .map(Ranking.Entry::trial)
              .filter(best -> terms.objectives().accepts(best.result())));
    }
    return leaders;
  }

  /**
   * Names an architecture in a chart: by its short text if a drawing explains that, else by its
   * choices.
   */
  public String note(Architecture architecture) {
    return additions.figure(architecture).isPresent()
        ? architecture.text()
        : terms.choices(architecture);
  }
}
