package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import java.nio.file.Path;
import java.util.Map;
import org.actornas.languagemodel.ConfiguredCorpus;

/**
 * A user's changes to a run of a cluster, as HOCON. They stay apart because a budget on the command
 * line replaces the epochs of a file.
 */
public record ConfigChanges(String file, String commandLine) {
  public static final ConfigChanges NONE = new ConfigChanges("", "");

  private static final String CORPUS = "nas.corpus.path";

  /** Returns the file and the command line in a form that needs nothing of this machine. */
  static ConfigChanges of(ConfigLayers layers) {
    Config commandLine = layers.commandLine();
    Config all =
        NodeKeys.without(
            WorkerCount.resolve(
                commandLine.withFallback(layers.file).withFallback(WorkerCount.ONE),
                layers.resolving));
    all = CommandWords.withoutSecrets(all, System.getenv());
    if (all.hasPath(CORPUS) && !all.getString(CORPUS).equals(ConfiguredCorpus.GLOSSES)) {
      Path text = Path.of(all.getString(CORPUS)).toAbsolutePath().normalize();
      all = all.withValue(CORPUS, WrittenValue.plain(text.toString(), ResolvedConfig.MACHINE));
    }
    for (Map.Entry<String, ConfigValue> entry : commandLine.entrySet()) {
      if (all.hasPath(entry.getKey())) {
        commandLine = commandLine.withValue(entry.getKey(), all.getValue(entry.getKey()));
      }
    }

    return new ConfigChanges(
        WrittenValue.hocon(all.root()), WrittenValue.hocon(commandLine.root()));
  }

  /** Adds a text to the command line. */
  public ConfigChanges with(String key, String value) {
    return new ConfigChanges(
        file,
        WrittenValue.hocon(
            ConfigFactory.parseString(commandLine)
                .withValue(key, WrittenValue.plain(value, key))
                .root()));
  }
}
