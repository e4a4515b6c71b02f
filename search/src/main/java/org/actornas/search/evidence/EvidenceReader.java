package org.actornas.search.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.analysis.evidence.ControllerTrace;
import org.actornas.analysis.evidence.EpochPoint;
import org.actornas.analysis.evidence.Provenance;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.analysis.evidence.ReportAdditions.Passage;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.RunEvidence.EpochDecisions;
import org.actornas.analysis.evidence.RunEvidence.Traces;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.Plan;
import org.actornas.runs.ProblemDefinition;
import org.actornas.runs.Run;
import org.actornas.runs.RunFacts;
import org.actornas.runs.UnreadableRunException;
import org.actornas.runs.results.EpochsFile;
import org.actornas.runs.results.Metric;
import org.actornas.search.recorder.PolicyFile;
import org.actornas.strategies.policy.PolicyNetwork;
import org.actornas.strategies.policy.SampledDecisions;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.tensorflow.SessionSettings;

/**
 * Turns a finished {@link Run} into evidence for the analysis. The reader also restores the policy
 * network. It replays architectures through the network to obtain the hidden states and the
 * probabilities of the choices.
 */
public final class EvidenceReader {
  /** The most architectures that are replayed if a search has no candidates. */
  private static final int TRACED = 100;

  private final Consumer<String> warnings;

  /**
   * @param warnings a function that receives a sentence about each non-fatal problem, such as an
   *     incomplete last line
   */
  public EvidenceReader(Consumer<String> warnings) {
    this.warnings = warnings;
  }

  /**
   * Reads a run with the traces of its policy.
   *
   * @throws UnreadableRunException if the run did not finish, or a file is missing or damaged
   */
  public RunEvidence read(Run run) throws UnreadableRunException {
    return read(run, true);
  }

  /** Reads a run like {@link #read}, but without traces, so it does not start TensorFlow. */
  public RunEvidence results(Run run) throws UnreadableRunException {
    return read(run, false);
  }

  private RunEvidence read(Run run, boolean traced) throws UnreadableRunException {
    return run.finished(
        facts -> {
          Plan plan = run.plan();
          ProblemDefinition problem = plan.problem();
          List<Trial> trials = trials(run, facts, problem.schedule().candidates().count());
          Traces traces = traced ? traces(run, plan, trials) : Traces.NONE;
          ReportAdditions additions = problem.presentation().report(run);
          return new RunEvidence(
              new RunEvidence.Search(
                  facts.id(),
                  facts.strategy(),
                  reconstruction(plan),
                  facts.seed(),
                  provenance(run, facts, problem, additions)),
              new SearchTerms(
                  problem.space(),
                  problem.objectives(),
                  problem.presentation().key(), // the report names files and columns after it
                  problem.presentation().training()),
              trials,
              run.epochs(warnings).stream()
                  .map(epoch -> point(epoch, problem.objectives()))
                  .toList(),
              decisions(problem.space(), trials),
              traces,
              additions);
        });
  }

  /** Reads the {@link RunEvidence#trials} of a search that should have this many candidates. */
  private List<Trial> trials(Run run, RunFacts facts, int expected)
      throws IOException, UnreadableRunException {
    List<Trial> history = run.history(warnings);
    if (expected == 0) {
      return history;
    }
    List<Trial> end =
        history.stream()
            .filter(trial -> trial.epoch() == facts.epochs() && trial.stage() != Phase.CONTROLLER)
            .sorted(Comparator.comparingLong(Trial::step))
            .toList();
    long sampled = end.stream().filter(trial -> trial.stage() == Phase.DERIVATION).count();
    if (sampled == 0) {
      throw new UnreadableRunException(run.folder(), "history.jsonl has no candidates");
    }
    if (sampled < expected) {
      warnings.accept(
          "%s: its history.jsonl has %d of %d candidates"
              .formatted(run.folder(), sampled, expected));
    }
    return end;
  }

  private static List<EpochDecisions> decisions(SearchSpace space, List<Trial> trials) {
    List<EpochDecisions> decisions = new ArrayList<>();
    SampledDecisions.byEpoch(space, trials)
        .forEach(
            (epoch, one) ->
                decisions.add(new EpochDecisions(epoch, one.entropies(), one.shares())));
    return decisions;
  }

  /**
   * Traces the policy on the candidates. The paper measures the candidates of random search with an
   * untrained network. Without candidates, the last architectures of the search take their place,
   * and the report can do without traces.
   */
  private Traces traces(Run run, Plan plan, List<Trial> trials) throws IOException {
    int candidates = plan.problem().schedule().candidates().count();
    // A finalist may have only the first decisions of its candidate, which the policy cannot
    // replay.
    List<Architecture> all =
        trials.stream()
            .filter(trial -> trial.stage() != Phase.FINALS)
            .map(Trial::architecture)
            .distinct()
            .toList();
    if (candidates > 0) {
      return replay(run, plan, candidates, all);
    }
    try {
      List<Architecture> last = all.subList(Math.max(0, all.size() - TRACED), all.size());
      return plan.strategy().hasPolicy() ? replay(run, plan, TRACED, last) : Traces.NONE;
    } catch (NoSuchFileException e) {
      warnings.accept(e.getMessage() + " is missing, so the controller cannot be measured");
      return Traces.NONE;
    }
  }

