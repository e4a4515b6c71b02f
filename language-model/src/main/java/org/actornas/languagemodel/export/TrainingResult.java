package org.actornas.languagemodel.export;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.Optional;
import org.actornas.languagemodel.training.BitsPerByte;
import org.actornas.languagemodel.training.TrainedCell;
import org.actornas.languagemodel.training.TrainingLength;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.runs.Repetition;
import org.jspecify.annotations.Nullable;

/**
 * The keys of result.json. The files of earlier releases lack the keys after {@code ended}.
 *
 * @param maxHiddenNorm null for no limit
 * @param ended the label of an {@link org.actornas.languagemodel.training.EndReason}
 * @param quality the label of a {@link org.actornas.text.corpus.Quality}
 * @param parameters the number of weights
 * @param memory whether node 0 has a memory
 * @param validBitsPerByte null unless the text is raw, like the two after it
 */
@JsonNaming(SnakeCaseStrategy.class)
public record TrainingResult(
    double validPerplexity,
    double testPerplexity,
    long tokensScored,
    int tokensLeftOut,
    int testStreams,
    @Nullable Float maxHiddenNorm,
    long seed,
    int epochs,
    String ended,
    double unigramValidPerplexity,
    String quality,
    @Nullable UnknownWords unknownWords,
    @Nullable Long parameters,
    boolean memory,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double validBitsPerByte,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double testBitsPerByte,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double gzipBitsPerByte,
    @Nullable Double repeatedTestShare,
    @Nullable Long minibatches,
    @Nullable Double passes) {
  /** Empty for the files of earlier releases, like {@link #length}. */
  public Optional<Repetition> repetition() {
    return Optional.ofNullable(repeatedTestShare).map(Repetition::new);
  }

  public Optional<TrainingLength> length() {
    return minibatches == null || passes == null
        ? Optional.empty()
        : Optional.of(new TrainingLength(minibatches, passes));
  }

  /** Empty unless the text is raw. */
  public Optional<BitsPerByte> bits() {
    return BitsPerByte.ofStored(validBitsPerByte, testBitsPerByte, gzipBitsPerByte);
  }

  public static TrainingResult of(TrainedCell trained) {
    TrainedCell.Scores scores = trained.scores();
    return new TrainingResult(
        scores.valid().perplexity(),
        scores.test().perplexity(),
        scores.test().tokensScored(),
        scores.test().tokensLeftOut(),
        scores.streams(),
        Float.isInfinite(trained.maxHiddenNorm()) ? null : trained.maxHiddenNorm(),
        trained.seed(),
        trained.epochs(),
        trained.ended().label(),
        scores.unigramPerplexity(),
        trained.quality().label(),
        scores.unknownWords(),
        trained.shape().parameters(),
        trained.shape().sizes().memory(),
        scores.bits().map(BitsPerByte::valid).orElse(null),
        scores.bits().map(BitsPerByte::test).orElse(null),
        scores.bits().map(BitsPerByte::gzip).orElse(null),
        scores.repetition().share(),
        trained.course().length().minibatches(),
        trained.course().length().passes());
  }
}
