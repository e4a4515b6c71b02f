package org.actornas.search.config;

import com.typesafe.config.Config;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.actornas.controller.search.Budget;

/** The keys that say when a search ends, and the rules between them. */
final class BudgetKeys {

  private static final String NONE = "none";

  static final Key<OptionalInt> EPOCHS = Key.wholeOrAuto("search.epochs", 1, 1_000_000_000);

  static final Setting<Budget> BUDGET =
      Setting.record(
          Budget.class,
          Key.whole("budget.evaluations", 0),
          new Key<Duration>(
              "budget.time",
              "a duration with its unit, such as 90s, 30m or 2h, or 0 for no limit",
              List.of(),
              BudgetKeys::time,
              time -> !time.isNegative()),
          new Key<OptionalDouble>(
              "budget.target",
              "a number, or " + NONE,
              List.of(NONE),
              BudgetKeys::target,
              target -> Double.isFinite(target.orElse(0))),
          EPOCHS.as(OptionalInt::isEmpty));

  private BudgetKeys() {}

  private static Duration time(Config config, String key) {
    Duration time = config.getDuration(key);
    if (!time.isZero() && !config.getString(key).strip().matches(".*[a-z]")) {
      throw new IllegalArgumentException("HOCON would take a bare number for milliseconds");
    }
    return time;
  }

  private static OptionalDouble target(Config config, String key) {
    String text = config.getString(key).strip();
    return text.equals(NONE)
        ? OptionalDouble.empty()
        : OptionalDouble.of(new BigDecimal(text).doubleValue());
  }

  /** Reports each broken rule to the reader of these settings. */
  static void check(SearchConfig config, SettingsReader keys) {
    Budget budget = config.search().budget();
    if (budget.replacesEpochs() && budget.parts().isEmpty()) {
      keys.reject(
          EPOCHS.path(),
          "nothing would end the search: set --epochs, --evaluations, --time or --target");
    }
    if (config.evaluation().kind().reads(ProblemKind.Keys.SHARED_WEIGHTS)) {
      for (Budget.Part part : budget.parts()) {
        keys.reject(
            "budget." + part.label(),
            "a search with shared weights takes no budget, because its learning rate and its finals follow the number of epochs. Set --epochs instead");
      }
    }
  }
}
