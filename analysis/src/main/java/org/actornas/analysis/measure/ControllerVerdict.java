package org.actornas.analysis.measure;

import java.util.List;
import java.util.Locale;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.SearchTerms;

/** Says whether the controller of one finished search has learned, and whether it remembers. */
public final class ControllerVerdict {
  private ControllerVerdict() {}

  /** Returns no sentence for a search without epochs. */
  public static List<String> of(RunEvidence run, ControllerState trained) {
    if (run.epochs().isEmpty()) {
      return List.of();
    }
    double share = Doubts.entropyShare(run);
    if (!Double.isFinite(share)) {
      return List.of();
    }
    if (share > Doubts.NEARLY_RANDOM) {
      return List.of("The controller has not learned: it still samples almost at random.");
    }
    String answer =
        switch (trained.conditioning()) {
          case EARLIER_CHOICES -> "It remembers";
          case NOTHING, STATE_ONLY -> "It does not remember";
          case UNKNOWN -> "Its memory is unknown";
        };
    return List.of(
        String.format(
            Locale.ROOT,
            "The controller has formed preferences: its last samples have %.0f %% of the entropy of random ones.",
            100 * share),
        "%s: %s.".formatted(answer, memory(run.terms(), trained)));
  }

  static String memory(SearchTerms terms, ControllerState state) {
    return switch (state.conditioning()) {
      case NOTHING ->
          "neither the controller's decisions nor its state depend on its earlier choices";
      case STATE_ONLY ->
          "the controller's state depends on its earlier choices, but its decisions hardly do";
      case EARLIER_CHOICES -> "the controller's decisions depend on its earlier choices";
      case UNKNOWN ->
          terms.say(
              "there are too few distinct {nouns} or finite numbers to say whether the controller's decisions depend on its earlier choices");
    };
  }
}
