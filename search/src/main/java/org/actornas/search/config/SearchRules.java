package org.actornas.search.config;

import static org.actornas.search.config.Key.command;
import static org.actornas.search.config.Key.decisions;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.model.SharedOptimizer;
import org.actornas.languagemodel.ops.Normalization;
import org.actornas.languagemodel.speed.TimeGoal;
import org.actornas.programs.command.CommandTemplate;
import org.actornas.programs.command.DirectoryPlaceholder;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.ProblemKind.Keys;
import org.actornas.search.text.Printable;
import org.actornas.tensorflow.Device;
import org.actornas.text.corpus.Reading;
import org.actornas.text.corpus.Vocabulary;
import org.actornas.text.subword.Subwords;

/** Validation rules that involve two search configuration keys. */
final class SearchRules {
  private static final List<String> STREAMS =
      List.of("model.batch-size", "evaluation.batch-size", "evaluation.split-streams");

  private SearchRules() {}

  /** Reports each broken rule to the {@link SettingsReader}. */
  static void check(SettingsReader keys) {
    Goals.checkPatterns(keys);
    checkSupernet(keys);
    checkParts(keys);
    keys.compare(
        "corpus.vocabulary.max-size",
        "corpus.tokens",
        (Integer size, Reading.Tokens tokens) ->
            tokens != Reading.Tokens.SUBWORDS || size == 0 || size >= Subwords.BYTES,
        "expected 0 or at least 256 with nas.corpus.tokens = %s, because each byte is a token");
    NodeForm form =
        keys.has("search-space.node", NodeForm.PLAIN) ? NodeForm.PLAIN : NodeForm.HIGHWAY;
    keys.compare(
        "model.hidden-size",
        "model.embedding-size",
        (Integer hidden, Integer embedding) ->
            WeightsShape.tooLarge(
                    Vocabulary.LEAST, embedding == 0 ? hidden : embedding, hidden, form)
                .isEmpty(),
        "too large with nas.model.embedding-size = %s: an array can't hold a block of the weights");
    for (String streams : STREAMS) {
      for (String other : List.of("model.hidden-size", "model.bptt-steps")) {
        keys.compare(
            streams,
            other,
            (Integer count, Integer factor) -> count <= Integer.MAX_VALUE / factor,
            "too large with nas." + other + " = %s: their product must be below 2^31");
      }
    }
    keys.compare(
        "evaluation.command",
        "evaluation.kind",
        (List<String> command, ProblemKind kind) -> command.isEmpty() == !kind.reads(Keys.COMMAND),
        "does not fit nas.evaluation.kind = %s: set a command only with kind = command or supernet, each of which requires one");
    ifRead(
        keys,
        Keys.CORPUS,
        "search-space.decisions",
        (List<Decision> decisions) -> decisions.isEmpty(),
        "does not fit nas.evaluation.kind = %s, which is for recurrent cells. Set it to command, with a program that evaluates these decisions");
    ifRead(
        keys,
        Keys.SUPERNET,
        "search-space.decisions",
        (List<Decision> decisions) -> !decisions.isEmpty(),
        "expected the decisions of your model with nas.evaluation.kind = %s, such as [{ name = kernel, choices = [3, 5, 7] }]");
    ifRead(
        keys,
        Keys.SUPERNET,
        "evaluation.compare-from-step",
        (Integer from) -> from == 0,
        "expected 0 with nas.evaluation.kind = %s: a trial trains nothing, so it can't be stopped early");
    keys.compare(
        "search.learning-rate.initial",
        "model.optimizer",
        (Float rate, SharedOptimizer optimizer) -> optimizer == SharedOptimizer.SGD || rate <= 0.1f,
        "is a rate for SGD. With nas.model.optimizer = %s, expected at most 0.1, such as 0.001");
    keys.compare(
        "run.strategy-class",
        "run.strategy",
        (String name, StrategyName strategy) ->
            StrategyReference.of(name).stream().allMatch(own -> own.language() == strategy),
        "is not used with nas.run.strategy = %s. Set that key to java for a Java class and to python for Python, or pass this value to --strategy");
    keys.compare(
        "run.strategy-class",
        "run.strategy",
        (String name, StrategyName strategy) -> !name.isEmpty() || strategy != StrategyName.PYTHON,
        "expected a file and a name such as my_method.py:propose with nas.run.strategy = %s");
    unlessRead(
        keys,
        Keys.GRADIENTS,
        "run.strategy",
        (StrategyName strategy) -> !strategy.learnsFromGradients(),
        "does not fit nas.evaluation.kind = %s: this strategy needs gradients, which only shared weights give with kind = shared");
    ifRead(
        keys,
        Keys.CORPUS,
        "objectives",
        (List<Goals.Entry<Objective>> objectives) ->
            TimeGoal.allowsObjectives(Goals.goals(objectives)),
        "does not fit nas.evaluation.kind = %s: expected { name = perplexity, goal = min } first, and then at most { name = microseconds_per_token, goal = min }");
    ifRead(
        keys,
        Keys.CORPUS,
        "constraints",
        (List<Goals.Entry<Constraint>> constraints) ->
            TimeGoal.allowsConstraints(Goals.goals(constraints)),
        "does not fit nas.evaluation.kind = %s: expected only a positive upper bound on the time, such as { name = microseconds_per_token, max = 40 }");
    String noTime =
        " with nas.run.strategy = %s, whose gradient knows no time per token. Use darts";
    keys.compare(
        "objectives",
        "run.strategy",
        (List<?> all, StrategyName strategy) -> all.size() <= 1 || !strategy.mixesCells(),
        "expected one objective" + noTime);
    keys.compare(
        "constraints",
        "run.strategy",
        (List<?> all, StrategyName strategy) -> all.isEmpty() || !strategy.mixesCells(),
        "expected no constraint" + noTime);
    keys.compare(
        "search.retrained-cells",
        "evaluation.kind",
        (Integer count, ProblemKind kind) ->
            count == 0 || !kind.reads(Keys.SHARED_WEIGHTS) || kind.reads(Keys.RETRAINING),
        "expected 0 with nas.evaluation.kind = %s, which trains nothing from scratch. In a study, set nas.study.retrained-cells = 0");
    keys.compare(
        "evaluation.compare-from-step",
        "policy.architectures-per-step",
        (Integer from, Integer architectures) -> from == 0 || architectures == 1,
        "expected 0 with nas.policy.architectures-per-step = %s: architectures can be stopped early only if each controller step has one");
    keys.compare(
        "evaluation.repeats",
        "evaluation.kind",
        (Integer repeats, ProblemKind kind) ->
            repeats <= 1
                || (kind.reads(Keys.COMMAND) && kind.reads(Keys.PROGRAM))
                || kind.reads(Keys.JAVA),
        "expected 1 with nas.evaluation.kind = %s: only trials of kind = command or java can be repeated");
    // the reward of a report follows the first objective
    String onlyFirst =
        "the name reward is only for the first objective. Print this number under another name";
    keys.compare(
        "objectives",
        "evaluation.kind",
        (List<Goals.Entry<Objective>> all, ProblemKind kind) ->
            Goals.goals(all).stream().skip(1).noneMatch(Objective::measuresReward),
        onlyFirst);
    keys.compare(
        "constraints",
        "objectives",
        (List<Goals.Entry<Constraint>> bounds, List<Goals.Entry<Objective>> all) ->
            all.isEmpty()
                || all.get(0).goal().measuresReward()
                || bounds.stream().noneMatch(bound -> bound.name().equals(Objective.REWARD.name())),
        onlyFirst);
    if (keys.has("evaluation.kind", "scratch")) {
      keys.compare(
          "from-scratch.time-budget",
          "evaluation.timeout",
          (Duration budget, Duration timeout) -> budget.compareTo(timeout) < 0,
          "expected less than nas.evaluation.timeout, which is %s: the timeout would kill each training run");
    }
    for (String streams : STREAMS) {
      keys.compare(
          streams,
          "model.normalization",
          (Integer count, Normalization kind) -> count > 1 || kind != Normalization.BATCH,
          "expected at least 2 with nas.model.normalization = %s, which makes the state of a single stream 0");
    }
    if (keys.has("search.schedule", Schedule.OVERLAPPED)) {
      keys.compare(
          "policy.max-lag",
          "search.schedule",
          (Integer lag, Schedule overlapped) -> lag > 0,
          "expected at least 1 with nas.search.schedule = %s, which samples a step while others are"
              + " under way");
      keys.compare(
          "policy.max-staleness",
          "policy.max-lag",
          (Integer staleness, Integer lag) -> staleness >= lag,
          "expected at least nas.policy.max-lag, which is %s: most steps are that far behind");
    }
    for (String cells :
        List.of("samples-per-epoch", "replacements-per-epoch", "reconstruct-samples")) {
      keys.compare(
          "memory-buffer." + cells,
          "memory-buffer.capacity",
          (Integer count, Integer capacity) -> count <= capacity,
          "expected at most nas.memory-buffer.capacity, which is %s");
    }
    keys.compare(
        "memory-buffer.reconstruct-from-epoch",
        "memory-buffer.first-epoch",
        (Integer from, Integer first) -> from > first,
        "expected an epoch after nas.memory-buffer.first-epoch, which is %s: the buffer is empty until its end");
    keys.compare(
        "checkpoint.max-age",
        "checkpoint.interval",
        (Duration maxAge, Duration interval) -> maxAge.compareTo(interval) > 0,
        "expected more than nas.checkpoint.interval, which is %s");
    keys.compare(
        "workers.max-retry-delay",
        "workers.retry-delay",
        (Duration longest, Duration first) -> longest.compareTo(first) >= 0,
        "expected at least nas.workers.retry-delay, which is %s");
  }

