package org.actornas.search.config;

import java.util.ArrayList;
import java.util.List;
import org.actornas.recurrent.form.Layout;
import org.actornas.recurrent.scratch.model.SgdMethod;

/**
 * Keys that a recipe does not read, because of another key.
 *
 * @param groups keys or groups of keys, without {@code nas.}
 * @param condition names the other key, as in "with from-scratch.optimizer = sgd"
 */
public record UnusedKeys(List<String> groups, String condition, String remedy) {
  public static List<UnusedKeys> of(SearchConfig config) {
    List<UnusedKeys> all = new ArrayList<>();
    all.add(
        config.scratch().method() instanceof SgdMethod
            ? new UnusedKeys(
                List.of("from-scratch.adamw"),
                "with from-scratch.optimizer = sgd",
                "The rate of SGD is from-scratch.learning-rate.initial. For AdamW, set from-scratch.optimizer = adamw")
            : new UnusedKeys(
                List.of(
                    "from-scratch.learning-rate",
                    "from-scratch.average-after",
                    "from-scratch.initial-range"),
                "with from-scratch.optimizer = adamw",
                "The rate of AdamW is from-scratch.adamw.learning-rate. For SGD, set from-scratch.optimizer = sgd"));
    boolean hasParts = !config.model().cells().layout().equals(Layout.ofCell());
    if (hasParts && config.model().extras().sharesDepth()) {
      all.add(
          new UnusedKeys(
              List.of("model.share-depth"),
              "with search-space.parts = true",
              "The controller decides the depth"));
    }
    if (!hasParts
        && Double.parseDouble(config.values().getOrDefault("nas.search.time-weight", "0")) > 0) {
      all.add(
          new UnusedKeys(
              List.of("search.time-weight"),
              "with search-space.parts = false",
              "Only parts are charged for their time"));
    }
    return all;
  }
}
