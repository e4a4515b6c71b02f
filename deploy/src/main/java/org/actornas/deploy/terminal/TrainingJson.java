package org.actornas.deploy.terminal;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.actornas.worker.scratch.TrainedCell;
import org.actornas.worker.scratch.TrainingListener;

/**
 * Prints the epochs of a training from scratch as JSON. A search whose program is {@code nas train}
 * understands these lines: {@code loss} is the loss on the validation split, in nats per token.
 */
public final class TrainingJson implements TrainingListener {
  private final PrintStream out;
  private Optional<Epoch> unsaved = Optional.empty();

  public TrainingJson(PrintStream out) {
    this.out = out;
  }

  @Override
  public void epoch(Epoch epoch) {
    unsaved = Optional.of(epoch);
  }

  /**
   * Prints the epoch after its checkpoint is saved, so that a reader can rely on the checkpoint.
   */
  @Override
  public void checkpoint(Path manifest, Duration took) {
    unsaved.ifPresent(this::print);
    unsaved = Optional.empty();
  }

  private void print(Epoch epoch) {
    ObjectNode line = JsonNodeFactory.instance.objectNode().put("step", epoch.epoch());
    add(line, epoch.bestPerplexity());
    line.putPOJO("train_perplexity", JsonView.finite(epoch.trainPerplexity()));
    line.put("seconds", epoch.secondsSpent());
    out.println(line);
    out.flush();
  }

  /** Returns the last line, which has the result of the training. */
  public static String summary(TrainedCell cell) {
    ObjectNode line = JsonNodeFactory.instance.objectNode();
    add(line, cell.valid().perplexity());
    line.putPOJO("test_perplexity", JsonView.finite(cell.test().perplexity()));
    line.put("epochs", cell.epochs());
    line.put("parameters", cell.shape().parameters());
    return line.toString();
  }

  private static void add(ObjectNode line, double perplexity) {
    line.putPOJO("loss", JsonView.finite(Math.log(perplexity)));
    line.putPOJO("perplexity", JsonView.finite(perplexity));
  }
}
