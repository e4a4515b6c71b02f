package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.log.Labelled;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.MatrixUnits;

/**
 * A valid configuration.
 *
 * @param settings the typed settings
 * @param merged the raw configuration behind the settings. It contains all {@code nas} keys and any
 *     Akka keys that the user has set
 * @param notes a note about each group of keys that is set but has no effect, and a warning about
 *     each value that looks mistyped
 */
public record ResolvedConfig(SearchConfig settings, Config merged, List<Diagnostic> notes) {
  /** The {@link #source} of a value that no user has set. */
  public static final String MACHINE = "this machine";

  /**
   * Fills in the values that depend on this machine or the working directory. Chooses TensorFlow's
   * thread counts if they are 0 and the number of workers and the precision if they are auto, and
   * makes paths {@link #absolute}.
   *
   * @param cores the number of cores of this machine
   */
  public ResolvedConfig on(int cores) {
    SearchConfig.Threads threads = settings.threadsOn(cores);
    return withWorkers(cores)
        .withPrecision()
        .with("nas.tensorflow.intra-op-threads", threads.intraOp())
        .with("nas.tensorflow.inter-op-threads", threads.interOp())
        .absolute();
  }

  /** Chooses the number of workers and their devices if they are auto. */
  public ResolvedConfig withWorkers(int cores) {
    SearchConfig.Threads threads = settings.threadsOn(cores);
    SearchConfig.Workers workers = settings.workers();
    boolean fillsCores =
        settings.evaluation().kind().reads(ProblemKind.Keys.SHARED_WEIGHTS)
            && !settings.hasCommand();
    ResolvedConfig next =
        merged.getAnyRef("nas.workers.devices").toString().contains(Key.AUTO)
            ? with("nas.workers.devices", workers.devices().stream().map(Device::text).toList())
            : this;
    return next.with(
        "nas.workers.count",
        fillsCores
            ? workers.countToFill(threads, cores)
            : new TrialResources(settings, cores).count());
  }

  /** Chooses the precision of a search if it is auto. */
  public ResolvedConfig withPrecision() {
    int hidden = settings.trainedHidden();
    PrecisionChoice chosen =
        settings
            .precision()
            .chosen(hidden, settings.tensorFlowDevices(), settings.gpuMath(), MatrixUnits::existOn);
    return with(PrecisionChoice.KEY, Labelled.labelOf(chosen));
  }

  /** Makes the paths {@code corpus.path} and {@code run.warm-start} absolute. */
  public ResolvedConfig absolute() {
    ResolvedConfig next = this;
    if (!settings.corpus().isGlosses()) {
      next = next.with("nas.corpus.path", absolute(Path.of(settings.corpus().path())));
    }
    Path earlier = settings.run().warmStart();
    return earlier.toString().isEmpty() ? next : next.with("nas.run.warm-start", absolute(earlier));
  }

  private static String absolute(Path path) {
    return path.toAbsolutePath().normalize().toString();
  }

  /** Returns a copy with a valid value that this machine has chosen. */
  public ResolvedConfig with(String key, Object value) {
    if (merged.getAnyRef(key).equals(value)) {
      return this;
    }
    Config changed = merged.withValue(key, ConfigValueFactory.fromAnyRef(value, MACHINE));
    return new ResolvedConfig(
        SearchKeys.read(changed, new ArrayList<>()).orElseThrow(), changed, notes);
  }

  /**
   * Returns where a key was set: {@code my.conf:12}, {@code preset/paper.conf:3}, or {@code --set
   * KEY=...}.
   */
  public String source(String key) {
    return ConfigProblem.place(merged.getValue(key).origin());
  }

  /** Whether a key has the default of a language model, which no preset or stored run has set. */
  public boolean isDefault(String key) {
    return Stream.of(
            "reference.conf", NamedRecipe.BOUNDED_FILE, NamedRecipe.PARTS_FILE, OneStageKeys.FILE)
        .anyMatch(source(key)::startsWith);
  }

  /** Whether an option or a user's file sets a key. What a run has recorded does not count. */
  public boolean isGiven(String key) {
    String source = source(key);
    String file = source.replaceFirst(":\\d+$", "");
    boolean isRecorded =
        new File(file).getName().equals(RunFile.CONFIG.fileName())
            && !source.startsWith("--")
            && RunFile.areIn(Path.of(file).resolveSibling(""));
    return !isDefault(key)
        && !isRecorded
        && !source.startsWith("added-keys.conf")
        && !source.equals(MACHINE);
  }

  /** Whether the lookup is off only because this command gives the recipe a bound on parameters. */
  public boolean boundTurnsLookupOff() {
    String key = "nas." + SearchKeys.LOOKUP.path();
    return !merged.getBoolean(key) && source(key).startsWith(OneStageKeys.FILE);
  }

  /**
   * Whether a key has the same value in another configuration. In a list the digits count too,
   * because a program gets its choices and arguments as they are written.
   */
  public boolean agreesWith(ResolvedConfig other, String key) {
    return Objects.equals(settings.values().get(key), other.settings.values().get(key))
        && (!settings.hasCommand()
            || !(merged.getValue(key) instanceof ConfigList)
            || digits(key).equals(other.digits(key)));
  }

  private String digits(String key) {
    return WrittenValue.hocon(WrittenCost.withoutTables(key, merged.getValue(key)));
  }

  /** Returns the value of a key as {@code --set} takes it. */
  public String assigned(String key) {
    ConfigValue value = merged.getValue(key);
    return WrittenValue.isNested(value) || WrittenValue.text(value).matches("(?s)[\\[{\"].*")
        ? WrittenValue.hocon(value)
        : WrittenValue.text(value);
  }

  /** The user's Akka settings, which override Akka's defaults. */
  public Config akka() {
    return merged.hasPath("akka") ? merged.withOnlyPath("akka") : ConfigFactory.empty();
  }

  /** Returns this configuration as HOCON, with the comments of reference.conf. */
  public String text() {
    return text(merged);
  }

  /** Returns this configuration as one line of JSON. Numbers keep their digits. */
  public String json() {
    return WrittenValue.json(merged.root());
  }

  /**
   * Returns the config.conf that reproduces a run. The run name is left empty, because the new run
   * needs its own folder. The keys of {@code nas.cluster} are omitted, because they hold secrets.
   * Akka's keys are omitted, because they can name code to execute.
   */
  public String runText() {
    return text(withoutName().withoutPath("nas.cluster").withoutPath("akka"));
  }

  /**
   * Returns the configuration of a search that is submitted to a cluster. The keys that each node
   * sets for itself are omitted.
   */
  public String searchText() {
    return text(NodeKeys.without(withoutName()));
  }

  private static String text(Config config) {
    String text = ConfigText.of(config);
    return config.hasPath("akka")
        ? text
            + config
                .withOnlyPath("akka")
                .root()
                .render(ConfigRenderOptions.defaults().setOriginComments(false).setJson(false))
        : text;
  }

  private Config withoutName() {
    return merged.withValue("nas.run.id", ConfigValueFactory.fromAnyRef(""));
  }
}
