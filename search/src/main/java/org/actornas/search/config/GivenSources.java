package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.actornas.programs.command.SecretVariables;

/**
 * The sources of a study as HOCON, without any default. They keep their substitutions of other
 * keys, but need neither files nor environment variables. This record is part of study.json.
 *
 * @param readsWords whether {@code --data} names the text
 */
public record GivenSources(
    String preset, String file, String assignments, String options, boolean readsWords) {

  /** Matches a quoted text, or a substitution with its question mark and its path. */
  private static final Pattern SUBSTITUTION =
      Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|\\$\\{(\\??)([^}]+)}");

  static GivenSources of(ConfigLayers layers) {
    return new GivenSources(
        text(layers.preset),
        text(layers.file),
        text(layers.assignments),
        text(layers.options),
        layers.readsWords);
  }

  /** A study's folder may be untrusted, so the texts can read nothing of this machine. */
  void addTo(ConfigLayers layers) {
    layers.resolving = ConfigResolveOptions.noSystem();
    layers.preset = parsed(preset, "the study's preset");
    layers.file = parsed(file, "the study's --config");
    layers.assignments = parsed(assignments, "the study's --set");
    layers.options = parsed(options, "the study's options");
    layers.readsWords = readsWords;
  }

  private static Config parsed(String text, String origin) {
    return storable(new HoconReader().parse(text, origin, new NoIncludes(origin)));
  }

  /** The keys of a cluster hold secrets, and those of Akka can name code to execute. */
  private static Config storable(Config source) {
    return source.withoutPath("akka").withoutPath("nas.cluster");
  }

  private static String text(Config source) {
    String text =
        SUBSTITUTION
            .matcher(hocon(storable(source).root()))
            .replaceAll(found -> Matcher.quoteReplacement(selfContained(found)));
    return SUBSTITUTION
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(withoutSecrets(found)));
  }

  private static String withoutSecrets(MatchResult found) {
    if (found.group(2) != null) {
      return found.group();
    }
    String value = ConfigFactory.parseString("v = " + found.group()).getString("v");
    String hidden = SecretVariables.hidden(value, System.getenv());
    return hidden.equals(value) ? found.group() : ConfigUtil.quoteString(hidden);
  }

  /** Replaces an environment variable by its value. */
  private static String selfContained(MatchResult found) {
    if (found.group(2) == null) {
      return found.group();
    }
    // An include inside a group puts that group before each path.
    String path = found.group(2).replaceFirst("^.*\\.nas\\.", "nas.");
    String variable = System.getenv(path.substring(path.lastIndexOf('.') + 1));
    return variable == null || ProgramDefaults.sets(Reference.VALUES, path)
        ? "${" + found.group(1) + path + "}"
        : ConfigUtil.quoteString(variable);
  }

  private static String hocon(ConfigValue value) {
    if (value.atKey("v").isResolved()) {
      return WrittenValue.hocon(value);
    } else if (value instanceof ConfigList list) {
      return list.stream().map(GivenSources::hocon).collect(Collectors.joining(",", "[", "]"));
    } else if (value instanceof ConfigObject object) {
      return object.entrySet().stream()
          .map(field -> field(field.getKey(), field.getValue()))
          .collect(Collectors.joining(",", "{", "}"));
    }
    return rendered(value);
  }

  private static String field(String key, ConfigValue value) {
    try {
      if (WrittenValue.isNested(value) || value.atKey(key).isResolved()) {
        return ConfigUtil.quoteString(key) + ":" + hocon(value);
      }
    } catch (ConfigException.NotResolved e) {
      // an object that is merged with a substitution has no fields yet
    }
    // Only within an object does the library write all values of a key that is set twice.
    String object = rendered(value.atKey(key).root());
    return object.substring(1, object.length() - 1);
  }

  /** The library quotes the blank between two substitutions, which is wrong between lists. */
  private static String rendered(ConfigValue value) {
    return value.render(ConfigRenderOptions.concise()).replaceAll("}\"( +)\"\\$\\{", "}$1\\${");
  }
}
