package org.actornas.programs;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Pattern;

/** Passes the numbers in one stream of a program to a {@link Tally}, each with its step. */
final class PrintedNumbers {
  private static final Pattern DECIMAL = Pattern.compile("-?\\d++(\\.\\d++)?([eE][-+]?\\d++)?");

  private static final Pattern SUMMARY = Pattern.compile("(?i)\\W*+final\\b");

  private final Scoring scoring;
  private final Tally tally;
  private final EvaluationMethod.StepListener listener;
  private final LabelledNumbers labelled;
  private final Set<String> wanted = new HashSet<>();
  private final List<PrintedObjects.Printed> found = new ArrayList<>();
  private final PrintedObjects objects = new PrintedObjects(found::add, this::read);

  /** The names that came in a line of JSON. */
  private final Set<String> inJson = new HashSet<>();

  /** Of these, the names that a text has had since. */
  private final Set<String> disputed = new HashSet<>();

  /** The names that came in a line of JSON with a step. A text does not replace their values. */
  private final Set<String> exact = new HashSet<>();

  /** The step of a heading such as {@code Epoch 3/10}, which holds for the following lines. */
  private OptionalDouble heading = OptionalDouble.empty();

  private boolean headingHasMain;

  PrintedNumbers(Scoring scoring, Tally tally, EvaluationMethod.StepListener listener) {
    this.listener = listener;
    this.scoring = scoring;
    this.tally = tally;
    this.labelled = new LabelledNumbers(scoring.names(), scoring.stepName(), listener);
    wanted.addAll(scoring.names());
    wanted.addAll(scoring.mainNames());
  }

  synchronized void readLine(String line) {
    objects.readLine(PrintedResult.undecorated(line));
  }

  /** Call this at the end of the output. */
  synchronized void flush() {
    objects.flush();
    tally.finishStep();
    for (String name : disputed) {
      listener.doubted(
          "\"%s\" is in a line of JSON and in a later text, and the %s counts. Give each number its own name"
              .formatted(name, exact.contains(name) ? "JSON" : "text"));
    }
  }

  /** Reads a line, or all lines of an object, after its objects were found. */
  private void read(String text) {
    Map<String, Double> fields = new LinkedHashMap<>();
    StringBuilder rest = new StringBuilder();
    int copied = 0;
    boolean isJson = false;
    for (PrintedObjects.Printed object : found) {
      Map<String, Double> own = new LinkedHashMap<>();
      object.fields().ifPresent(node -> collect("", node, own));
      int start =
          Collections.disjoint(wanted, own.keySet()) ? -1 : text.indexOf(object.text(), copied);
      if (start >= 0) {
        fields.putAll(own);
        isJson = object.isPlain();
        rest.append(text, copied, start).append(';');
        copied = start + object.text().length();
      }
    }
    found.clear();
    Map<String, Double> numbers = labelled.in(rest.append(text, copied, text.length()).toString());
    if (!scoring.named()) {
      scoring.mainNames().forEach(numbers::remove);
    }
    if (text.contains("Namespace(")) {
      numbers.remove(scoring.stepName()); // argparse prints its option --epoch
    }
    numbers.keySet().stream().filter(inJson::contains).forEach(disputed::add);
    disputed.removeAll(fields.keySet());
    numbers
        .entrySet()
        .removeIf(one -> exact.contains(one.getKey()) && Double.isFinite(one.getValue()));
    numbers.putAll(fields);
    if (SUMMARY.matcher(text).lookingAt() && headingHasMain) {
      heading = OptionalDouble.empty();
    }
    add(numbers, isJson, fields.containsKey(scoring.stepName()));
  }

  private void collect(String prefix, JsonNode object, Map<String, Double> numbers) {
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      String name = prefix + field.getKey();
      JsonNode value = field.getValue();
      boolean isRead = wanted.contains(name) || name.equals(scoring.stepName());
      if (value.isNumber() || (isRead && DECIMAL.matcher(value.asText()).matches())) {
        numbers.put(name, value.asDouble());
      } else if (isRead && value.asText().matches("(?i)null|nan|-?inf(inity)?")) {
        numbers.put(name, Double.NaN);
      } else if (wanted.stream().anyMatch(one -> one.startsWith(name + "."))) {
        collect(name + ".", value, numbers);
      }
    }
  }

  /**
   * @param isWhole whether an object has named its own step, so that no later line belongs to it
   */
  private void add(Map<String, Double> numbers, boolean isJson, boolean isWhole) {
    double own = numbers.getOrDefault(scoring.stepName(), Double.NaN);
    boolean hasStep = Double.isFinite(own);
    if (hasStep) {
      heading = OptionalDouble.of(own);
      headingHasMain = numbers.containsKey(scoring.mainName(numbers));
      tally.beginStep(heading);
    }
    String main = scoring.mainName(numbers);
    boolean hasMain = numbers.containsKey(main);
    if (isJson) {
      if (hasStep && hasMain && !exact.contains(main)) {
        tally.forgetSteps();
      }
      List<String> finite =
          wanted.stream()
              .filter(name -> Double.isFinite(numbers.getOrDefault(name, Double.NaN)))
              .toList();
      inJson.addAll(finite);
      if (heading.isPresent()) {
        exact.addAll(finite);
      }
    }
    OptionalDouble step = heading;
    if (Collections.disjoint(wanted, numbers.keySet())) {
      tally.mention(numbers.keySet());
    } else {
      step.ifPresent(value -> numbers.put(scoring.stepName(), value));
      tally.addPart(step, numbers);
    }
    if (isWhole && hasMain) {
      heading = OptionalDouble.empty();
      tally.finishStep();
    }
  }
}
