package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.search.migration.StoredConfig;
import org.actornas.search.text.FailureText;
import org.actornas.text.corpus.Reading;
import org.actornas.text.file.TextFile;

/**
 * Reads the sources of a configuration. Each source overrides those before it: reference.conf, a
 * preset, a file, {@code --set key=value}, and the other command-line options. The configuration of
 * a run that is {@linkplain #continuing continued} comes directly after reference.conf.
 *
 * <p>A stored configuration never depends on today's defaults. It contains every key of its time,
 * and {@link StoredConfig} lifts it to today's.
 */
public final class ConfigSources {
  /** The preset used when {@code --preset} is omitted. */
  public static final String DEFAULT_PRESET = "demo";

  /** The built-in presets. A user may add others to {@code preset/} on the class path. */
  public static final List<String> PRESETS = List.of(DEFAULT_PRESET, "ptb-small", "paper");

  /** The top-level groups allowed in a configuration file. */
  private static final Set<String> ROOTS = Set.of("nas", "akka");

  private static final String RUN_DIRECTORY = "nas.run.directory";
  private static final String RUN_ID = "nas.run.id";

  private final ConfigLayers layers = new ConfigLayers();
  private final ConfigMessages messages = new ConfigMessages();
  private ConfigCheck.Origin fileOrigin = ConfigCheck.Origin.USER;

  /** Whether the command in the config.conf of the continued run is the one that it runs. */
  private boolean storesItsCommand;

  /** Adds a preset, which is a resource {@code preset/NAME.conf}. */
  public ConfigSources preset(String name) {
    ClassLoader resources = ConfigSources.class.getClassLoader();
    String resource = "preset/" + name + ".conf";
    if (name.matches("[A-Za-z0-9._-]+") && resources.getResource(resource) != null) {
      layers.preset = ConfigFactory.parseResources(resources, resource);
    } else {
      messages.report(
          "--preset " + name,
          "there is no such preset: expected one of "
              + String.join(", ", PRESETS)
              + Spelling.suggestion(name, PRESETS));
    }
    return this;
  }

  /**
   * Adds a HOCON file, which may include others. If the file is a run's whole config.conf, it
   * repeats that run even if keys were added since.
   */
  public ConfigSources file(Path path) {
    String option = "--config " + path;
    if (Files.isDirectory(path)) {
      messages.report(option, "this is a folder; expected a file, such as a run's config.conf");
    } else if (!Files.isRegularFile(path)) {
      messages.report(option, "there is no such file");
    } else {
      try {
        layers.file = messages.reader().file(path);
        if (layers.file.root().isEmpty()) {
          messages.note(
              Diagnostic.warning(
                  "config-empty",
                  "%s sets no key: it is empty or has only comments".formatted(path)));
        }
        rejectOtherRoots();
        liftIfOfRun(path.toString());
      } catch (IOException e) {
        messages.report(option, FailureText.of(e));
      } catch (ConfigException e) {
        messages.report(option, e);
      }
    }
    return this;
  }

  /**
   * Adds the config.conf of a run or a study. The folder may be untrusted, so the rules of {@link
   * #text} apply. The keys of Akka are ignored, because they can name code to execute.
   */
  public ConfigSources run(Path path) {
    fileOrigin = ConfigCheck.Origin.RUN;
    try {
      untrusted(TextFile.read(path), path.toString(), List.of("nas.cluster"));
      storesItsCommand = StoredConfig.storesItsCommand(layers.file);
      layers.file =
          StoredConfig.lifted(layers.file).withoutPath("akka").withFallback(WorkerCount.ONE);
    } catch (IOException e) {
      messages.report(path.toString(), FailureText.of(e));
    } catch (ConfigException e) {
      messages.report(path.toString(), e);
    }
    return this;
  }

