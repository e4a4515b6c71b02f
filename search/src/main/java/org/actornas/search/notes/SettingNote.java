package org.actornas.search.notes;

import org.actornas.protocol.log.LogEvent;
import org.slf4j.LoggerFactory;

/**
 * A warning about a setting that has no effect, or an effect that is easy to overlook.
 *
 * @param setting one or more keys, without {@code nas.}
 * @param reason what happens, and what to change
 */
public record SettingNote(String setting, String reason) {
  public void log() {
    LogEvent.SETTING_DOUBTFUL.log(LoggerFactory.getLogger(SettingNote.class), setting, reason);
  }

  /** The warning as a line, for commands that have no log. */
  public String text() {
    return "warning: %s: %s".formatted(setting, reason);
  }
}
