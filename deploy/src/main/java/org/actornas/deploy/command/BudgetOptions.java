package org.actornas.deploy.command;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that end a search. */
final class BudgetOptions {

  @Option(
      names = "--evaluations",
      paramLabel = "N",
      description = "End the search after N trials in all.")
  private @Nullable String evaluations;

  @Option(
      names = "--time",
      paramLabel = "TIME",
      description =
          "Time in all, such as 90s, 30m or 2h. No trial starts after it, and the training of the chosen model ends by then.")
  private @Nullable String time;

  @Option(
      names = "--target",
      paramLabel = "VALUE",
      description = "Start no trial after one has reached this value of the objective.")
  private @Nullable String target;

  @Option(
      names = "--patience",
      paramLabel = "N",
      description = "Start no trial after N in a row have brought no improvement.")
  private @Nullable String patience;

  /** The values that are given, by the name that an option and its key share. */
  Map<String, String> given() {
    Map<String, String> given = new LinkedHashMap<>();
    Optional.ofNullable(evaluations).ifPresent(value -> given.put("evaluations", value));
    Optional.ofNullable(time).ifPresent(value -> given.put("time", value));
    Optional.ofNullable(target).ifPresent(value -> given.put("target", value));
    Optional.ofNullable(patience).ifPresent(value -> given.put("patience", value));
    return given;
  }
}
