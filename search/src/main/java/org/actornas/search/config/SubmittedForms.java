package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import java.nio.file.Path;
import java.util.Map;

/**
 * Writes the values of a cluster's run in the form in which they were submitted, because the
 * identity of a search depends on that form.
 *
 * @param stored the resolved config.conf of the run
 * @param submitted the resolved text that was submitted
 * @param storesItsCommand whether the command in config.conf is the one that the run runs
 */
record SubmittedForms(Config stored, Config submitted, boolean storesItsCommand) {
  Config values() {
    Config values = stored;
    for (Map.Entry<String, ConfigValue> entry : stored.entrySet()) {
      String key = entry.getKey();
      if (keepsSubmittedForm(key)) {
        values = values.withValue(key, submitted.getValue(key));
      }
    }
    return values;
  }

  private boolean keepsSubmittedForm(String key) {
    return switch (key) {
      // The run's own digits are those that its program has received so far.
      case ConfigCheck.DECISIONS -> false;
      case ConfigCheck.COMMAND -> !storesItsCommand;
      // each node resolves a relative path in its own folder
      case "nas.corpus.path" ->
          Path.of(stored.getString(key))
              .endsWith(submitted.getString(key).replaceFirst(".*\\./", ""));
      default -> SearchConfig.isFixed(key) || submitted.getValue(key).equals(stored.getValue(key));
    };
  }
}
