package org.actornas.deploy.command;

import java.util.Optional;
import org.actornas.recurrent.form.PartKind;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.search.config.ResolvedConfig;

/**
 * Lets the settings that turn a lookup off keep the text out of a model whose architecture is
 * given.
 */
final class LookupSetting {
  private static final String KEY = "nas.search-space.lookup";

  private LookupSetting() {}

  /**
   * Names the setting of this command that turns a model's lookup off; empty if it has none, or
   * keeps it.
   *
   * @param byBound whether a bound on parameters turns it off
   */
  static Optional<String> against(RecurrentCell model, ResolvedConfig config, boolean byBound) {
    if (!model.parts().hasLookup() || config.merged().getBoolean(KEY)) {
      return Optional.empty();
    }
    if (config.isGiven(KEY)) {
      return Optional.of(config.source(KEY));
    }
    return Optional.of("--parameters").filter(any -> byBound);
  }

  static RecurrentCell without(RecurrentCell model) {
    return new RecurrentCell(
        model.architecture(), model.output(), model.parts().with(PartKind.LOOKUP, 0));
  }

  /** Rejects a training that would export its text against the settings. */
  static void require(RecurrentCell model, ResolvedConfig config, boolean byBound)
      throws CommandException {
    Optional<String> setting = against(model, config, byBound);
    if (setting.isPresent()) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "%s turns the lookup off, but the model is '%s', and so would contain its training text. To train it from scratch without the lookup, give nas train --architecture '%s'. Trained weights go on without it only with another text: nas train RUN --text OTHER --set search-space.lookup=false. To keep the lookup, %s"
              .formatted(
                  setting.get(),
                  model,
                  without(model),
                  config.isGiven(KEY)
                      ? "remove that setting"
                      : "give --architecture '%s'".formatted(model)));
    }
  }
}