  /** Checks a key if the kind of search reads a group of keys. */
  private static <T> void ifRead(
      SettingsReader keys, Keys group, String key, Predicate<T> fits, String mistake) {
    keys.compare(
        key,
        "evaluation.kind",
        (T value, ProblemKind kind) -> !kind.reads(group) || fits.test(value),
        mistake);
  }

  /** Checks a key unless the kind of search reads a group of keys. */
  private static <T> void unlessRead(
      SettingsReader keys, Keys group, String key, Predicate<T> fits, String mistake) {
    keys.compare(
        key,
        "evaluation.kind",
        (T value, ProblemKind kind) -> kind.reads(group) || fits.test(value),
        mistake);
  }

  private static void checkParts(SettingsReader keys) {
    String key = SearchKeys.PARTS.path();
    unlessRead(
        keys,
        Keys.CORPUS,
        key,
        (Boolean parts) -> !parts,
        "does not fit nas.evaluation.kind = %s: only the language model has parts");
    keys.compare(
        key,
        "run.strategy",
        (Boolean parts, StrategyName strategy) -> !parts || !strategy.learnsFromGradients(),
        "expected false with nas.run.strategy = %s: it needs a gradient for each choice, and the choice of a part has none");
    keys.compare(
        key,
        "objectives",
        (Boolean parts, List<?> all) -> !parts || all.size() <= 1,
        "expected false with a second objective, because only cells have a time per token");
    keys.compare(
        key,
        "constraints",
        (Boolean parts, List<?> all) -> !parts || all.isEmpty(),
        "expected false with a constraint, because only cells have a time per token");
  }

