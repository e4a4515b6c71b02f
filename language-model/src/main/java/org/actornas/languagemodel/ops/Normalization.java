package org.actornas.languagemodel.ops;

import org.actornas.protocol.log.Labelled;

/** How the shared model normalizes the hidden state after each time step. */
public enum Normalization implements Labelled {
  NONE,
  /** Over the units of each stream (Ba et al., 2016). */
  LAYER,
  /** Over the streams of a shard, also in evaluation (Cooijmans et al., 2017). */
  BATCH
}
