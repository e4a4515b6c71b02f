package org.actornas.languagemodel.recipe.onestage;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.actornas.languagemodel.fit.ExpectedWorkers;
import org.actornas.languagemodel.fit.FirstLines;
import org.actornas.languagemodel.fit.Fit;
import org.actornas.languagemodel.fit.FitRemarks;
import org.actornas.languagemodel.fit.FitRequest;
import org.actornas.languagemodel.fit.TextRules;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.recipe.Wording;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.trial.NumberText;

/** What the user reads about the sizes and the result of the {@link OneStageRecipe}. */
final class OneStageWords {
  static final Wording TRAINED_ON =
      new Wording(
          new Wording.Training("on from the shared weights", "trained", "trained model", ""),
          new Wording.Samples(
              "a part of the validation split",
              Optional.of("The final candidates were compared on a part of the split."),
              Optional.of(
                  "measured or estimated on a part of the validation split; nas study scores all of it, within corpus.max-scored-tokens")),
          " That begins the chosen model's training again. To train the present model further, use nas train.");

  private OneStageWords() {}

  static FitRemarks remarks(Recipe recipe, FitRequest request, Fit fit) {
    OneStageFit sizes = OneStageFit.of(recipe, request);
    CellShape model = sizes.choose();
    ExpectedWorkers workers = request.workers();
    boolean isForGpu = recipe.device() == CostModel.GPU;
    List<String> lines = new ArrayList<>();
    if (isForGpu || workers.haveGpus() || workers.areRemote()) {
      lines.add(
          String.format(
              Locale.ROOT,
              "sized for %d %s%s, at an assumed %,.0f tokens/s each, in minibatches of %d x %d",
              workers.count(),
              isForGpu ? "GPU" : "CPU core",
              workers.count() == 1 ? "" : "s",
              TextRules.rounded(sizes.tokensPerSecond(model)),
              sizes.minibatch().batch(),
              sizes.minibatch().steps()));
    }
    List<Diagnostic> notes = new ArrayList<>();
    if (workers.areUnknown()) {
      notes.add(
          Diagnostic.note(
              "workers-unknown",
              "the cluster has no workers yet. --expect-workers N sizes the model for those that will come"));
    }
    if (isForGpu || workers.haveGpus()) {
      notes.add(
          new Diagnostic(
              sizes.fitsCards(model) ? Diagnostic.Severity.NOTE : Diagnostic.Severity.WARNING,
              "gpu-memory",
              memory(recipe, sizes, model, workers)));
    }
    if (request.isTimed() && sizes.endsEarly(model)) {
      notes.add(
          Diagnostic.note(
              "text-short",
              "the text is short, so from-scratch.epochs may end the training before --time does"));
    }
    return new FitRemarks("about", new FirstLines(lines, notes));
  }

  private static String memory(
      Recipe recipe, OneStageFit sizes, CellShape model, ExpectedWorkers workers) {
    OneStageMemory needed = sizes.memory(model);
    String cards =
        workers.gpuBytes().isPresent()
            ? ". The smallest card has %s per worker%s"
                .formatted(
                    gib((double) workers.gpuBytes().getAsLong()),
                    sizes.isNarrowed() ? ", which limits the model" : "")
            : workers.areRemote() ? ". --expect-gpu-memory GIB sizes it for your cards" : "";
    return "the model needs about %s of GPU memory, and so a card of %s%s. To need less, lower from-scratch.batch-size or from-scratch.%s"
        .formatted(
            gib(needed.bytes()),
            gib(needed.cardBytes()),
            cards,
            recipe.training().sizing().bound().isPresent() ? "parameters" : "hidden-size");
  }

  private static String gib(double bytes) {
    double gib = bytes / OneStageMemory.GIB;
    return NumberText.decimal(gib, gib < 1 ? 2 : 1) + " GiB";
  }
}
