package org.actornas.text.corpus;

import org.actornas.protocol.log.Labelled;

/** The three parts of a corpus. */
public enum Split implements Labelled {
  TRAIN,
  VALID,
  TEST
}
