package org.actornas.languagemodel.form;

import org.actornas.protocol.log.Labelled;

/** The nodes whose mean is the output of a cell. */
public enum CellOutput implements Labelled {
  /** The leaves, as in ENAS. These are the nodes that no other node reads. */
  LEAVES,
  /** All nodes except node 0, as in DARTS. If the cell has only node 0, the output is node 0. */
  ALL
}
