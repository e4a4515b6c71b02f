package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.search.text.FailureText;
import org.actornas.text.file.TextFile;
import org.jspecify.annotations.Nullable;

/**
 * Parses HOCON within the {@link ConfigLimits}, and collects warnings. Its methods report invalid
 * text with a {@link ConfigException}.
 */
final class HoconReader {
  private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");

  private final Set<Diagnostic> warnings = new LinkedHashSet<>();

  List<Diagnostic> warnings() {
    return List.copyOf(warnings);
  }

  /** Parses a file of the user, and the files that it includes. */
  Config file(Path path) throws IOException {
    return file(path, 0);
  }

  private Config file(Path path, int includes) throws IOException {
    long size = Files.size(path);
    if (size > ConfigLimits.FILE_MIB << 20) {
      throw new IOException(
          "%s has %,d bytes: expected a configuration of at most %d MiB"
              .formatted(path, size, ConfigLimits.FILE_MIB));
    }
    return parse(TextFile.read(path), path.toString(), new Neighbours(path, includes, null));
  }

  /**
   * Parses a text.
   *
   * @param origin the name of the text in messages
   */
  Config parse(String hocon, String origin, ConfigIncluder includer) {
    // HOCON ends a line only at a line feed, so a comment would swallow all that follows it.
    String text =
        hocon.contains("\n") ? hocon.replaceAll("\r+\n|\r", "\n") : hocon.replaceAll("\\R", "\n");
    ConfigParseOptions options =
        ConfigParseOptions.defaults().setOriginDescription(origin).setIncluder(includer);
    return withinNesting(origin, () -> ConfigFactory.parseString(text, options));
  }

  /** Runs a parser, and rejects a result that is too deep for the recursive code that reads it. */
  static Config withinNesting(String origin, Supplier<Config> parser) {
    ConfigOrigin place = ConfigOriginFactory.newSimple(origin);
    String tooDeep =
        "the text is nested too deeply: expected at most %d groups and lists inside each other"
            .formatted(ConfigLimits.NESTING);
    try {
      Config parsed = parser.get();
      // Only the rendered form shows the inside of values that are not resolved yet.
      if (depth(parsed.root().render(ConfigRenderOptions.concise())) > ConfigLimits.NESTING + 1) {
        throw new ConfigException.Parse(place, tooDeep);
      }
      return parsed;
    } catch (StackOverflowError e) {
      throw new ConfigException.Parse(place, tooDeep, e);
    }
  }

  private static int depth(String json) {
    int depth = 0;
    int deepest = 0;
    for (int c : QUOTED.matcher(json).replaceAll("").chars().toArray()) {
      if (c == '{' || c == '[') {
        deepest = Math.max(deepest, ++depth);
      } else if (c == '}' || c == ']') {
        depth--;
      }
    }
    return deepest;
  }

  void warn(String place, String sentence) {
    warnings.add(Diagnostic.warning("config-typo", sentence).about(place));
  }

  /** Reads the files that a file includes. The library handles URLs and the class path. */
  private final class Neighbours
      implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {
    private final Path including;
    private final int includes;
    private final @Nullable ConfigIncluder library;

    Neighbours(Path including, int includes, @Nullable ConfigIncluder library) {
      this.including = including;
      this.includes = includes;
      this.library = library;
    }

    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
      return new Neighbours(including, includes, fallback);
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String what) {
      File named =
          new File(what).isAbsolute()
              ? new File(what)
              : new File(including.toFile().getParentFile(), what);
      return find(named)
          .orElseGet(
              () -> warnIfEmpty(what, library(ConfigIncluder.class).include(own(context), what)));
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File what) {
      return find(what)
          .orElseGet(
              () ->
                  warnIfEmpty(
                      what.toString(),
                      library(ConfigIncluderFile.class).includeFile(own(context), what)));
    }

    @Override
    public ConfigObject includeURL(ConfigIncludeContext context, URL what) {
      return library(ConfigIncluderURL.class).includeURL(own(context), what);
    }

    @Override
    public ConfigObject includeResources(ConfigIncludeContext context, String what) {
      return library(ConfigIncluderClasspath.class).includeResources(own(context), what);
    }

    /** HOCON skips a missing file unless the include says required(...). */
    private ConfigObject warnIfEmpty(String name, ConfigObject included) {
      if (included.isEmpty()) {
        warn(
            including.toString(),
            "it includes %s, which was not found and sets no key".formatted(name));
      }
      return included;
    }

    private <T> T library(Class<T> role) {
      return role.cast(Objects.requireNonNull(library));
    }

    /** A text that the library reads has its own neighbours, not those of this file. */
    private ConfigIncludeContext own(ConfigIncludeContext context) {
      return context.setParseOptions(context.parseOptions().setIncluder(null));
    }

    private Optional<ConfigObject> find(File named) {
      return (named.getName().matches(".*\\.(conf|json|properties)")
              ? Stream.of("")
              : Stream.of(".conf", ".json", ".properties"))
          .map(ending -> new File(named + ending))
          .filter(File::isFile)
          .map(file -> read(file).root())
          .reduce(ConfigObject::withFallback);
    }

    private Config read(File included) {
      ConfigOrigin origin = ConfigOriginFactory.newSimple(including.toString());
      if (includes == ConfigLimits.NESTING) {
        throw new ConfigException.Parse(
            origin,
            "its includes are nested too deeply. Does %s include itself?".formatted(included));
      }
      try {
        return included.getName().endsWith(".properties")
            ? ConfigFactory.parseFile(included)
            : file(included.toPath(), includes + 1);
      } catch (IOException e) {
        throw new ConfigException.Parse(origin, FailureText.of(e), e);
      }
    }
  }
}
