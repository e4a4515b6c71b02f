package org.actornas.deploy.command;

import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.search.config.ResolvedConfig;

/**
 * Decides whether a given model keeps its lookup, and so contains the text that it trains on.
 *
 * @param hasOption whether the command has --lookup
 */
record LookupSetting(ResolvedConfig config, boolean hasOption) {
  static final String KEY = "nas.search-space.lookup";

  /** Whether this command asks for a lookup. What a run has recorded does not count. */
  private boolean isOn() {
    return hasOption || (config.isGiven(KEY) && config.merged().getBoolean(KEY));
  }

  private boolean isOff() {
    return !isOn() && (config.isGiven(KEY) || config.boundTurnsLookupOff());
  }

  /**
   * Returns the model that a new training gets.
   *
   * @param hasText whether the model already contains the text of that training
   */
  RecurrentCell applyTo(RecurrentCell model, boolean hasText) throws CommandException {
    requireLookupIfAsked(model);
    boolean stays = isOn() || (hasText && !isOff());
    return stays || !model.parts().hasLookup() ? model : without(model);
  }

  /** Rejects a model that the user has typed, if a setting contradicts it. */
  void requireTyped(RecurrentCell model) throws CommandException {
    if (hasOption || config.isGiven(KEY)) {
      require(model);
    }
  }

  /** Rejects a model that cannot change, if a setting contradicts it. */
  void require(RecurrentCell model) throws CommandException {
    requireLookupIfAsked(model);
    if (model.parts().hasLookup() && isOff()) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "%s turns the lookup off, but the model is '%s', and so would contain its training text. To train it from scratch without the lookup, give nas train --architecture '%s'.  To keep the lookup, give --lookup"
              .formatted(
                  config.isGiven(KEY) ? config.source(KEY) : "--parameters",
                  model,
                  without(model)));
    }
  }

  private void requireLookupIfAsked(RecurrentCell model) throws CommandException {
    if (hasOption && !model.parts().hasLookup()) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "--lookup keeps the lookup of a model, but '%s' has none. Search with nas run TEXT --lookup, or train from scratch with --architecture 'lstm + lookup 256'"
              .formatted(model));
    }
  }

  private static RecurrentCell without(RecurrentCell model) {
    return new RecurrentCell(
        model.architecture(), model.output(), model.parts().with(PartKind.LOOKUP, 0));
  }
}
