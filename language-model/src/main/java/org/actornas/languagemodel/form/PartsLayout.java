package org.actornas.languagemodel.form;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * The decisions of cells with parts: one for each part, then {@code recurrence}, and then those of
 * a cell of N nodes. The recurrence is the LSTM or the number of nodes. If all models have the
 * LSTM, the decision is called {@code layer}, and the cell is a residual layer. The decisions of
 * further nodes are inactive.
 *
 * <p>Stored runs hold the indices of decisions and choices. So a released layout never changes, and
 * a new part comes with a new layout.
 *
 * @param description lists the decisions before those of the cell, for a report
 * @param standard the default model, if all models are additions to the LSTM
 */
public record PartsLayout(List<Offer> offers, String description, Optional<RecurrentCell> standard)
    implements Layout {
  static final PartsLayout COPYING_AND_GATE =
      new PartsLayout(
          List.of(
              new Offer(PartKind.COPYING, List.of(0, 400, 1600, 6400)),
              new Offer(PartKind.GATE, List.of(0, 1))),
          "the window of copying, the gate, and the LSTM or the number of nodes",
          Optional.empty());

  private static final int FEWEST_TYPED = 10;

  /** A part, and the sizes among which a search chooses. */
  public record Offer(PartKind part, List<Integer> sizes) {}

  /**
   * Without the lookup, its decision stays with one choice, so that all others keep their places.
   * Copying is the second decision, which is always 0 in a cell, so that typed decisions differ
   * from a cell's.
   */
  static PartsLayout additions(boolean hasLookup) {
    List<Offer> offers = new ArrayList<>(COPYING_AND_GATE.offers);
    Collections.reverse(offers);
    offers.add(new Offer(PartKind.LOOKUP, hasLookup ? List.of(0, 64, 256, 1024) : List.of(0)));
    Parts usual =
        Parts.NONE
            .with(PartKind.GATE, 1)
            .with(PartKind.COPYING, 6400)
            .with(PartKind.LOOKUP, hasLookup ? 256 : 0);
    return new PartsLayout(
        List.copyOf(offers),
        "the gate, the window of copying, the matches of the lookup, and the nodes of the residual layer",
        Optional.of(RecurrentCell.lstm(usual)));
  }

  private boolean addsLayer() {
    return standard.isPresent();
  }

  private int recurrence() {
    return offers.size();
  }

  @Override
  public SearchSpace space(int nodes) {
    List<Object> cells = new ArrayList<>(List.of(addsLayer() ? "none" : Parts.LSTM, "1 node"));
    IntStream.rangeClosed(2, nodes).forEach(count -> cells.add(count + " nodes"));
    List<SearchSpace.Decision> decisions = new ArrayList<>();
    for (Offer offer : offers) {
      decisions.add(
          new SearchSpace.Decision(
              offer.part.label(), offer.sizes.stream().<Object>map(offer.part::choice).toList()));
    }
    decisions.add(
        new SearchSpace.Decision(addsLayer() ? PartKind.LAYER.label() : "recurrence", cells));
    for (SearchSpace.Decision ofCell : RecurrentCell.space(nodes).decisions()) {
      int node = RecurrentCell.nodeOf(decisions.size() - leading());
      Set<Integer> depths =
          IntStream.rangeClosed(node + 1, nodes).boxed().collect(Collectors.toSet());
      decisions.add(
          new SearchSpace.Decision(
              ofCell.name(),
              ofCell.choices(),
              List.of(new SearchSpace.Condition(recurrence(), depths))));
    }
    return new SearchSpace(decisions);
  }

  @Override
  public RecurrentCell model(Architecture architecture, CellOutput output) {
    int[] decisions = architecture.decisions();
    int leading = leading();
    if (decisions.length <= leading
        || decisions[recurrence()] > RecurrentCell.nodeOf(decisions.length - leading)
        || IntStream.range(0, offers.size())
            .anyMatch(i -> decisions[i] >= offers.get(i).sizes.size())) {
      throw new InvalidArchitectureException(architecture + " is no cell with parts");
    }
    Map<PartKind, Integer> sizes = new EnumMap<>(PartKind.class);
    for (int i = 0; i < offers.size(); i++) {
      sizes.put(offers.get(i).part, offers.get(i).sizes.get(decisions[i]));
    }
    int nodes = decisions[recurrence()];
    Parts parts =
        new Parts(nodes == 0 || addsLayer(), sizes).with(PartKind.LAYER, addsLayer() ? nodes : 0);
    return nodes == 0
        ? RecurrentCell.lstm(parts)
        : new RecurrentCell(
            Architecture.of(Arrays.copyOfRange(decisions, leading, leading + 2 * nodes - 1)),
            output,
            parts);
  }

  /**
   * Reads decisions that a user has typed; empty unless a search can have made them. A cell alone
   * has an odd number of them, and 0 as the second. Fewer than those of the usual search are more
   * likely a cell with a missing number.
   */
  static Optional<RecurrentCell> typed(Architecture architecture) {
    boolean isOdd = architecture.size() % 2 != 0;
    if (architecture.size() < FEWEST_TYPED || (isOdd && architecture.decision(1) == 0)) {
      return Optional.empty();
    }
    try {
      Layout layout = isOdd ? additions(true) : COPYING_AND_GATE;
      layout
          .space(RecurrentCell.nodeOf(architecture.size() - layout.leading()))
          .require(architecture);
      return Optional.of(layout.model(architecture, CellOutput.LEAVES));
    } catch (InvalidArchitectureException e) {
      return Optional.empty();
    }
  }

  @Override
  public Architecture architecture(RecurrentCell model, int nodes) {
    int[] decisions = new int[leading() + 2 * nodes - 1];
    if (addsLayer() && !model.parts().lstm()) {
      throw new InvalidArchitectureException(
          "each model of this search has an LSTM. Write the cell as 'lstm + layer %s'"
              .formatted(model.architecture().text()));
    }
    Parts offered = addsLayer() ? model.parts().with(PartKind.LAYER, 0) : model.parts();
    offered.sizes().forEach((part, size) -> choose(part, size, decisions));
    decisions[recurrence()] = model.parts().hasCell() ? model.nodes() : 0;
    System.arraycopy(
        model.architecture().decisions(), 0, decisions, leading(), model.architecture().size());
    return Architecture.of(decisions);
  }

  private void choose(PartKind part, int size, int[] decisions) {
    int step = offers.stream().map(Offer::part).toList().indexOf(part);
    List<Integer> sizes = step < 0 ? List.of(0) : offers.get(step).sizes;
    if (!sizes.contains(size)) {
      throw new InvalidArchitectureException(
          "%s is %d, but a search has only %s"
              .formatted(part.sizeName(), size, sizes.subList(1, sizes.size())));
    }
    decisions[step] = sizes.indexOf(size);
  }

  @Override
  public Optional<Group> group() {
    return Optional.of(new Group("parts", "parts around the cell", offers.size() + 1));
  }

  @Override
  public Parts sharedParts() {
    return new Parts(
        true,
        offers.stream()
            .filter(offer -> offer.sizes.size() > 1)
            .collect(Collectors.toMap(Offer::part, offer -> offer.part.largest())));
  }

  @Override
  public boolean decidesDepth() {
    return true;
  }

  @Override
  public boolean hasGradients() {
    return false;
  }

  @Override
  public Wording wording() {
    return new Wording(" with parts", " The parts are " + description + ".");
  }

  @Override
  public String introduction(RecurrentCell model) {
    return "The model is " + model.description() + ". ";
  }

  @Override
  public Map<String, Object> json(RecurrentCell model) {
    Map<String, Object> values = new LinkedHashMap<>(Map.of(Parts.LSTM, model.parts().lstm()));
    offers.stream()
        .map(Offer::part)
        .sorted()
        .forEach(part -> values.put(part.key(), part.json(model.parts().size(part))));
    return values;
  }
}
