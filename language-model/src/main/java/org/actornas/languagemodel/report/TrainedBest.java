package org.actornas.languagemodel.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;
import org.actornas.languagemodel.training.BitsPerByte;
import org.jspecify.annotations.Nullable;

/**
 * The result of training a run's model, as in its result.json.
 *
 * @param epochs the number of training epochs; the last one may be incomplete
 * @param outOfTime whether the time budget ended the training
 * @param testBitsPerByte null unless the text is raw, like the other bits per byte
 */
public record TrainedBest(
    double validPerplexity,
    double testPerplexity,
    int epochs,
    boolean outOfTime,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double validBitsPerByte,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double testBitsPerByte,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double gzipBitsPerByte) {
  Optional<BitsPerByte> bits() {
    return BitsPerByte.ofStored(validBitsPerByte, testBitsPerByte, gzipBitsPerByte);
  }
}
