package org.actornas.languagemodel.recipe.onestage;

import java.util.Locale;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.languagemodel.training.model.Sizing;

/**
 * All models of a search have the same widths, so that they can keep the shared weights. A
 * projection lets the softmax reuse the embedding.
 *
 * @param embedding E; 0 to balance the embedding and the LSTM
 * @param hidden H; 0 for as many units as the bound allows the largest model
 */
record CommonWidths(int embedding, int hidden, OptionalInt bound, RecurrentCell largest)
    implements Sizing {
  @Override
  public OptionalInt givenHidden() {
    return hidden == 0 ? OptionalInt.empty() : OptionalInt.of(hidden);
  }

  @Override
  public int embeddingFor(int vocabulary) {
    return new Sizing.Filling(embedding, bound.orElse(0)).embeddingFor(vocabulary);
  }

  @Override
  public Sizing withEmbedding(int other) {
    return new CommonWidths(other, hidden, bound, largest);
  }

  @Override
  public CellShape sized(CellShape model) {
    WeightsShape sizes = model.sizes();
    int columns = embeddingFor(sizes.vocabulary());
    // nas train may be given a model that is larger than any of the search
    int units =
        hidden > 0
            ? hidden
            : Stream.of(model, new CellShape(largest, sizes.asLstm().with(largest.parts())))
                .mapToInt(one -> one.filling(columns, bound.orElseThrow()).sizes().hidden())
                .min()
                .orElseThrow();
    return new CellShape(model.cell(), sizes.projecting(columns, units));
  }

  @Override
  public CellShape lstmBeside(CellShape model, LstmSize size) {
    return size.beside(model);
  }

  @Override
  public String description() {
    return (hidden > 0 ? hidden + " hidden units" : "sizes")
        + (bound.isPresent()
            ? String.format(Locale.ROOT, " within %,d parameters", bound.getAsInt())
            : "");
  }
}
