package example;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import org.actornas.api.Choices;
import org.actornas.api.Decision;
import org.actornas.api.Evaluation;
import org.actornas.api.Evaluator;
import org.actornas.api.Event;
import org.actornas.api.Search;
import org.actornas.api.SearchBuilder;
import org.actornas.api.SearchResult;
import org.actornas.api.Strategy;
import org.actornas.api.Strategy.Result;

/** Searches for the polynomial that fits a sine wave best, and for the best way to train it. */
public class Tune {
  public static void main(String[] arguments) throws InterruptedException {
    SearchBuilder builder =
        new SearchBuilder(
                Tune::train,
                Decision.of("degree", 1, 2, 3, 4, 5, 6, 7, 8, 9),
                Decision.of("learning-rate", 0.001, 0.003, 0.01, 0.03, 0.1, 0.3),
                Decision.of("optimizer", "plain", "momentum"),
                Decision.of("momentum", 0.5, 0.9, 0.99).when("optimizer", "momentum"))
            .strategy(Tune::climb)
            .epochs(10, 10)
            .workers(2);
    try (Search search = builder.start()) {
      SearchResult result = search.await(Tune::print);
      System.out.println("best: " + result.best().orElseThrow());
      System.out.println("run:  " + result.folder());
    }
  }

  static Evaluation train(Choices choices, Evaluator.Steps steps) {
    double[] weights = new double[choices.integer("degree") + 1];
    double[] speed = new double[weights.length];
    double rate = choices.number("learning-rate");
    double momentum = choices.has("momentum") ? choices.number("momentum") : 0;
    double loss = 0;
    for (int epoch = 1; epoch <= 1000; epoch++) {
      loss = 0;
      for (double x = -1; x < 1; x += 0.02) {
        double error = value(weights, x) - Math.sin(4 * x);
        loss += error * error / 100;
        for (int i = 0; i < weights.length; i++) {
          speed[i] = momentum * speed[i] - rate * error * Math.pow(x, i);
          weights[i] += speed[i];
        }
      }
      steps.report(epoch, Evaluation.loss(loss));
    }
    return Evaluation.loss(loss).with("weights", weights.length);
  }

  private static double value(double[] weights, double x) {
    double sum = 0;
    for (int i = 0; i < weights.length; i++) {
      sum += weights[i] * Math.pow(x, i);
    }
    return sum;
  }

  /** Changes one decision of the best architecture so far. On average, one proposal in five is random. */
  static Choices climb(List<Result> results, Strategy.Space space, RandomGenerator random) {
    return results.isEmpty() || random.nextInt(5) == 0
        ? space.draw(random)
        : space.mutate(
            Collections.max(results, Comparator.comparingDouble(Result::reward)).choices(), random);
  }

  static void print(Event event) {
    if (event instanceof Event.EpochEnded epoch) {
      System.out.printf("epoch %d: best loss %.4f%n", epoch.epoch(), -epoch.bestReward());
    } else if (event instanceof Event.Failed failed) {
      System.out.println(failed.choices() + " failed: " + failed.reason());
    }
  }
}
