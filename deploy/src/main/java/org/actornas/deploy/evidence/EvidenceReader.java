package org.actornas.deploy.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.analysis.evidence.Candidate;
import org.actornas.analysis.evidence.ControllerTrace;
import org.actornas.analysis.evidence.CorpusEvidence;
import org.actornas.analysis.evidence.EpochPoint;
import org.actornas.analysis.evidence.ProgramEvidence;
import org.actornas.analysis.evidence.ProgramEvidence.EpochDecisions;
import org.actornas.analysis.evidence.ProgramEvidence.Evaluation;
import org.actornas.analysis.evidence.Provenance;
import org.actornas.analysis.evidence.Retrained;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.SearchEvidence;
import org.actornas.checkpoint.RunFile;
import org.actornas.controller.policy.PolicyNetwork;
import org.actornas.controller.policy.SampledArchitecture;
import org.actornas.controller.recorder.EpochsFile;
import org.actornas.controller.search.Metric;
import org.actornas.controller.search.SampledDecisions;
import org.actornas.controller.strategy.StrategyName;
import org.actornas.deploy.config.SearchConfig;
import org.actornas.deploy.folder.CorpusFacts;
import org.actornas.deploy.folder.Run;
import org.actornas.deploy.folder.RunFacts;
import org.actornas.deploy.folder.UnreadableRunException;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.tensorflow.Device;

/**
 * Turns a finished {@link Run} into evidence for the analysis. If the run searched for cells, the
 * reader also restores the policy network. It replays each candidate through the network to obtain
 * the hidden states and the probabilities of the choices.
 */
public final class EvidenceReader {
  private final Consumer<String> warnings;

  /**
   * @param warnings a function that receives a sentence about each non-fatal problem, such as an
   *     incomplete last line
   */
  public EvidenceReader(Consumer<String> warnings) {
    this.warnings = warnings;
  }

  /**
   * Reads a run that searched for recurrent cells.
   *
   * @throws UnreadableRunException if the run did not finish, or a file is missing or damaged
   */
  public RunEvidence read(Run run) throws UnreadableRunException {
    return run.finished(
        (facts, config) ->
            cells(
                run,
                facts,
                config,
                facts
                    .corpus()
                    .filter(text -> !config.evaluation().isByProgram())
                    .orElseThrow(
                        () ->
                            new UnreadableRunException(
                                run.folder(), "a program has evaluated its architectures"))));
  }

  /**
   * Reads a run in which a program evaluated the architectures.
   *
   * @throws UnreadableRunException if the run did not finish, or a file is missing or damaged
   */
  public ProgramEvidence readByProgram(Run run) throws UnreadableRunException {
    return run.finished((facts, config) -> byProgram(run, facts, config));
  }

  private ProgramEvidence byProgram(Run run, RunFacts facts, SearchConfig config)
      throws IOException {
    List<Trial> history = run.history(config, warnings);
    String evaluatedBy =
        facts
            .corpus()
            .map(text -> "training from scratch on " + corpusText(text))
            .orElse("program " + config.problem().presentation().program().orElse(""));
    return new ProgramEvidence(
        search(run, facts, config, evaluatedBy, Map.of()),
        config.space(),
        history.stream()
            .flatMap(
                line ->
                    line.report().stream()
                        .map(report -> new Evaluation(line.step(), line.architecture(), report)))
            .toList(),
        SampledDecisions.byEpoch(config.space(), history).entrySet().stream()
            .map(
                epoch ->
                    new EpochDecisions(
                        epoch.getKey(), epoch.getValue().entropies(), epoch.getValue().shares()))
            .toList());
  }

  private RunEvidence cells(Run run, RunFacts facts, SearchConfig config, CorpusFacts corpus)
      throws IOException, UnreadableRunException {
    List<Trial> end =
        run.history(config, warnings).stream()
            .filter(line -> line.epoch() == facts.epochs() && line.stage() != Phase.CONTROLLER)
            .sorted(Comparator.comparingLong(Trial::step))
            .toList();
    List<Candidate> candidates = candidates(run, config, end);
    List<Architecture> cells = candidates.stream().map(Candidate::architecture).toList();
    ControllerTrace untrained;
    ControllerTrace trained;
    StrategyName strategy = config.run().strategy();
    try (PolicyNetwork policy =
        PolicyNetwork.open(
            config.policy(),
            config.space(),
            new CounterRandom(config.run().seed()),
            config.session(Device.CPU),
            strategy.auxiliaryTask())) {
      untrained = trace(policy.sample(0, config.search().candidates().count()));
      if (strategy.hasPolicy()) { // strategies without a policy leave the network untrained
        policy.restore(run.policy());
      }
      trained = trace(policy.trace(cells));
    }
    return new RunEvidence(
        search(run, facts, config, corpusText(corpus), cellFacts(corpus, config)),
        new CorpusEvidence(corpus.vocabulary(), corpus.unigramPerplexity(), corpus.unknownWords()),
        config.model().cells().output(),
        candidates,
        new RunEvidence.Traces(untrained, trained),
        retrained(end),
        run.trained());
  }