  private static void checkSupernet(SettingsReader keys) {
    String onlySupernet = "does not fit nas.evaluation.kind = %s: only a supernet has it";
    unlessRead(
        keys,
        Keys.SUPERNET,
        "search.pretrained",
        (Boolean pretrained) -> !pretrained,
        onlySupernet);
    unlessRead(keys, Keys.SUPERNET, "finals.front", (Integer models) -> models == 1, onlySupernet);
    unlessRead(keys, Keys.SUPERNET, "supernet.rate-factor", (Float one) -> one == 1, onlySupernet);
    unlessRead(
        keys, Keys.SUPERNET, "supernet.uniform-share", (Float one) -> one == 0, onlySupernet);
    unlessRead(keys, Keys.SUPERNET, "supernet.other-rate", (Float one) -> one == 1, onlySupernet);
    unlessRead(keys, Keys.SUPERNET, "supernet.extract", (Boolean one) -> !one, onlySupernet);
    unlessRead(keys, Keys.SUPERNET, "facts.supernet-settings", String::isEmpty, onlySupernet);
    unlessRead(keys, Keys.SUPERNET, "supernet.designs", (Boolean one) -> !one, onlySupernet);
    unlessRead(keys, Keys.SUPERNET, "supernet.soap-size", (Integer one) -> one == 0, onlySupernet);
    unlessRead(
        keys, Keys.SUPERNET, "supernet.team-momentum", (Float one) -> one == 0, onlySupernet);
    unlessRead(keys, Keys.SUPERNET, "supernet.warm-up", (Integer one) -> one == 0, onlySupernet);
    unlessRead(
        keys,
        Keys.SUPERNET,
        "finals.bounds",
        (List<Double> bounds) -> bounds.isEmpty(),
        onlySupernet);
    keys.compare(
        "finals.bounds",
        "objectives",
        (List<Double> bounds, List<Goals.Entry<Objective>> all) ->
            bounds.isEmpty() || all.size() > 1,
        "needs a second objective, whose values it bounds. With one objective, use nas.constraints");
    String trials = SearchKeys.TRIAL_MINIBATCHES.path();
    unlessRead(keys, Keys.SUPERNET, trials, (Integer one) -> one == 0, onlySupernet);
    keys.compare(
        "search.shared-minibatches",
        trials,
        (Integer shared, Integer own) -> shared == 0 || own == 0,
        "expected 0 with nas.search.trial-minibatches = %s, because such trials share no weights");
    keys.compare(
        "supernet.extract",
        "search.shared-minibatches",
        (Boolean extracts, Integer shared) -> !extracts || shared == 0,
        "expected false with nas.search.shared-minibatches = %s, because the trained weights must stay as they are");
    if (keys.has(trials, 0)) {
      keys.compare(
          "search.shared-minibatches",
          "search.pretrained",
          (Integer minibatches, Boolean pretrained) -> minibatches > 0 || pretrained,
          "expected at least 1, unless a supernet begins with trained weights and nas.search.pretrained is true");
    }
    ifRead(
        keys,
        Keys.CORPUS,
        "workers.devices",
        (List<Device> devices) -> !devices.contains(Device.MPS),
        "does not fit nas.evaluation.kind = %s: only your own program can use mps, and TensorFlow cannot");
  }