  private static Traces replay(Run run, Plan plan, int samples, List<Architecture> architectures)
      throws IOException {
    SearchSpace space = plan.problem().space();
    try (PolicyNetwork policy =
        PolicyNetwork.open(
            plan.policy(),
            space,
            new CounterRandom(plan.seed()),
            SessionSettings.singleThreaded(),
            plan.strategy().auxiliaryTask())) {
      plan.problem().prior().ifPresent(policy::favour);
      ControllerTrace untrained = trace(space.binned(), policy.sample(0, samples));
      if (plan.strategy().hasPolicy()) {
        policy.restore(new PolicyFile(run.folder()).read());
      }
      // the network sees only the bins of ranges, so one architecture stands for all with its bins
      Map<Architecture, Architecture> byBins = new LinkedHashMap<>();
      architectures.forEach(one -> byBins.putIfAbsent(space.binned(one), one));
      ControllerTrace bins = trace(space.binned(), policy.trace(List.copyOf(byBins.keySet())));
      return new Traces(
          untrained,
          new ControllerTrace(
              List.copyOf(byBins.values()), bins.finalHidden(), bins.argmaxProbabilities()),
          LearnedChoices.of(run, plan));
    }
  }

  /** Collects the policy's states and probabilities for each distinct architecture. */
  private static ControllerTrace trace(SearchSpace space, List<SampledArchitecture> all) {
    Set<Architecture> seen = new HashSet<>();
    List<SampledArchitecture> samples =
        all.stream().filter(sample -> seen.add(sample.architecture())).toList();
    return new ControllerTrace(
        samples.stream().map(SampledArchitecture::architecture).toList(),
        samples.stream().map(sample -> doubles(sample.finalHidden())).toArray(double[][]::new),
        samples.stream().map(sample -> probabilities(space, sample)).toArray(double[][]::new));
  }

  private static double[] probabilities(SearchSpace space, SampledArchitecture sample) {
    boolean[] active = space.active(sample.architecture().decisions());
    return IntStream.range(0, active.length)
        .mapToDouble(step -> active[step] ? sample.argmaxProbabilities()[step] : Double.NaN)
        .toArray();
  }

  private static double[] doubles(float[] row) {
    return IntStream.range(0, row.length).mapToDouble(i -> row[i]).toArray();
  }

  private static Optional<String> reconstruction(Plan plan) {
    var loss = plan.policy().reconstruction();
    return plan.strategy().usesMemory()
        ? Optional.of("%s x %s".formatted(loss.form().label(), loss.weight()))
        : Optional.empty();
  }

  private static EpochPoint point(EpochsFile.Epoch epoch, Objectives objectives) {
    return new EpochPoint(
        epoch.epoch(),
        epoch.value(Metric.TRAINING),
        epoch.value(Metric.mean(objectives)),
        epoch.value(Metric.MEAN_REWARD),
        epoch.value(Metric.BASELINE),
        epoch.value(Metric.MEAN_ENTROPY),
        new EpochPoint.Losses(
            epoch.value(Metric.POLICY_LOSS), epoch.value(Metric.RECONSTRUCTION_LOSS)));
  }

  private static Provenance provenance(
      Run run, RunFacts facts, ProblemDefinition problem, ReportAdditions additions)
      throws IOException {
    Map<String, String> shown = new LinkedHashMap<>();
    shown.put("run", facts.id());
    shown.put("strategy", run.plan().strategyName());
    shown.put("seed", Long.toString(facts.seed()));
    shown.put("code", facts.code());
    shown.putAll(additions.facts());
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

    Optional<String> program = problem.presentation().program().map(name -> "program " + name);
    String evaluation =
        additions.texts().getOrDefault(Passage.DATA, program.orElse("Shared weights"));
    // the first difference is reported, so the plainest reasons come first
    Map<String, String> conditions = new LinkedHashMap<>();
    conditions.put(
        "evaluations",
        problem.objectives().span() == Objectives.Span.SEARCH ? "a program" : "shared weights");
    conditions.put("programs", program.isPresent() ? evaluation : "none");
    conditions.put(
        "objectives",
        problem.objectives().all().stream().map(Objective::name).collect(Collectors.joining(", ")));
    conditions.put(
        "constraints",
        problem.objectives().constraints().stream().map(Constraint::text).toList().toString());
    conditions.putAll(additions.conditions());
    conditions.put("search spaces", problem.space().decisions().toString());
    problem.identity().forEach((key, value) -> conditions.put("values of " + key, value));
    return new Provenance(
        evaluation, shown, Files.readString(RunFile.CONFIG.in(run.folder())), conditions);
  }
}
