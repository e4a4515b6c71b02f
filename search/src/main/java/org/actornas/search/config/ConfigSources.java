package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigResolver;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.recurrent.ConfiguredCorpus;
import org.actornas.recurrent.corpus.Reading;
import org.actornas.recurrent.corpus.Utf8;
import org.actornas.search.text.FailureText;
import org.jspecify.annotations.Nullable;

/**
 * Merges the sources of a configuration. Each source overrides those before it: reference.conf, a
 * preset, a file, {@code --set key=value}, and the other command-line options. The configuration of
 * a run that is {@linkplain #continuing continued} comes directly after reference.conf.
 *
 * <p>A stored configuration never depends on today's defaults. It contains every key of its time,
 * and {@link AddedKeys} supplies the later ones.
 */
public final class ConfigSources {
  /** The preset used when {@code --preset} is omitted. */
  public static final String DEFAULT_PRESET = "demo";

  /** The built-in presets. A user may add others to {@code preset/} on the class path. */
  public static final List<String> PRESETS = List.of(DEFAULT_PRESET, "ptb-small", "paper");

  /** The defaults of all keys of {@code nas}. Akka loads its own defaults. */
  static final Config REFERENCE =
      ConfigFactory.parseURL(
              reference(), ConfigParseOptions.defaults().setOriginDescription("reference.conf"))
          .withOnlyPath("nas");

  /** Each key with its default, also where the default is the value of another key. */
  private static final Set<Map.Entry<String, ConfigValue>> DEFAULTS =
      REFERENCE.resolve().entrySet();

  /** The top-level groups allowed in a configuration file. */
  private static final Set<String> ROOTS = Set.of("nas", "akka");

  /** A group of keys that is accepted and ignored, so that existing files keep working. */
  private static final String JOURNAL = "nas.cluster.journal";

  private static final String RUN_DIRECTORY = "nas.run.directory";
  private static final String RUN_ID = "nas.run.id";
  private static final String COMMAND = "nas.evaluation.command";
  private static final String CORPUS = "nas.corpus.path";
  private static final String TOKENS = "nas.corpus.tokens";
  private static final String REPEATS = "nas.evaluation.repeats";
  private static final String DECISIONS = "nas.search-space.decisions";

  private final HoconReader reader = new HoconReader();
  private final List<ConfigProblem> problems = new ArrayList<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private Config stored = ConfigFactory.empty();
  private Config preset = ConfigFactory.empty();
  private Config file = ConfigFactory.empty();
  private Config assignments = ConfigFactory.empty();
  private Config options = ConfigFactory.empty();
  private ConfigResolveOptions resolving = ConfigResolveOptions.defaults();
  private boolean forCluster;
  private boolean hasFinals = true;
  private boolean isDemo;
  private boolean readsWords;
  private boolean isAccepted;

  /** Whether the command in the config.conf of the continued run is the one that it runs. */
  private boolean storesItsCommand;

  /**
   * Whether the file belongs to an existing run, which opens even beyond the {@link ConfigLimits}.
   */
  private boolean isOfRun;

  /**
   * Locates this program's reference.conf. A lookup by name would also find Akka's many
   * reference.conf files, which are slow to parse. The URL is therefore derived from another
   * resource, whose name is unique.
   */
  private static URL reference() {
    try {
      return new URL(ConfigSources.class.getResource("/local-akka.conf"), "reference.conf");
    } catch (MalformedURLException e) {
      throw new IllegalStateException("the class path has no local-akka.conf", e);
    }
  }

