package org.actornas.search.config;

import static org.actornas.search.config.Key.anyWhole;
import static org.actornas.search.config.Key.choice;
import static org.actornas.search.config.Key.duration;
import static org.actornas.search.config.Key.flag;
import static org.actornas.search.config.Key.real;
import static org.actornas.search.config.Key.whole;
import static org.actornas.search.config.SearchKeys.MAX_SIZE;
import static org.actornas.search.config.Setting.orWhereZero;
import static org.actornas.search.config.Setting.record;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.languagemodel.dropout.Dropouts;
import org.actornas.languagemodel.dropout.Penalties;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.recipe.RecipeName;
import org.actornas.languagemodel.training.Choice;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.AdamWMethod;
import org.actornas.languagemodel.training.model.SgdMethod;
import org.actornas.languagemodel.training.model.Sizing;
import org.actornas.protocol.log.Labelled;
import org.actornas.search.config.Key.Range;

/** The keys under {@code from-scratch}, which describe the training of one model. */
final class TrainingKeys {
  static final Key<Integer> PARAMETERS =
      new Key<>(
          "from-scratch.parameters",
          "a number of weights up to 500M, such as 240000, 240k or 1.5M, or 0 for no bound",
          List.of(),
          (config, key) ->
              new BigDecimal(
                      config
                          .getString(key)
                          .strip()
                          .replaceAll("[,_](?=\\d{3}(\\D|$))", "")
                          .replaceFirst("(?i) ?k$", "e3")
                          .replaceFirst("(?i) ?m$", "e6"))
                  .intValueExact(),
          count -> count >= 0 && count <= 500_000_000);

  static final Setting<List<Choice>> CHOICES =
      Key.texts(
              "finals.choose",
              "a list of any of nodes, embedding-size, learning-rate and dropout",
              label -> !choices(List.of(label)).isEmpty())
          .as(TrainingKeys::choices);

  /** Only a bound gives 0 a meaning. If a recipe lacks its bound, that is the mistake. */
  private static final Setting<Integer> HIDDEN =
      reader -> {
        boolean mayBeZero =
            PARAMETERS.read(reader).orElse(1) > 0
                || NamedRecipe.KEY
                    .read(reader)
                    .filter(name -> name != RecipeName.FIXED)
                    .isPresent();
        return whole("from-scratch.hidden-size", mayBeZero ? 0 : 1, MAX_SIZE).read(reader);
      };

  static final Setting<TrainingSettings> ALL =
      record(
          TrainingSettings.class,
          record(
              TrainingSettings.Sizes.class,
              record(
                      SizeKeys.class,
                      orWhereZero(whole("from-scratch.embedding-size", 0, MAX_SIZE), HIDDEN),
                      HIDDEN,
                      PARAMETERS)
                  .as(SizeKeys::sizing),
              whole("from-scratch.batch-size", 1, MAX_SIZE),
              whole("from-scratch.bptt-steps", 1, MAX_SIZE),
              flag("from-scratch.memory")),
          record(
              Regularization.class,
              record(
                  Dropouts.class,
                  real("from-scratch.dropout.embedding", Range.BELOW_ONE),
                  real("from-scratch.dropout.input", Range.BELOW_ONE),
                  real("from-scratch.dropout.state", Range.BELOW_ONE),
                  real("from-scratch.dropout.output", Range.BELOW_ONE),
                  real("from-scratch.dropout.weights", Range.BELOW_ONE)),
              record(
                  Penalties.class,
                  real("from-scratch.l2", Range.NOT_NEGATIVE),
                  real("from-scratch.activation-regularization", Range.NOT_NEGATIVE),
                  real("from-scratch.temporal-activation-regularization", Range.NOT_NEGATIVE)),
              real("from-scratch.max-hidden-norm", Range.POSITIVE),
              real("from-scratch.max-gradient-norm", Range.POSITIVE),
              real("from-scratch.window-dropout", Range.BELOW_ONE)),
          record(
                  Descents.class,
                  choice("from-scratch.optimizer", Rule.class),
                  record(
                      TrainingSettings.Descent.class,
                      real("from-scratch.learning-rate.initial", Range.POSITIVE),
                      real("from-scratch.learning-rate.decay", Range.UP_TO_ONE),
                      whole("from-scratch.learning-rate.decay-after-epoch", 0),
                      flag("from-scratch.learning-rate.decay-on-plateau"),
                      whole("from-scratch.average-after", 0),
                      record(SgdMethod.class, real("from-scratch.initial-range", Range.POSITIVE))),
                  real("from-scratch.adamw.learning-rate", Range.POSITIVE),
                  record(
                      AdamWMethod.class,
                      real("from-scratch.adamw.weight-decay", Range.NOT_NEGATIVE),
                      whole("from-scratch.adamw.warm-up", 0),
                      real("from-scratch.adamw.team-momentum", Range.BELOW_ONE)))
              .as(Descents::chosen),
          record(
              TrainingSettings.Limits.class,
              whole("from-scratch.epochs", 1),
              whole("from-scratch.patience", 0),
              duration("from-scratch.time-budget", Duration.ZERO)
                  .as(budget -> Optional.of(budget).filter(time -> !time.isZero()))),
          whole("from-scratch.score-streams", 1, MAX_SIZE),
          anyWhole("run.seed"));

  public enum Rule {
    SGD,
    ADAMW
  }

  /** The keys of the sizes, in which 0 means that a key is not given. */
  public record SizeKeys(int embedding, int hidden, int bound) {
    Sizing sizing() {
      if (bound == 0) {
        return new Sizing.Given(embedding, hidden);
      }
      return hidden == 0
          ? new Sizing.Filling(embedding, bound)
          : new Sizing.Capped(embedding, hidden, bound);
    }
  }

  /** The keys of both optimizers. */
  public record Descents(
      Rule rule, TrainingSettings.Descent sgd, float adamRate, AdamWMethod adam) {
    TrainingSettings.Descent chosen() {
      return rule == Rule.SGD ? sgd : new TrainingSettings.Descent(adamRate, adam);
    }
  }

  private TrainingKeys() {}

  private static List<Choice> choices(List<String> labels) {
    return Stream.of(Choice.values())
        .filter(one -> labels.contains(Labelled.labelOf(one)))
        .toList();
  }

  static void check(SettingsReader keys) {

    for (String goals : List.of("objectives", "constraints")) {
      keys.compare(
          "finals.choose",
          goals,
          (List<String> labels, List<?> all) ->
              all.size() <= (goals.equals("objectives") ? 1 : 0)
                  || !(labels.contains("nodes") || labels.contains("embedding-size")),
          "expected neither nodes nor embedding-size with nas."
              + goals
              + ", because the time of a candidate holds only for its own size");
    }
  }
}