  /**
   * Adds the config.conf of a run that is resumed, as {@link #run} does.
   *
   * @param changes a file that overrides it. It may be the file with which the run was started, so
   *     its name and place of the run and its warm start are ignored
   */
  public ConfigSources resuming(Path path, Optional<Path> changes) {
    run(path);
    layers.stored = layers.file;
    layers.file = ConfigFactory.empty();
    if (changes.isPresent() && messages.problems().isEmpty()) {
      try { // only the user's own file may read the environment
        layers.stored =
            WorkerCount.resolve(layers.stored.withFallback(Reference.VALUES), layers.resolving);
        layers.resolving = ConfigResolveOptions.defaults();
      } catch (ConfigException e) {
        messages.report(path.toString(), e);
      }
      file(changes.get());
      layers.file = withoutBeginning(layers.file);
    }
    return this;
  }

  /** Lifts the file if it has every key of a search, as the config.conf of any release does. */
  private void liftIfOfRun(String name) {
    if (layers.file.isResolved()) {
      Config lifted = StoredConfig.lifted(layers.file);
      layers.repeatsRun =
          NodeKeys.without(Reference.VALUES).entrySet().stream()
              .allMatch(key -> lifted.hasPath(key.getKey()));
      layers.isRecorded =
          layers.repeatsRun
              && (name.endsWith(RunFile.CONFIG.fileName()) || !lifted.equals(layers.file));
      layers.file = layers.repeatsRun ? lifted : layers.file;
    }
  }

  private static Config withoutBeginning(Config file) {
    return file.withoutPath(RUN_DIRECTORY).withoutPath(RUN_ID).withoutPath("nas.run.warm-start");
  }

  /** Returns the file and the command line in a form that needs nothing of this machine. */
  public ConfigChanges changes(Consumer<Diagnostic> warnings) throws InvalidConfigException {
    rejectNodeKeys();
    try {
      ConfigChanges changes = ConfigChanges.of(layers);
      messages.requireNoMistake();
      messages.notes().forEach(warnings);
      return changes;
    } catch (ConfigException e) {
      messages.report("", e);
      throw messages.failure();
    }
  }

  /** Like {@link #resuming}, but on a cluster. The rules of {@link #text} apply to the changes. */
  public ConfigSources amending(Path path, ConfigChanges changes) {
    resuming(path, Optional.empty());
    layers.assignments = text(changes.commandLine(), "the command line").layers.file;
    layers.file = withoutBeginning(text(changes.file(), "the submitted changes").layers.file);
    return forCluster();
  }

  /**
   * Takes the keys that no other source sets from the config.conf of an existing run, instead of
   * from the defaults. The name and the place of the run are not taken.
   */
  public ConfigSources continuing(Path path) {
    ConfigSources run = new ConfigSources().run(path);
    messages.problems().addAll(run.messages.problems());
    storesItsCommand = run.storesItsCommand;
    try {
      layers.stored =
          run.layers
              .file
              .withFallback(Reference.VALUES)
              .resolve(run.layers.resolving)
              .withoutPath(RUN_DIRECTORY)
              .withoutPath(RUN_ID);
    } catch (ConfigException e) {
      messages.report(path.toString(), e);
    }
    return this;
  }

  /** Takes from a run's config.conf what its first file did not say, such as the fitted sizes. */
  public ConfigSources withModelOf(Path path) {
    layers.stored = new ConfigSources().continuing(path).layers.stored;
    return this;
  }

  /**
   * {@linkplain #continuing Continues} the run that {@code run.directory} and {@code run.id} name,
   * if it exists. Call this method after adding all other sources.
   */
  public ConfigSources continuingNamedRun() {
    try {
      Config named = WorkerCount.resolve(layers.merged(), layers.resolving);
      String id = named.getString(RUN_ID);
      Path path = RunFile.CONFIG.in(Path.of(named.getString(RUN_DIRECTORY), id));
      return SearchConfig.Run.isId(id) && Files.isRegularFile(path) ? continuing(path) : this;
    } catch (ConfigException | InvalidPathException e) {
      return this; // resolve() reports the mistake
    }
  }

  /**
   * Adds untrusted HOCON. The text may set only the keys of a search, and it can read neither files
   * nor environment variables of this machine.
   *
   * @param origin the name of the text in error messages
   */
  public ConfigSources text(String hocon, String origin) {
    untrusted(hocon, origin, List.of("akka", "nas.cluster"));
    liftIfOfRun(origin);
    return this;
  }

