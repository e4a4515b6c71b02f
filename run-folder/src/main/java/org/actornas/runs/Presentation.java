package org.actornas.runs;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.results.Effort;
import org.actornas.runs.results.RunAnswer;
import org.slf4j.Logger;

/**
 * What a {@link ProblemDefinition} adds to the summary, the page and the report. Each part is
 * optional.
 */
public interface Presentation {
  /** The word for an architecture. */
  default String noun() {
    return "architecture";
  }

  /** The word for an architecture in keys of JSON, columns of CSV and names of files. */
  default String key() {
    return noun();
  }

  /** Names the result of a run, given its best trial and the {@link #noun}. */
  static String subject(Trial best, String noun) {
    if (best.stage() != Phase.FINALS) {
      return "best " + noun;
    }
    return RunSnapshot.isInterim(best) ? "model so far" : "chosen model";
  }

  /** Names the user's program that evaluates the architectures; empty if there is none. */
  default Optional<String> program() {
    return Optional.empty();
  }

  /**
   * Writes an architecture in a form. The form {@code svg} is its drawing.
   *
   * @return empty if the problem has no forms
   * @throws IllegalArgumentException if it has only others
   */
  default Optional<String> write(String form, Architecture architecture) {
    return Optional.empty();
  }

  /**
   * A value of the objective that any useful result beats.
   *
   * @param name who reaches the value, such as {@code word frequencies}
   */
  record Yardstick(String name, double value) {}

  default Optional<Yardstick> yardstick(CorpusFacts corpus) {
    return Optional.empty();
  }

  /** The problem's own facts about a run, by name and in the order of display. */
  default Map<String, String> facts(RunSnapshot run) {
    return Map.of();
  }

  /**
   * Reads the result of the best architecture's training from scratch, as a record for JSON.
   *
   * @return empty if it has not been trained
   */
  default Optional<Object> trained(Path run) throws IOException {
    return Optional.empty();
  }

  /** Writes an architecture in one line; empty if people read its choices by name instead. */
  default Optional<Function<Architecture, String>> notation() {
    return Optional.empty();
  }

  /** Names the data on which a trial was measured, such as {@code one minibatch}. */
  default Optional<String> measuredOn(Trial trial) {
    return Optional.empty();
  }

  /** The few {@link #facts} that {@code nas show} prints. */
  default Map<String, String> mainFacts(RunSnapshot run) {
    return Map.of();
  }

  /** Adds the problem's own notes to those that any run has. */
  default List<Diagnostic> notes(RunSnapshot run, List<Diagnostic> general) {
    return general;
  }

  /** Returns notes on all trials of a run, of which a result's snapshot has only some. */
  default List<Diagnostic> notesOnTrials(RunSnapshot run, List<Trial> all) {
    return List.of();
  }

  /** Says how a search could spend less on architectures beyond its constraints. */
  default Optional<String> adviceOnBounds(RunSnapshot run) {
    return Optional.empty();
  }

  /** The work that a search has done, by its unit, such as {@code tokens}. */
  default Map<String, Long> amounts(Effort effort) {
    return Map.of();
  }

  default ValueTable table(Summary summary) {
    return ValueTable.of(summary);
  }

  /**
   * Puts the chosen model beside its rivals, with the verdict as the caption; empty without a
   * trained model.
   */
  default Optional<ResultTable> comparison(RunSnapshot run) {
    return Optional.empty();
  }

  /** Reads lines that the trained model has written; empty if there are none. */
  default List<String> sample(Path run) {
    return List.of();
  }

  /** Describes the models of a run's finals; empty if they have nothing to compare. */
  default Optional<FinalsTable> finalsTable(RunSnapshot run) {
    return Optional.empty();
  }

  /** Reads what the run has made of the user's own model; empty if it began without one. */
  default Optional<RunAnswer> answer(Path run) throws IOException {
    return Optional.empty();
  }

  /** Reads the tables that say more about a run than its trials do. */
  default List<ResultTable> leadingTables(Path run) throws IOException {
    return List.of();
  }

  /** The words for what the finals do. */
  default String training() {
    return "training from scratch";
  }

  /** The paragraphs that end a summary, by their titles. */
  default Map<String, List<String>> conclusions(Summary summary) {
    return Map.of();
  }

  /** The record that replaces the general results in the summary's JSON. */
  default Optional<Record> json(Summary summary) {
    return Optional.empty();
  }

  /** Names the best architecture and its value in a sentence. */
  default String sentence(Summary summary, Trial best) {
    Objective objective = summary.objective();
    return "%s is %s, %s %s"
        .formatted(
            summary.result().missesConstraints()
                ? "no architecture meets the constraints; the closest"
                : "the best architecture",
            summary.choices(best.architecture()),
            objective.name(),
            objective.text(summary.bestValue()));
  }

  /** Logs the problem's own warnings about a result. */
  default void warn(Summary summary, Logger log) {}

  /** The arguments of the {@code nas} commands that may follow a finished search, by purpose. */
  default Map<String, List<String>> nextCommands(Path run) {
    return Map.of("compare all results", List.of("web", Objects.toString(run.getParent(), ".")));
  }

  /** Whether a model can be used before its training has ended, and so is the result of a stop. */
  default boolean offersUnfinishedModel() {
    return false;
  }

  /** As {@link #nextCommands}, for a search that has stopped with such a model. */
  default Map<String, List<String>> commandsOfUnfinished(String run) {
    return Map.of();
  }

  /** Reads what the problem adds to the report on a finished run. */
  default ReportAdditions report(Run run) throws IOException {
    return new ReportAdditions() {};
  }

  /** Draws an architecture for TensorBoard. */
  default Optional<BufferedImage> picture(Architecture architecture) {
    return Optional.empty();
  }

  /**
   * A form for {@link #write}.
   *
   * @param label the name for people
   */
  record Form(String name, String label) {}

  default List<Form> forms() {
    return List.of();
  }

  /** Describes the parts of an architecture, as a record for JSON. */
  default Optional<Object> structure(Architecture architecture) {
    return Optional.empty();
  }

  /** Names the group of similar decisions that a decision belongs to; empty if there is none. */
  default String group(int decision) {
    return "";
  }

  /** Texts that replace the general ones of the page, by their keys in its objective.js. */
  default Map<String, String> words() {
    return Map.of();
  }
}