  /** The candidates that were trained from scratch. */
  private static List<Retrained> retrained(List<Trial> end) {
    Map<Long, Double> shared =
        end.stream()
            .filter(line -> line.stage() == Phase.DERIVATION)
            .collect(Collectors.toMap(Trial::step, Trial::perplexity, (a, b) -> b));
    return end.stream()
        .filter(line -> line.stage() == Phase.RETRAINING)
        .map(
            line ->
                new Retrained(
                    line.architecture(),
                    shared.getOrDefault(line.step(), Double.NaN),
                    line.perplexity()))
        .toList();
  }

  private List<Candidate> candidates(Run run, SearchConfig config, List<Trial> end)
      throws UnreadableRunException {
    List<Trial> sampled = end.stream().filter(line -> line.stage() == Phase.DERIVATION).toList();
    int expected = config.search().candidates().count();
    if (sampled.isEmpty()) {
      throw new UnreadableRunException(run.folder(), "history.jsonl has no candidates");
    }
    if (sampled.size() < expected) {
      warnings.accept(
          "%s: its history.jsonl has %d of %d candidates"
              .formatted(run.folder(), sampled.size(), expected));
    }
    return distinct(sampled);
  }

  /** Merges duplicate cells into one candidate, because their evaluations are not independent. */
  private static List<Candidate> distinct(List<Trial> sampled) {
    Map<Architecture, Candidate> candidates = new LinkedHashMap<>();
    for (Trial line : sampled) {
      candidates.merge(
          line.architecture(),
          new Candidate(line.architecture(), line.perplexity()),
          (known, again) ->
              new Candidate(known.architecture(), known.perplexity(), known.times() + 1));
    }
    return List.copyOf(candidates.values());
  }

  /** Collects the policy's states and probabilities for each distinct cell. */
  private static ControllerTrace trace(List<SampledArchitecture> all) {
    Set<Architecture> seen = new HashSet<>();
    List<SampledArchitecture> samples =
        all.stream().filter(sample -> seen.add(sample.architecture())).toList();
    return new ControllerTrace(
        samples.stream().map(SampledArchitecture::architecture).toList(),
        doubles(samples, SampledArchitecture::finalHidden),
        doubles(samples, SampledArchitecture::argmaxProbabilities));
  }

  private static double[][] doubles(
      List<SampledArchitecture> samples, Function<SampledArchitecture, float[]> floats) {
    return samples.stream()
        .map(floats)
        .map(row -> IntStream.range(0, row.length).mapToDouble(i -> row[i]).toArray())
        .toArray(double[][]::new);
  }

  private static Optional<String> reconstruction(SearchConfig config) {
    return config.run().strategy().usesMemory()
        ? Optional.of(
            "%s x %s"
                .formatted(
                    config.policy().reconstruction().form().label(),
                    config.policy().reconstruction().weight()))
        : Optional.empty();
  }

  private static EpochPoint point(EpochsFile.Epoch epoch) {
    return new EpochPoint(
        epoch.epoch(),
        epoch.value(Metric.TRAIN_PERPLEXITY),
        epoch.value(Metric.MEAN_PERPLEXITY),
        epoch.value(Metric.MEAN_REWARD),
        epoch.value(Metric.BASELINE),
        epoch.value(Metric.MEAN_ENTROPY),
        new EpochPoint.Losses(
            epoch.value(Metric.POLICY_LOSS), epoch.value(Metric.RECONSTRUCTION_LOSS)));
  }

  /**
   * Collects a run's settings, epochs and provenance.
   *
   * @param evaluatedBy the corpus on which the cells were evaluated, or the program that evaluated
   *     the architectures
   * @param more additional facts to show, by name
   */
  private SearchEvidence.Run search(
      Run run, RunFacts facts, SearchConfig config, String evaluatedBy, Map<String, String> more)
      throws IOException {
    Map<String, String> shown = new LinkedHashMap<>();
    shown.put("run", facts.id());
    shown.put("strategy", facts.strategy());
    shown.put("seed", Long.toString(facts.seed()));
    shown.put("code", facts.code());
    shown.putAll(more);
    shown.put("machine", facts.machine().system() + ", " + facts.machine().cores() + " cores");
    shown.put("Java", facts.machine().java());
    shown.put("TensorFlow", facts.machine().tensorflow());
    shown.put("workers", facts.machine().workers() + " on " + facts.machine().devices());
    shown.put("started", facts.started());
    shown.put(
        "seconds",
        facts.seconds().entrySet().stream()
            .map(phase -> phase.getKey() + " " + Math.round(phase.getValue()))
            .collect(Collectors.joining(", ")));
    return new SearchEvidence.Run(
        facts.id(),
        facts.strategy(),
        reconstruction(config),
        facts.seed(),
        run.epochs(warnings).stream().map(EvidenceReader::point).toList(),
        new Provenance(evaluatedBy, shown, Files.readString(RunFile.CONFIG.in(run.folder()))));
  }

  private static Map<String, String> cellFacts(CorpusFacts corpus, SearchConfig config) {
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put("corpus", corpus.name());
    facts.put("corpus SHA-256", corpus.hash());
    facts.putAll(corpus.shown());
    if (config.search().candidates().areEstimated()) {
      facts.put(
          "perplexity of the sampled cells",
          "estimated for cells that could not win; with search.race-size = 1, all are measured");
    }
    return facts;
  }

  private static String corpusText(CorpusFacts corpus) {
    return "%s: %s tokens to train, validate and test, %s"
        .formatted(corpus.name(), corpus.tokensText(), corpus.vocabularyText());
  }
}