  /** Rejects placeholders in a command that starts once for many architectures. */
  static void checkPlaceholders(SearchConfig config, SettingsReader keys) {
    SearchConfig.Evaluation evaluation = config.evaluation();
    boolean isSupernet = evaluation.kind().reads(Keys.SUPERNET);
    if ((isSupernet || evaluation.keepsAlive()) && DirectoryPlaceholder.isIn(config.command())) {
      keys.reject(
          "evaluation.command",
          "%s can't be filled in, because one process serves many architectures. %s"
              .formatted(
                  DirectoryPlaceholder.TEXT,
                  isSupernet
                      ? "Remove it: a supernet has no folder for each trial"
                      : "Let the program call actornas.directory(), or set evaluation.keep-alive = false"));
    }
    if (!(isSupernet || evaluation.keepsAlive())
        || !evaluation.trial().placeholders()
        || config.searchesCells()) {
      return;
    }
    List<String> passed =
        new CommandTemplate(evaluation.program().command(), config.writtenSpace().decisions())
            .passed();
    if (!passed.isEmpty()) {
      keys.reject(
          "evaluation.command",
          "{%s} can't be filled in with nas.evaluation.%s, because one process serves many architectures. Let the program get its choices from the package actornas. If the braces are its own, set evaluation.placeholders = false"
              .formatted(
                  Printable.of(passed.get(0)),
                  isSupernet ? "kind = supernet" : "keep-alive = true"));
    }
  }

  /** Rejects deleting files if any architecture can still become the best. */
  static void checkKeptFiles(SearchConfig config, SettingsReader keys) {
    if (config.shipping().keepFiles().isPresent()
        && config.hasTrialFolders()
        && config.evaluation().repeats() == 0) {
      keys.reject(
          "evaluation.keep-files",
          "expected all with nas.evaluation.repeats = 0, because further repeats can make any earlier trial the best");
    }
  }
}
