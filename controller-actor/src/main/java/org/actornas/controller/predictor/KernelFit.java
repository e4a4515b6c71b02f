package org.actornas.controller.predictor;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * Finds the most probable kernel for some costs, by Rprop (Riedmiller &amp; Braun, 1993) on the
 * logarithms of its values. Their prior is normal, and expects less of each decision if there are
 * many (Hvarfner et al., 2024).
 */
public final class KernelFit {

  private static final int STEPS = 16;

  private KernelFit() {}

  public static Kernel of(SearchSpace space, Points points, double[] costs) {
    int size = space.size();
    double[] prior = new double[size + 1];
    Arrays.setAll(
        prior,
        i ->
            StrictMath.log(
                i == size
                    ? K.p("noise", 0.01)
                    : (space.levels(i).isOrdered() ? K.p("wo", 6) : K.p("wc", 1)) / size));
    double[] logs = prior.clone();
    double[] moves = new double[size + 1];
    double sw = K.p("sw", 1.2), sn = K.p("sn", 2.5), h = K.p("h", 0);
    for (int step = 0; step < STEPS; step++) {
      double[] gradient = new GaussianProcess(kernel(logs), points, costs).gradient();
      double common =
          h * IntStream.range(0, size).mapToDouble(i -> logs[i] - prior[i]).sum() / (size + 1);
      for (int i = 0; i <= size; i++) {
        double slope =
            gradient[i]
                - (i == size
                    ? (logs[i] - prior[i]) / (sn * sn)
                    : (logs[i] - prior[i] - common) / (sw * sw));
        double length = step == 0 ? 0.5 : Math.abs(moves[i]) * (slope * moves[i] > 0 ? 1.2 : 0.5);
        moves[i] = Math.copySign(length, slope);
        logs[i] += moves[i];
      }
      logs[size] = Math.max(logs[size], K.p("minn", -20));
    }
    return kernel(logs);
  }

  private static Kernel kernel(double[] logs) {
    return new Kernel(
        Arrays.stream(logs, 0, logs.length - 1).map(StrictMath::exp).toArray(),
        StrictMath.exp(logs[logs.length - 1]));
  }
}
