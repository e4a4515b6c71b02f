package org.actornas.languagemodel.training.model;

/** How large the LSTM is with which a cell is compared. */
public enum LstmSize {
  SAME_PARAMETERS,
  SAME_WIDTH,
  /** The same parameters, and as many minibatches as take the time of the whole search. */
  SAME_TIME,
  /** No LSTM is trained. */
  NONE;

  /** Returns the LSTM for a cell. Its softmax reuses the embedding if the cell's does. */
  public CellShape beside(CellShape cell) {
    if (this == SAME_WIDTH) {
      return cell.asLstm(cell.sizes().hidden());
    }
    long wanted = cell.parameters();
    CellShape below = cell.asLstm(1);
    for (int hidden = 2; ; hidden++) {
      CellShape lstm = cell.asLstm(hidden);
      if (lstm.sizes().tied() != cell.sizes().tied()) {
        continue;
      }
      if (lstm.parameters() >= wanted) {
        return wanted - below.parameters() < lstm.parameters() - wanted ? below : lstm;
      }
      below = lstm;
    }
  }
}
