package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import java.time.Duration;
import java.util.regex.Pattern;

/** Reads HOCON's durations, and those that nas prints, such as {@code 6m10s} or {@code 2h 07m}. */
final class Durations {
  private static final Pattern PART = Pattern.compile("\\d+(?:\\.\\d+)? *[a-z]+ *");
  private static final Pattern SUM = Pattern.compile("(?:" + PART + "){2,7}");

  private Durations() {}

  static Duration read(Config config, String key) {
    String text = config.getString(key).strip();
    if (!SUM.matcher(text).matches()) {
      return config.getDuration(key);
    }
    Duration sum =
        PART.matcher(text)
            .results()
            .map(part -> ConfigValueFactory.fromAnyRef(part.group()).atPath(key).getDuration(key))
            .reduce(Duration.ZERO, Duration::plus);
    return Duration.ofNanos(sum.toNanos()); // rejects what a timer cannot count
  }
}
