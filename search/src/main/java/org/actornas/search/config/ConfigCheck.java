package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.protocol.log.Diagnostic;

/**
 * Resolves the {@link ConfigLayers} and validates the result.
 *
 * @param origin says which limits apply
 */
record ConfigCheck(ConfigLayers layers, ConfigMessages messages, Origin origin) {

  private static final String MODEL = "nas.facts.base-architecture";

  static final String COMMAND = "nas.evaluation.command";
  static final String DECISIONS = "nas.search-space.decisions";

  /** Where the file of a configuration comes from. */
  enum Origin {
    USER,
    /** An existing run, which opens even beyond the {@link ConfigLimits}. */
    RUN,
    /** A search that a cluster has accepted. Its command is split already. */
    ACCEPTED
  }

  /**
   * @throws InvalidConfigException with all mistakes
   */
  ResolvedConfig resolved() throws InvalidConfigException {
    List<ConfigProblem> problems = messages.problems();
    Config merged = merged();
    Config values =
        withProgramDefaults(
            origin == Origin.ACCEPTED ? merged : withoutSecrets(withCommandAsList(merged)));
    Optional<SearchConfig> read = SearchKeys.read(values, problems);
    boolean isNew = origin == Origin.USER && layers.stored.isEmpty();
    if (isNew) {
      Typos.unintendedTexts(values, messages.reader()::warn);
    }
    if (isNew || (read.isPresent() && changesDecisions(values))) {
      read.flatMap(ConfigLimits::exceededBy)
          .ifPresent(
              excess ->
                  problems.add(new ConfigProblem(DECISIONS, "", placeOfDecisions(values), excess)));
      problems.addAll(problems.isEmpty() ? SampleLimits.exceededBy(values) : List.of());
    }

    if (isNew && layers.repeatsRunWithOtherText() && !values.getString(MODEL).isEmpty()) {
      messages.report(
          "--config",
          "this is the configuration of a training, whose model belongs to its own text. For another text, use nas train RUN --text TEXT");
    }
    messages.requireNoMistake();
    SearchConfig settings = read.orElseThrow();
    List<Diagnostic> notes =
        Stream.concat(
                messages.notes().stream(),
                Typos.neverActive(settings.space(), placeOfDecisions(values)).stream())
            .distinct()
            .toList();
    ResolvedConfig resolved =
        NamedRecipe.withoutUnusedKeys(
            new ResolvedConfig(settings, typed(values), notes), layers, isNew, problems);
    messages.requireNoMistake();
    return resolved;
  }

  static String placeOfDecisions(Config values) {
    return ConfigProblem.place(values.getValue(DECISIONS).origin());
  }

  private Config merged() throws InvalidConfigException {
    try {
      return WorkerCount.resolve(layers.merged(), Reference.completing(layers.resolving));
    } catch (ConfigException e) {
      messages.report("", e);
      throw messages.failure();
    } catch (StackOverflowError e) {
      messages.report("the configuration", "its substitutions are nested too deeply");
      throw messages.failure();
    }
  }

  private Config withProgramDefaults(Config merged) {
    Config values = origin != Origin.USER || layers.repeatsRun ? withinNewBound(merged) : merged;
    return new ProgramDefaults(
            layers.commandLine(),
            layers.file.withFallback(layers.preset),
            layers.stored,
            layers.forCluster)
        .over(values);
  }

  /** Lets a bound on the command line replace the widths and the lookup that a run has recorded. */
  private Config withinNewBound(Config merged) {
    Config typed = layers.commandLine();
    if (!ProgramDefaults.sets(typed, "nas." + TrainingKeys.PARAMETERS.path())) {
      return merged;
    }
    Config result = merged;
    for (Map.Entry<String, ConfigValue> key :
        OneStageKeys.withinBound(new SettingsReader(merged, new ArrayList<>())).entrySet()) {
      if (!ProgramDefaults.sets(typed, key.getKey())) {
        result = result.withValue(key.getKey(), key.getValue());
      }
    }
    return result;
  }

  private boolean changesDecisions(Config merged) {
    return layers.stored.isResolved()
        && layers.stored.hasPath(DECISIONS)
        && !layers.stored.getValue(DECISIONS).equals(merged.getValue(DECISIONS));
  }

  /** A resumed search reads the list in config.conf, so the identity must have the list too. */
  private Config withCommandAsList(Config config) {
    if (!config.hasPath(COMMAND) || WrittenValue.isNested(config.getValue(COMMAND))) {
      return config;
    }
    String text = config.getString(COMMAND);
    ConfigOrigin where = config.getValue(COMMAND).origin();
    String place = ConfigProblem.place(where);
    try {
      List<String> words = CommandWords.split(text, doubt -> messages.reader().warn(place, doubt));
      return config.withValue(COMMAND, ConfigValueFactory.fromIterable(words).withOrigin(where));
    } catch (InvalidValueException e) {
      messages
          .problems()
          .add(new ConfigProblem(COMMAND, text, place, String.valueOf(e.getMessage())));
      return config;
    }
  }

  /** A stored command stays as it is, because it is a part of its run's identity. */
  private Config withoutSecrets(Config config) {
    Config stored = origin == Origin.RUN && layers.stored.isEmpty() ? layers.file : layers.stored;
    boolean isStored =
        stored.isResolved()
            && stored.hasPath(COMMAND)
            && config.hasPath(COMMAND)
            && stored.getValue(COMMAND).equals(config.getValue(COMMAND));
    return isStored ? config : CommandWords.withoutSecrets(config, System.getenv());
  }

  /**
   * Converts string values from options or the environment to the types used in reference.conf.
   * Numbers keep their original digits.
   */
  private static Config typed(Config values) {
    Config typed = values;
    for (Map.Entry<String, ConfigValue> entry : Reference.ENTRIES) {
      String key = entry.getKey();
      ConfigValue value = values.getValue(key);
      if (value.valueType() == ConfigValueType.STRING && !key.equals(COMMAND)) {
        String text = values.getString(key).strip();
        ConfigValueType wanted = entry.getValue().valueType();
        boolean isNumeric =
            wanted == ConfigValueType.NUMBER || entry.getValue().unwrapped().equals(Key.AUTO);
        if (isNumeric && WrittenValue.NUMBER.matcher(text).matches()) {
          value = WrittenValue.parsed(text, "").withOrigin(value.origin());
        } else if (wanted == ConfigValueType.LIST) {
          List<String> items = Stream.of(text.split(",", -1)).map(String::strip).toList();
          value = ConfigValueFactory.fromIterable(items).withOrigin(value.origin());
        }
        typed = typed.withValue(key, value);
      }
    }
    return typed;
  }
}