  /**
   * Adds the {@link #text} of a search that a cluster has accepted. The limits of a new search do
   * not apply, and a command in one text is split at its blanks only.
   */
  public ConfigSources accepted(String hocon, String origin) {
    fileOrigin = ConfigCheck.Origin.ACCEPTED;
    text(hocon, origin);
    layers.file = StoredConfig.renamed(layers.file);
    return this;
  }

  private void untrusted(String hocon, String origin, List<String> forbidden) {
    layers.resolving = ConfigResolveOptions.noSystem();
    try {
      layers.file = new HoconReader().parse(hocon, origin, new NoIncludes(origin));
      rejectOtherRoots();
      for (String path : forbidden) {
        if (layers.file.hasPathOrNull(path)) {
          messages
              .problems()
              .add(
                  new ConfigProblem(
                      path,
                      "",
                      origin,
                      "the configuration of a run can't set the keys of a node or of Akka"));
        }
      }
    } catch (ConfigException e) {
      messages.report(origin, e);
    }
  }

  /**
   * Adds one setting {@code key=value}, which overrides an earlier setting of this key. The key may
   * omit {@code nas.}. A value that begins with a bracket, brace or quote is HOCON; any other value
   * is plain text.
   */
  public ConfigSources assignment(String text) {
    return assignment("--set", text);
  }

  /** Adds an assignment that came from another option than {@code --set}. */
  public ConfigSources assignment(String name, String text) {
    String option = name + " " + text;
    int equals = text.indexOf('=');
    if (equals < 1) {
      messages.report(option, "expected key=value, such as search.epochs=3");
      return this;
    }
    String key = text.substring(0, equals).strip();
    String value = text.substring(equals + 1).strip();
    try {
      String path =
          ROOTS.stream().anyMatch(root -> key.startsWith(root + ".")) ? key : "nas." + key;
      boolean isHocon =
          value.matches("(?s)[\\[{\"].*")
              && !(path.equals(ConfigCheck.COMMAND) && isCommandLine(value));
      Supplier<ConfigValue> parsed =
          () -> isHocon ? WrittenValue.parsed(value, option) : WrittenValue.plain(value, option);
      layers.assignments =
          HoconReader.withinNesting(
              name + " " + key, () -> layers.assignments.withValue(path, parsed.get()));
    } catch (ConfigException e) {
      messages.report(option, e);
    }
    return this;
  }

  /**
   * Adds the {@link NodeVariables} that are set and not empty. They override the file, and later
   * assignments override them.
   */
  public ConfigSources nodeVariables(Map<String, String> environment) {
    NodeVariables.KEYS.forEach(
        (variable, key) -> {
          String value = environment.getOrDefault(variable, "");
          if (!value.isEmpty()) {
            layers.assignments =
                layers.assignments.withValue(
                    "nas." + key, WrittenValue.plain(value, variable + "=" + value));
          }
        });
    return this;
  }

  /** Whether a text begins with a quoted word that other words follow. */
  private static boolean isCommandLine(String value) {
    return value.matches("(?s)\"[^\"\\\\]+\"\\s.*");
  }

  /**
   * Sets a key that has a command-line option of its own.
   *
   * @param option the option as the user wrote it, for error messages: {@code --epochs 3}
   */
  public ConfigSources option(String option, String key, Object value) {
    layers.options = layers.options.withValue("nas." + key, WrittenValue.plain(value, option));
    return this;
  }

  /** Reads the raw text that an argument names, as {@code --text} does. */
  public ConfigSources textArgument(String path) {
    String origin = "the argument " + path;
    return option(origin, "corpus.path", path)
        .option(origin, "corpus.tokens", Reading.Tokens.SUBWORDS.label());
  }

  /**
   * Adds the values of a variant as assignments. They also override the options so far.
   *
   * @param option the option or key that lists the variants, for error messages
   */
  public ConfigSources varying(String option, Map<String, String> variant) {
    variant.forEach(
        (key, value) -> {
          assignment(option, key + "=" + value);
          if (messages.problems().isEmpty()) { // or the key may be no path
            layers.options = layers.options.withoutPath("nas." + key);
          }
        });
    return this;
  }

