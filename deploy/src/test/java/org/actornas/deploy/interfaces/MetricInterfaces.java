package org.actornas.deploy.interfaces;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.actornas.cluster.metrics.MetricCatalogue;
import org.actornas.cluster.metrics.NodeMetrics;

/** Finds the metrics with their types and labels. */
final class MetricInterfaces {
  private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");

  private MetricInterfaces() {}

  static void addTo(Inventory inventory, Path folder) throws IOException {
    for (MetricCatalogue.Entry metric : MetricCatalogue.collect(Files.createDirectories(folder))) {
      inventory.add("metric", metric.name(), metric.type());
      metric.labels().forEach(label -> inventory.add("metric", metric.name(), "label", label));
    }
    // The metrics of the JVM vary with its version. The list has those that the dashboard shows.
    for (String line : new NodeMetrics().page(Optional.empty(), "").content().lines().toList()) {
      String name = line.split("[{ ]")[0];
      inventory.addIfListed(line.replace("# TYPE", "metric"));
      LABEL
          .matcher(line)
          .results()
          .forEach(label -> inventory.addIfListed("metric", name, "label", label.group(1)));
    }
  }
}
