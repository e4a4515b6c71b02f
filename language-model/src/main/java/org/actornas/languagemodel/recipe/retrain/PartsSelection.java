package org.actornas.languagemodel.recipe.retrain;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.Selection;

/**
 * Takes the finalists of a search with parts from the controller's final samples. The best one
 * enters, and for each of its main decisions the best sample that decides otherwise. A rival stays
 * out if the shared weights clearly speak against it, so a sure controller has short finals.
 *
 * @param hasPlainLstm whether the plain LSTM of the search space is the yardstick
 */
record PartsSelection(Cells cells, PartsCost cost, boolean hasPlainLstm) implements Selection {
  /** Shared weights may misjudge a model's perplexity by this factor. */
  private static final double DOUBT = 1.05;

  private static final List<Function<RecurrentCell, Object>> DECISIONS =
      Stream.<Function<RecurrentCell, Object>>concat(
              Stream.of(PartKind.values()).map(part -> model -> model.parts().size(part)),
              Stream.of(RecurrentCell::nodes, RecurrentCell::architecture))
          .toList();

  @Override
  public List<Trial> finalists(List<Trial> ranked) {
    List<Trial> sorted = ranked.stream().sorted(Comparator.comparingDouble(this::value)).toList();
    if (sorted.isEmpty()) {
      return sorted;
    }
    Trial best = sorted.get(0);
    RecurrentCell leader = model(best);
    List<Trial> finalists = new ArrayList<>(List.of(best));
    // The LSTM shares no matrix with the cells, so shared weights cannot compare it with them.
    if (leader.parts().lstm()) {
      sorted.stream()
          .filter(one -> !model(one).parts().lstm())
          .findFirst()
          .ifPresent(finalists::add);
    } else {
      // They cannot tell whether its gate pays either.
      for (int gate = cells.layout().sharedParts().size(PartKind.GATE); gate >= 0; gate--) {
        Parts parts = leader.parts().with(PartKind.GATE, gate);
        finalists.add(best.with(cells.architecture(RecurrentCell.lstm(parts))));
      }
    }
    for (Function<RecurrentCell, Object> decision : DECISIONS) {
      sorted.stream()
          .takeWhile(one -> value(one) <= DOUBT * value(best))
          .filter(one -> !decision.apply(model(one)).equals(decision.apply(leader)))
          .findFirst()
          .filter(one -> !finalists.contains(one))
          .ifPresent(finalists::add);
    }
    // the yardstick is trained anyway
    List<Trial> others =
        finalists.stream()
            .filter(one -> !yardstick().equals(Optional.of(one.architecture())))
            .toList();
    return others.isEmpty() ? finalists : others;
  }

  @Override
  public Trial charged(Trial trial) {
    return Double.isFinite(value(trial))
        ? trial.with(Objective.PERPLEXITY.report(value(trial), 0))
        : trial;
  }

  @Override
  public Optional<Architecture> yardstick() {
    return Optional.of(cells.architecture(RecurrentCell.lstm(Parts.NONE)))
        .filter(any -> hasPlainLstm);
  }

  private double value(Trial trial) {
    return Objective.PERPLEXITY.of(trial.result()) * cost.handicap(model(trial));
  }

  private RecurrentCell model(Trial trial) {
    return cells.cell(trial.architecture());
  }
}
