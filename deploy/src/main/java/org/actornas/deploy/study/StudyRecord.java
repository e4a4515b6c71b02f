package org.actornas.deploy.study;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.RunFacts;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.GivenSources;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.text.FailureText;

/**
 * The content of study.json: what all commands of a study have asked for.
 *
 * @param searches every planned search by the name of its folder, the earliest first
 * @param sources the sources of the first command; empty if they are not known
 * @param code the fingerprint of each of the user's own strategies
 * @param against the rows with which the report compares the others, besides random search
 */
public record StudyRecord(
    StudyLists lists,
    Map<String, StudyRun> searches,
    Optional<GivenSources> sources,
    Map<String, String> code,
    List<String> against) {

  /** The record of a study that has not begun. */
  public static final StudyRecord NONE =
      new StudyRecord(StudyLists.NONE, Map.of(), Optional.empty(), Map.of(), List.of());

  public StudyRecord {
    for (String name : searches.keySet()) {
      if (!SearchConfig.Run.isId(name)) {
        throw new IllegalArgumentException(
            "a search is named '%s'; expected %s".formatted(name, SearchConfig.Run.ID));
      }
    }
  }

  /** Reads the record of a study; empty if the study has none. */
  public static Optional<StudyRecord> read(Path study) throws SearchFailedException {
    Path file = RunFile.STUDY.in(study);
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(
          RunFacts.JSON
              .copy()
              .setDefaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
              .readValue(file.toFile(), StudyRecord.class));
    } catch (IOException e) {
      String reason =
          e instanceof JsonProcessingException json && json.getLocation() != null
              ? "line %d: %s"
                  .formatted(
                      json.getLocation().getLineNr(),
                      (json instanceof ValueInstantiationException && json.getCause() != null
                          ? json.getCause().getMessage()
                          : json.getOriginalMessage()))
              : FailureText.of(e);
      throw new SearchFailedException(
          SearchFailedException.Reason.FILES,
          "%s can't be read: %s. Correct the file, or remove it: the study then finds its searches by their folders."
              .formatted(file, reason),
          e);
    }
  }

  public void write(Path study) throws IOException {
    String text = RunFacts.JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n";
    FileChanges.unfenced().write(RunFile.STUDY.in(study), text.getBytes(StandardCharsets.UTF_8));
  }

  /** Adds the lists and the searches of a command. */
  public StudyRecord plus(StudyLists more, Map<String, StudyRun> planned) {
    Map<String, StudyRun> all = new LinkedHashMap<>(searches);
    all.putAll(planned);
    return new StudyRecord(lists.plus(more), all, sources, code, against);
  }

  /** Forgets the lists of a rejected extension, and those of its searches that have not begun. */
  public StudyRecord rejectedAfter(StudyRecord before, Path study) {
    Map<String, StudyRun> kept = new LinkedHashMap<>(searches);
    kept.keySet()
        .removeIf(
            name ->
                !before.searches.containsKey(name) && !RunFile.hasCheckpoints(study.resolve(name)));
    return new StudyRecord(before.lists, kept, sources, code, before.against);
  }

  public StudyRecord withSources(Optional<GivenSources> given) {
    return new StudyRecord(lists, searches, given, code, against);
  }

  /** Replaces the rows to compare with, unless there are none. */
  public StudyRecord withAgainst(List<String> rows) {
    return rows.isEmpty() ? this : new StudyRecord(lists, searches, sources, code, rows);
  }

  StudyRecord withCode(Map<String, String> fingerprints) {
    return new StudyRecord(lists, searches, sources, fingerprints, against);
  }
}
