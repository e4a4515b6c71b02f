package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigResolver;
import com.typesafe.config.ConfigValue;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The file reference.conf, which has every key with its default. */
final class Reference {
  /** The defaults of all keys of {@code nas}. Akka loads its own defaults. */
  static final Config VALUES =
      ConfigFactory.parseURL(
              location(), ConfigParseOptions.defaults().setOriginDescription("reference.conf"))
          .withOnlyPath("nas");

  /** Each key with its default, also where the default is the value of another key. */
  static final Set<Map.Entry<String, ConfigValue>> ENTRIES = VALUES.resolve().entrySet();

  private Reference() {}

  /**
   * Locates this program's reference.conf. A lookup by name would also find Akka's many
   * reference.conf files, which are slow to parse. The URL is therefore derived from another
   * resource, whose name is unique.
   */
  private static URL location() {
    try {
      String sibling = String.valueOf(Reference.class.getResource("/local-akka.conf"));
      return URI.create(sibling.replaceFirst("local-akka\\.conf$", "reference.conf")).toURL();
    } catch (MalformedURLException e) {
      throw new IllegalStateException("the class path has no local-akka.conf", e);
    }
  }

  /** Returns options that also resolve the {@link HiddenDefaults}. */
  static ConfigResolveOptions completing(ConfigResolveOptions resolving) {
    return resolving.appendResolver(new HiddenDefaults());
  }

  /** Returns a reader of some unresolved sources over the defaults. It discards their mistakes. */
  static SettingsReader reader(Config given, ConfigResolveOptions resolving) {
    return new SettingsReader(
        given.withFallback(VALUES).resolve(completing(resolving)), new ArrayList<>());
  }

  /**
   * Resolves a default whose group the user has replaced, as in {@code nas.model = 3}. The error
   * then names that key and not the substitution in reference.conf.
   */
  private static final class HiddenDefaults implements ConfigResolver {
    @Override
    public @Nullable ConfigValue lookup(String path) {
      Config defaults = VALUES.resolve();
      return defaults.hasPath(path) ? defaults.getValue(path) : null;
    }

    @Override
    public ConfigResolver withFallback(ConfigResolver fallback) {
      return this;
    }
  }
}
