package org.actornas.languagemodel.training.model;

import java.util.Locale;
import java.util.OptionalInt;
import org.actornas.languagemodel.cell.WeightsShape;

/** How large a trained model is. */
public interface Sizing {
  /** The most parameters; empty if any number is allowed. */
  OptionalInt bound();

  /** H; empty if each model gets the most units that its parts leave room for. */
  OptionalInt givenHidden();

  /** H, or about the H of an LSTM that fills the bound. */
  default int roughHidden() {
    return givenHidden().orElseGet(() -> (int) Math.sqrt(bound().orElse(0) / 11.0));
  }

  /** E for a vocabulary of V tokens. */
  default int embeddingFor(int vocabulary) {
    return embedding();
  }

  /** The value of the key for E. */
  int embedding();

  Sizing withEmbedding(int other);

  /**
   * Returns a model with its sizes.
   *
   * @param model has any sizes
   */
  CellShape sized(CellShape model);

  /** Describes the sizes for people. */
  String description();

  default boolean allows(CellShape model) {
    return bound().stream().allMatch(most -> model.parameters() <= most);
  }

  /** Returns the LSTM with which a model is compared. */
  default CellShape lstmBeside(CellShape model, LstmSize size) {
    return size == LstmSize.SAME_PARAMETERS && bound().isPresent()
        ? model.asLstm(1).filling(model.sizes().embedding(), bound().getAsInt())
        : size.beside(model);
  }

  /** Whether the LSTM beside each model has the size of the plain LSTM as a model of its own. */
  default boolean sizesLstmAlike(LstmSize size) {
    return false;
  }

  /** The sizes are given. If E equals H, the softmax reuses the embedding. */
  record Given(int embedding, int hidden) implements Sizing {
    @Override
    public OptionalInt bound() {
      return OptionalInt.empty();
    }

    @Override
    public OptionalInt givenHidden() {
      return OptionalInt.of(hidden);
    }

    @Override
    public Sizing withEmbedding(int other) {
      return new Given(other, hidden);
    }

    @Override
    public CellShape sized(CellShape model) {
      return new CellShape(model.cell(), model.sizes().resized(embedding, hidden));
    }

    @Override
    public String description() {
      return hidden + " hidden units";
    }
  }

  /**
   * The sizes are given, and must keep a bound. A projection lets the softmax reuse the embedding.
   */
  record Capped(int embedding, int hidden, int most) implements Sizing {
    @Override
    public OptionalInt bound() {
      return OptionalInt.of(most);
    }

    @Override
    public OptionalInt givenHidden() {
      return OptionalInt.of(hidden);
    }

    @Override
    public Sizing withEmbedding(int other) {
      return new Capped(other, hidden, most);
    }

    @Override
    public CellShape sized(CellShape model) {
      WeightsShape sizes = model.sizes();
      return new CellShape(
          model.cell(),
          embedding == hidden
              ? sizes.resized(embedding, hidden)
              : sizes.projecting(embedding, hidden));
    }

    @Override
    public String description() {
      return String.format(Locale.ROOT, "%d hidden units within %,d parameters", hidden, most);
    }
  }

  /**
   * The state is as large as a bound allows. A projection lets the softmax reuse the embedding.
   *
   * @param embedding E; 0 to balance the embedding and the cell
   */
  record Filling(int embedding, int most) implements Sizing {
    @Override
    public OptionalInt bound() {
      return OptionalInt.of(most);
    }

    @Override
    public OptionalInt givenHidden() {
      return OptionalInt.empty();
    }

    @Override
    public int embeddingFor(int vocabulary) {
      if (embedding > 0) {
        return embedding;
      }
      // A large vocabulary takes two thirds of the bound. With a small one, E grows as H does.
      double balanced = most / (1.5 * vocabulary + 2.6 * Math.sqrt(most));
      return (int) Math.max(1, Math.min(balanced, vocabulary / 2.0));
    }

    @Override
    public Sizing withEmbedding(int other) {
      return new Filling(other, most);
    }

    @Override
    public CellShape sized(CellShape model) {
      return model.filling(embeddingFor(model.sizes().vocabulary()), most);
    }

    @Override
    public String description() {
      return String.format(Locale.ROOT, "sizes that fill %,d parameters", most);
    }

    @Override
    public boolean sizesLstmAlike(LstmSize size) {
      return size == LstmSize.SAME_PARAMETERS;
    }
  }
}