  /** Adds a preset, which is a resource {@code preset/NAME.conf}. */
  public ConfigSources preset(String name) {
    ClassLoader resources = ConfigSources.class.getClassLoader();
    String resource = "preset/" + name + ".conf";
    if (name.matches("[A-Za-z0-9._-]+") && resources.getResource(resource) != null) {
      preset = ConfigFactory.parseResources(resources, resource);
    } else {
      report(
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
      report(option, "this is a folder; expected a file, such as a run's config.conf");
    } else if (!Files.isRegularFile(path)) {
      report(option, "there is no such file");
    } else {
      try {
        file = reader.file(path);
        if (file.root().isEmpty()) {
          notes.add("warning: %s sets no key: it is empty or has only comments".formatted(path));
        }
        rejectOtherRoots();
        if (AddedKeys.areAllThatIsMissing(file)) {
          file = file.withFallback(AddedKeys.VALUES);
        }
      } catch (IOException e) {
        report(option, FailureText.of(e));
      } catch (ConfigException e) {
        report(option, e);
      }
    }
    return this;
  }

  /**
   * Adds the config.conf of a run or a study. The folder may be untrusted, so the rules of {@link
   * #text} apply. The keys of Akka, which some stored runs have, are ignored.
   */
  public ConfigSources run(Path path) {
    isOfRun = true;
    try {
      untrusted(Utf8.read(path), path.toString(), List.of("nas.cluster"));
      if (file.root().containsKey("akka")) {
        notes.add(
            "note: the akka keys in %s have no effect, because they can name code to execute"
                .formatted(path));
      }
      // A release without this key stored a submitted text cut at commas, but ran it cut at blanks.
      storesItsCommand = file.hasPath(REPEATS);
      file = file.withoutPath("akka").withFallback(AddedKeys.VALUES).withFallback(WorkerCount.ONE);
    } catch (IOException e) {
      report(path.toString(), FailureText.of(e));
    } catch (ConfigException e) {
      report(path.toString(), e);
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
    stored = file;
    file = ConfigFactory.empty();
    if (changes.isPresent() && problems.isEmpty()) {
      try { // only the user's own file may read the environment
        stored = WorkerCount.resolve(stored.withFallback(REFERENCE), resolving);
        resolving = ConfigResolveOptions.defaults();
      } catch (ConfigException e) {
        report(path.toString(), e);
      }
      file(changes.get());
      file = withoutBeginning(file);
    }
    return this;
  }

  private static Config withoutBeginning(Config file) {
    return file.withoutPath(RUN_DIRECTORY).withoutPath(RUN_ID).withoutPath("nas.run.warm-start");
  }

  /**
   * A user's changes to a run of a cluster, as HOCON. They stay apart because a budget on the
   * command line replaces the epochs of a file.
   */
  public record Changes(String file, String commandLine) {
    public static final Changes NONE = new Changes("", "");

    /** Adds a text to the command line. */
    public Changes with(String key, String value) {
      return new Changes(
          file,
          WrittenValue.hocon(
              ConfigFactory.parseString(commandLine).withValue(key, plain(value, key)).root()));
    }
  }

  /** Returns the file and the command line in a form that needs nothing of this machine. */
  public Changes changes(Consumer<String> warnings) throws InvalidConfigException {
    rejectNodeKeys();
    try {
      Config commandLine = options.withFallback(assignments);
      Config all =
          NodeKeys.without(
              WorkerCount.resolve(
                  commandLine.withFallback(file).withFallback(WorkerCount.ONE), resolving));
      if (all.hasPath(CORPUS) && !all.getString(CORPUS).equals(ConfiguredCorpus.GLOSSES)) {
        Path text = Path.of(all.getString(CORPUS)).toAbsolutePath().normalize();
        all = all.withValue(CORPUS, plain(text.toString(), ResolvedConfig.MACHINE));
      }
      for (Map.Entry<String, ConfigValue> entry : commandLine.entrySet()) {
        if (all.hasPath(entry.getKey())) {
          commandLine = commandLine.withValue(entry.getKey(), all.getValue(entry.getKey()));
        }
      }
      if (problems.isEmpty()) {
        Stream.concat(notes.stream(), reader.warnings().stream()).forEach(warnings);
        return new Changes(WrittenValue.hocon(all.root()), WrittenValue.hocon(commandLine.root()));
      }
    } catch (ConfigException e) {
      report("", e);
    }
    throw new InvalidConfigException(problems, reader.warnings());
  }

  /** Like {@link #resuming}, but on a cluster. The rules of {@link #text} apply to the changes. */
  public ConfigSources amending(Path path, Changes changes) {
    resuming(path, Optional.empty());
    assignments = text(changes.commandLine(), "the command line").file;
    file = withoutBeginning(text(changes.file(), "the submitted changes").file);
    return forCluster();
  }

  /**
   * Takes the keys that no other source sets from the config.conf of an existing run, instead of
   * from the defaults. The name and the place of the run are not taken.
   */
  public ConfigSources continuing(Path path) {
    ConfigSources run = new ConfigSources().run(path);
    problems.addAll(run.problems);
    storesItsCommand = run.storesItsCommand;
    try {
      stored =
          run.file
              .withFallback(REFERENCE)
              .resolve(run.resolving)
              .withoutPath(RUN_DIRECTORY)
              .withoutPath(RUN_ID);
    } catch (ConfigException e) {
      report(path.toString(), e);
    }
    return this;
  }

  /**
   * Takes from a run's config.conf what its first file did not say: whether it has a bound, and if
   * so, all that was chosen for it. Takes nothing if that file cannot be read.
   */
  public ConfigSources withModelOf(Path path) {
    Config run = new ConfigSources().continuing(path).stored;
    if (ScratchKeys.PARAMETERS
            .read(new SettingsReader(run.withFallback(AddedKeys.VALUES), new ArrayList<>()))
            .orElse(0)
        > 0) {
      stored = run;
    }
    return withoutFinals();
  }

  /**
   * {@linkplain #continuing Continues} the run that {@code run.directory} and {@code run.id} name,
   * if it exists. Call this method after adding all other sources.
   */
  public ConfigSources continuingNamedRun() {
    try {
      Config named = WorkerCount.resolve(merged(), resolving);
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
    return this;
  }

  /**
   * Adds the {@link #text} of a search that a cluster has accepted. The limits of a new search do
   * not apply, and a command in one text is split at its blanks only.
   */
  public ConfigSources accepted(String hocon, String origin) {
    isOfRun = true;
    isAccepted = true;
    return text(hocon, origin);
  }

  private void untrusted(String hocon, String origin, List<String> forbidden) {
    resolving = ConfigResolveOptions.noSystem();
    try {
      file = new HoconReader().parse(hocon, origin, new NoIncludes(origin));
      rejectOtherRoots();
      for (String path : forbidden) {
        if (file.hasPathOrNull(path)) {
          problems.add(
              new ConfigProblem(
                  path,
                  "",
                  origin,
                  "the configuration of a run can't set the keys of a node or of Akka"));
        }
      }
    } catch (ConfigException e) {
      report(origin, e);
    }
  }

  /**
   * Adds one setting {@code key=value}, which overrides an earlier setting of this key. The key may
   * omit {@code nas.}. A value that begins with a bracket, brace or quote is HOCON; any other value
   * is plain text.
   */
  public ConfigSources assignment(String text) {
    String option = "--set " + text;
    int equals = text.indexOf('=');
    if (equals < 1) {
      report(option, "expected key=value, such as search.epochs=3");
      return this;
    }
    String key = text.substring(0, equals).strip();
    String value = text.substring(equals + 1).strip();
    try {
      String path =
          ROOTS.stream().anyMatch(root -> key.startsWith(root + ".")) ? key : "nas." + key;
      boolean isHocon =
          value.matches("(?s)[\\[{\"].*") && !(path.equals(COMMAND) && isCommandLine(value));
      String start = path + " = ";
      String checked = reader.checked(start + (isHocon ? value : "\"\""), "--set " + key);
      ConfigValue parsed =
          isHocon ? hocon(checked.substring(start.length()), option) : plain(value, option);
      assignments = assignments.withValue(path, parsed);
    } catch (ConfigException e) {
      report(option, e);
    }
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
    options = options.withValue("nas." + key, plain(value, option));
    return this;
  }

  /** Notes a mistake in the options, which {@link #resolve} reports. */
  public void reject(String option, String mistake) {
    report(option, mistake);
  }

  /**
   * Prepares a configuration for submission to a cluster. Node-specific keys ({@link NodeKeys}) are
   * rejected on the command line. In a file they are ignored, so that users can submit a local
   * run's config.conf.
   */
  public ConfigSources forCluster() {
    forCluster = true;
    return this;
  }

  /**
   * Lets a search for cells read the glosses as raw text, unless a source sets a key of the corpus.
   */
  public ConfigSources demo() {
    isDemo = true;
    return this;
  }

  /** Reads words even if a file or a stored run has subwords, as the demo's config.conf does. */
  public void withoutSubwords() {
    readsWords = true;
  }

  /** Chooses the defaults for work without finals: a study or a training run. */
  public ConfigSources withoutFinals() {
    hasFinals = false;
    return this;
  }

  /**
   * Merges and validates the sources.
   *
   * @throws InvalidConfigException with the mistakes of all sources. If a source cannot be read, no
   *     value is checked, because defaults would stand in for the missing keys
   */
  public ResolvedConfig resolve() throws InvalidConfigException {
    if (!problems.isEmpty()) {
      throw new InvalidConfigException(problems, reader.warnings());
    }
    if (forCluster) {
      rejectNodeKeys();
    }
    Config merged;
    try {
      merged = WorkerCount.resolve(merged(), resolving.appendResolver(new HiddenDefaults()));
    } catch (ConfigException e) {
      report("", e);
      throw new InvalidConfigException(problems, reader.warnings());
    } catch (StackOverflowError e) {
      report("the configuration", "its substitutions are nested too deeply");
      throw new InvalidConfigException(problems, reader.warnings());
    }
    if (merged.hasPath(JOURNAL)) {
      merged = merged.withoutPath(JOURNAL);
      notes.add(
          "note: %s has no effect, because each search is saved in the folder of its run"
              .formatted(JOURNAL));
    }
    merged = withProgramDefaults(isAccepted ? merged : withCommandAsList(merged));
    Optional<SearchConfig> settings = SearchKeys.read(merged, problems);
    String place =
        settings.isEmpty() ? "" : ConfigProblem.place(merged.getValue(DECISIONS).origin());
    if ((!isOfRun && stored.isEmpty()) || (settings.isPresent() && changesDecisions(merged))) {
      settings
          .flatMap(ConfigLimits::exceededBy)
          .ifPresent(excess -> problems.add(new ConfigProblem(DECISIONS, "", place, excess)));
      problems.addAll(problems.isEmpty() ? SampleLimits.exceededBy(merged) : List.of());
    }
    if (!problems.isEmpty()) {
      throw new InvalidConfigException(problems, reader.warnings());
    }
    Config typed = typed(merged);
    notes.addAll(reader.warnings());
    notes.addAll(Typos.neverActive(settings.orElseThrow().space(), place));
    ResolvedConfig resolved = new ResolvedConfig(settings.orElseThrow(), typed, List.copyOf(notes));
    if (forCluster) {
      ConfigLimits.requireSubmittable(resolved.searchText(), place);
    }
    return resolved;
  }

  private void rejectNodeKeys() {
    reject(
        options.withFallback(assignments).entrySet(),
        NodeKeys::has,
        "each node of a cluster sets this key for itself, in the configuration that nas node was"
            + " started with; a submitted search can't set it");
  }

  private boolean changesDecisions(Config merged) {
    return stored.isResolved()
        && stored.hasPath(DECISIONS)
        && !stored.getValue(DECISIONS).equals(merged.getValue(DECISIONS));
  }

  /** A resumed search reads the list in config.conf, so the identity must have the list too. */
  private Config withCommandAsList(Config config) {
    if (!config.hasPath(COMMAND) || WrittenValue.isNested(config.getValue(COMMAND))) {
      return config;
    }
    String text = config.getString(COMMAND);
    ConfigOrigin origin = config.getValue(COMMAND).origin();
    String place = ConfigProblem.place(origin);
    try {
      List<String> words = CommandWords.split(text, doubt -> reader.warn(place, doubt));
      return config.withValue(COMMAND, ConfigValueFactory.fromIterable(words).withOrigin(origin));
    } catch (InvalidValueException e) {
      problems.add(new ConfigProblem(COMMAND, text, place, String.valueOf(e.getMessage())));
      return config;
    }
  }

  /**
   * Returns every key of the {@linkplain #continuing continued} run as HOCON. The submitted text
   * supplies only the form in which it wrote a value, because the identity of a search depends on
   * that form.
   */
  public String searchAsWritten() throws InvalidConfigException {
    try {
      Config submitted = WorkerCount.resolve(merged(), resolving);
      for (Map.Entry<String, ConfigValue> entry : stored.entrySet()) {
        String key = entry.getKey();
        if (keepsSubmittedForm(key, submitted)) {
          stored = stored.withValue(key, submitted.getValue(key));
        }
      }
    } catch (ConfigException e) {
      report("", e);
    }
    file = ConfigFactory.empty();
    var unused = resolve();
    return ConfigText.of(NodeKeys.without(stored));
  }

  private boolean keepsSubmittedForm(String key, Config submitted) {
    return switch (key) {
      // The run's own digits are those that its program has received so far.
      case DECISIONS -> false;
      case COMMAND -> !storesItsCommand;
      // each node resolves a relative path in its own folder
      case CORPUS ->
          Path.of(stored.getString(key))
              .endsWith(submitted.getString(key).replaceFirst(".*\\./", ""));
      default -> SearchConfig.isFixed(key) || submitted.getValue(key).equals(stored.getValue(key));
    };
  }

  private Config withProgramDefaults(Config merged) {
    if (isOfRun) {
      merged = BoundedDefaults.reconciled(merged, options.withFallback(assignments));
    }
    return new ProgramDefaults(options.withFallback(assignments), file.withFallback(preset), stored)
        .over(merged);
  }

  private boolean isRaw(Config given) {
    Config all =
        given.withFallback(REFERENCE).resolve(resolving.appendResolver(new HiddenDefaults()));
    return all.hasPath(TOKENS) && all.getAnyRef(TOKENS).equals(Reading.Tokens.SUBWORDS.label());
  }

  /**
   * A warm start needs the search space of the earlier run, and other defaults follow from that.
   */
  private Config partsOfWarmStart(Config given) {
    try {
      String run =
          given
              .withFallback(REFERENCE)
              .resolve(resolving.appendResolver(new HiddenDefaults()))
              .getString("nas.run.warm-start");
      Config earlier =
          run.isEmpty()
              ? ConfigFactory.empty()
              : new ConfigSources().continuing(RunFile.CONFIG.in(Path.of(run))).stored;
      return earlier.withOnlyPath("nas." + SearchKeys.PARTS.path());
    } catch (ConfigException | InvalidPathException e) {
      return ConfigFactory.empty(); // resolve() reports the mistake
    }
  }

  private Config merged() {
    Config given =
        options
            .withFallback(assignments)
            .withFallback(file)
            .withFallback(preset)
            .withFallback(stored);
    if (readsWords && !ProgramDefaults.sets(assignments, TOKENS) && isRaw(given)) {
      given = given.withValue(TOKENS, plain(Reading.Tokens.WORDS.label(), "--data"));
    }
    if (isDemo) {
      given =
          given
              .withFallback(
                  ProgramDefaults.ofDemo(given, resolving.appendResolver(new HiddenDefaults())))
              .withFallback(partsOfWarmStart(given));
    }
    return given.withFallback(
        ProgramDefaults.below(
            hasFinals ? given : given.withValue("nas.finals.budget", plain(0, "a study")),
            resolving.appendResolver(new HiddenDefaults())));
  }

  /**
   * Converts string values from options or the environment to the types used in reference.conf.
   * Numbers keep their original digits.
   */
  private Config typed(Config values) {
    Config typed = values;
    for (Map.Entry<String, ConfigValue> entry : DEFAULTS) {
      String key = entry.getKey();
      ConfigValue value = values.getValue(key);
      if (value.valueType() == ConfigValueType.STRING && !key.equals(COMMAND)) {
        String text = values.getString(key).strip();
        ConfigValueType wanted = entry.getValue().valueType();
        boolean isNumeric =
            wanted == ConfigValueType.NUMBER || entry.getValue().unwrapped().equals(Key.AUTO);
        if (isNumeric && WrittenValue.NUMBER.matcher(text).matches()) {
          value = hocon(text, "").withOrigin(value.origin());
        } else if (wanted == ConfigValueType.LIST) {
          List<String> items = Stream.of(text.split(",", -1)).map(String::strip).toList();
          value = ConfigValueFactory.fromIterable(items).withOrigin(value.origin());
        }
        typed = typed.withValue(key, value);
      }
    }
    return typed;
  }

  private void rejectOtherRoots() {
    reject(
        file.root().entrySet(),
        root -> !ROOTS.contains(root),
        "unknown key; the keys of a search are inside nas { ... }");
  }

  private void reject(
      Set<Map.Entry<String, ConfigValue>> entries, Predicate<String> isWrong, String mistake) {
    entries.stream()
        .filter(entry -> isWrong.test(entry.getKey()))
        .sorted(Map.Entry.comparingByKey())
        .forEach(
            entry ->
                problems.add(
                    new ConfigProblem(
                        entry.getKey(),
                        "",
                        ConfigProblem.place(entry.getValue().origin()),
                        mistake)));
  }

  private static ConfigValue hocon(String value, String option) {
    return ConfigFactory.parseString(
            "value = " + value, ConfigParseOptions.defaults().setOriginDescription(option))
        .getValue("value");
  }

  private static ConfigValue plain(Object value, String option) {
    return ConfigValueFactory.fromAnyRef(value).withOrigin(ConfigOriginFactory.newSimple(option));
  }

  private void report(String place, String mistake) {
    problems.add(new ConfigProblem("", "", place, mistake));
  }

  private void report(String source, ConfigException e) {
    String message =
        String.valueOf(e.getMessage())
            // corrects Typesafe Config's misleading message for a missing brace
            .replace("expecting a close parentheses ')' here, not", "expected '}' here, not");
    if (e.origin() == null) {
      report(source, message);
    } else {
      report(ConfigProblem.place(e.origin()), message.replace(e.origin().description() + ": ", ""));
    }
  }

  /**
   * Resolves a default whose group the user has replaced, as in {@code nas.model = 3}. The error
   * then names that key and not the substitution in reference.conf.
   */
  private static final class HiddenDefaults implements ConfigResolver {
    @Override
    public @Nullable ConfigValue lookup(String path) {
      Config defaults = REFERENCE.resolve();
      return defaults.hasPath(path) ? defaults.getValue(path) : null;
    }

    @Override
    public ConfigResolver withFallback(ConfigResolver fallback) {
      return this;
    }
  }
}
