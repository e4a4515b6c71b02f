package org.actornas.deploy.command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.search.config.ConfigSources;
import org.actornas.text.corpus.Reading;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options shared by all commands that read a configuration. Each option overrides those
 * declared before it.
 *
 * <p>Numeric options are strings, so that an invalid number is reported together with the other
 * configuration errors.
 */
class SourceOptions {
  @Option(
      names = "--preset",
      paramLabel = "NAME",
      description =
          "Preset: demo (no changes), ptb-small or paper. Each reads words, unless you add --text.")
  private @Nullable String preset;

  @Option(
      names = "--recipe",
      paramLabel = "NAME",
      description =
          "Recipe of the language model: one-stage (the default), parts, bounded or fixed.")
  private @Nullable String recipe;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "HOCON file that overrides the preset. The config.conf of a run repeats the run.")
  private @Nullable Path file;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Set one key, such as search.epochs=3. Overrides the file; may be repeated.")
  private List<String> assignments = new ArrayList<>();

  @Option(
      names = "--text",
      paramLabel = "PATH",
      description = "Text file or folder of files, read as it is into subwords; or glosses.")
  private @Nullable String text;

  @Option(
      names = "--data",
      paramLabel = "PATH",
      description =
          "Text file, or folder with train.txt, valid.txt and test.txt, read as words; or glosses.")
  private @Nullable String data;

  @Option(
      names = "--parameters",
      paramLabel = "N",
      description = "Most weights of the language model, such as 500k or 3M.")
  private @Nullable String parameters;

  @Option(
      names = "--lookup",
      description = "Let the language model look up its training text, which it then contains.")
  private boolean lookup;

  /** The value of the {@link TextArgument}, in the commands that have one. */
  private @Nullable String argument;

  final void setArgument(String path) {
    argument = path;
  }

  /** Returns the option that names a text, as the user has typed it. */
  final Optional<String> textOption() {
    return text != null
        ? Optional.of("--text " + text)
        : Optional.ofNullable(data).map("--data "::concat);
  }

  final boolean namesText() {
    return text != null || data != null;
  }

  final boolean asksForLookup() {
    return lookup;
  }

  /** Lets a search offer the lookup. */
  void addLookup(ConfigSources sources) {
    sources.option("--lookup", "search-space.lookup", true);
  }

  final boolean hasPreset() {
    return preset != null;
  }

  /** The sources of a resumed search: its config.conf, the file and the options. */
  final ConfigSources resuming(Path run) {
    return over(new ConfigSources().resuming(run, Optional.ofNullable(file)));
  }

  /** The sources of the configuration: preset, file and options. */
  final ConfigSources sources() {
    ConfigSources sources =
        new ConfigSources().preset(preset == null ? ConfigSources.DEFAULT_PRESET : preset);
    if (file != null) {
      sources.file(file);
    }
    return over(sources);
  }

  /** The sources of a single new search, which is the demo unless they name a preset or a text. */
  final ConfigSources sourcesOfSearch() {
    return preset == null ? sources().demo() : sources();
  }

  /**
   * Returns the configuration sources for an existing run: its config.conf and the command-line
   * options. If the user names a configuration file, that file replaces config.conf.
   */
  final ConfigSources sourcesOver(Path run) {
    return over(
        file == null
            ? new ConfigSources().run(run)
            : new ConfigSources().withModelOf(run).file(file));
  }

  /** Adds the command-line overrides to the sources. */
  ConfigSources over(ConfigSources sources) {
    if (argument != null) {
      sources.textArgument(argument);
    }
    assignments.forEach(sources::assignment);
    if (data != null) {
      set(sources, "--data", "corpus.path", data);
      sources.withoutSubwords();
    }
    if (text != null) {
      set(sources, "--text", "corpus.path", text);
      sources.option("--text " + text, "corpus.tokens", Reading.Tokens.SUBWORDS.label());
      if (data != null) {
        sources.reject("--text " + text, "--data names another text; give only one of the two");
      }
    }
    set(sources, "--recipe", "run.recipe", recipe);
    set(sources, "--parameters", "from-scratch.parameters", parameters);
    if (lookup) {
      addLookup(sources);
    }
    return sources;
  }

  static void set(ConfigSources sources, String option, String key, @Nullable String value) {
    if (value != null) {
      sources.option(option + " " + value, key, value);
    }
  }
}