  /** Adds a whole configuration, as {@link #file} would add its config.conf. */
  public ConfigSources repeating(ResolvedConfig config) {
    text(config.runText(), "the study's config.conf");
    layers.file = layers.file.withFallback(config.akka());
    return this;
  }

  /** Returns the sources in the form in which a study stores them. */
  GivenSources given() {
    return GivenSources.of(layers);
  }

  /** Adds the sources that a study has stored. */
  ConfigSources ofStudy(GivenSources given) {
    try {
      given.addTo(layers);
    } catch (ConfigException e) {
      messages.report(RunFile.STUDY.fileName(), e);
    }
    return forStudy();
  }

  /** Sets the keys of a strategy, and keeps some other keys from following them. */
  ConfigSources withStrategy(Map<String, String> strategy, List<String> kept) {
    try {
      Config before = WorkerCount.resolve(layers.merged(), layers.resolving);
      strategy.forEach((key, value) -> option("--strategies", key, value));
      Config after = WorkerCount.resolve(layers.merged(), layers.resolving);
      for (String key : kept) {
        if (!before.getValue(key).equals(after.getValue(key))) {
          layers.options = layers.options.withValue(key, before.getValue(key));
        }
      }
    } catch (ConfigException e) {
      messages.report("", e);
    }
    return this;
  }

  /** Notes a mistake in the options, which {@link #resolve} reports. */
  public void reject(String option, String mistake) {
    messages.report(option, mistake);
  }

  /**
   * Prepares a configuration for submission to a cluster. Node-specific keys ({@link NodeKeys}) are
   * rejected on the command line. In a file they are ignored, so that users can submit a local
   * run's config.conf.
   */
  public ConfigSources forCluster() {
    layers.forCluster = true;
    return this;
  }

  /**
   * Lets a search for cells read the glosses as raw text, unless a source sets a key of the corpus.
   */
  public ConfigSources demo() {
    layers.isDemo = true;
    return this;
  }

  /** Reads words even if a file or a stored run has subwords, as the demo's config.conf does. */
  public void withoutSubwords() {
    layers.readsWords = true;
  }

  /** Makes fixed the default recipe, because the searches of a study have no finals. */
  public ConfigSources forStudy() {
    layers.isStudy = true;
    return this;
  }

  /** Reads only the text, so that the keys of any recipe may be set. */
  public ConfigSources forText() {
    layers.readsOnlyText = true;
    return this;
  }

  /**
   * Merges and validates the sources.
   *
   * @throws InvalidConfigException with the mistakes of all sources. If a source cannot be read, no
   *     value is checked, because defaults would stand in for the missing keys
   */
  public ResolvedConfig resolve() throws InvalidConfigException {
    messages.requireNoMistake();
    if (layers.forCluster) {
      rejectNodeKeys();
    }
    ResolvedConfig resolved = new ConfigCheck(layers, messages, fileOrigin).resolved();
    if (layers.forCluster) {
      ConfigLimits.requireSubmittable(
          resolved.searchText(), ConfigCheck.placeOfDecisions(resolved.merged()));
    }
    return resolved;
  }

  private void rejectNodeKeys() {
    messages.reject(
        layers.commandLine().entrySet(),
        NodeKeys::has,
        "each node of a cluster sets this key for itself, in the configuration that nas node was"
            + " started with; a submitted search can't set it");
  }

  /**
   * Returns every key of the {@linkplain #continuing continued} run as HOCON. The submitted text
   * supplies only the form in which it wrote a value, because the identity of a search depends on
   * that form.
   */
  public String searchAsWritten() throws InvalidConfigException {
    try {
      Config submitted = WorkerCount.resolve(layers.merged(), layers.resolving);
      layers.stored = new SubmittedForms(layers.stored, submitted, storesItsCommand).values();
    } catch (ConfigException e) {
      messages.report("", e);
    }
    layers.file = ConfigFactory.empty();
    var _ = resolve();
    return ConfigText.of(NodeKeys.without(layers.stored));
  }

  private void rejectOtherRoots() {
    messages.reject(
        layers.file.root().entrySet(),
        root -> !ROOTS.contains(root),
        "unknown key; the keys of a search are inside nas { ... }");
  }
}
