package org.actornas.runs;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.Fence;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.protocol.trial.Objectives;

/**
 * The content of {@code run.json}: facts about a search, its corpus and its machine. The file is
 * written last. If it is missing, the search has not ended yet or has failed.
 *
 * @param version the format version, 1
 * @param id the run's name
 * @param strategy a name such as {@code enas-memory}
 * @param recipe the name of the recipe; empty without a language model, and in the files of earlier
 *     versions
 * @param seed the seed of all random numbers
 * @param code the version and commit of the program
 * @param complete true if the search ran to its end; false if it was stopped
 * @param epochs the number of finished epochs
 * @param started when the search was started or resumed, in UTC and ISO 8601
 * @param objectives what the search wanted; empty in the files of earlier versions
 * @param corpus the facts about the corpus; empty if the problem has none
 * @param seconds the wall time of each phase, in seconds
 * @param amounts the {@linkplain Presentation#amounts work}, by its unit
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record RunFacts(
    int version,
    String id,
    String strategy,
    Optional<String> recipe,
    long seed,
    String code,
    boolean complete,
    int epochs,
    Optional<Objectives> objectives,
    Optional<CorpusFacts> corpus,
    MachineFacts machine,
    String started,
    Map<String, Double> seconds,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> amounts) {
  /** The version of the format that this program writes and reads. */
  public static final int VERSION = 1;

  private static final String UNKNOWN_WORDS = "unknown_words";
  public static final JsonMapper JSON =
      JsonMapper.builder()
          .addModule(new Jdk8Module())
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .enable(
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
          .build();

  /**
   * The machine of a run.
   *
   * @param system the operating system and processor architecture
   * @param cores the number of cores that the process could use
   * @param java the version of the JVM
   * @param tensorflow the version of the native library
   * @param workers the number of workers
   * @param devices the devices that the workers used
   */
  public record MachineFacts(
      String system, int cores, String java, String tensorflow, int workers, String devices) {}

  /** Writes the file atomically, unless another leader has taken over the run. */
  public void write(Path directory, FileChanges changes) throws IOException {
    String text = JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this) + "\n";
    changes.write(RunFile.FACTS.in(directory), text.getBytes(StandardCharsets.UTF_8));
  }

  /** Deletes the file, because the search is resumed. */
  public static void delete(Fence fence) throws IOException {
    fence.delete(RunFile.FACTS.in(fence.run()));
  }

  public static boolean exist(Path directory) {
    return Files.isRegularFile(RunFile.FACTS.in(directory));
  }

  /**
   * Reads a run's run.json.
   *
   * @throws DamagedFileException if the file has a different version, or lacks a key
   */
  public static RunFacts read(Path directory) throws IOException {
    Path file = RunFile.FACTS.in(directory);
    try {
      JsonNode json = JSON.readTree(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
      if (json.path("corpus") instanceof ObjectNode corpus && !corpus.has(UNKNOWN_WORDS)) {
        corpus.putPOJO(UNKNOWN_WORDS, UnknownWords.NOT_RECORDED); // written by an older version
      }
      CorpusFacts.addOmittedKeys(json.path("corpus"));
      if (json instanceof ObjectNode object) {
        List.of("objectives", "corpus", "recipe")
            .forEach(key -> object.putIfAbsent(key, object.nullNode()));
        object.remove("recipe_note");
        object.putIfAbsent("amounts", object.objectNode());
      }
      if (json.path("objectives") instanceof ObjectNode wanted) {
        List.of("others", "constraints")
            .forEach(key -> wanted.putIfAbsent(key, wanted.arrayNode()));
        for (JsonNode one : wanted.findParents("decimals")) {
          // before this key existed, a user's perplexity never had two decimals
          boolean ofPaper =
              one.path("name").asText().equals("perplexity") && one.path("decimals").asInt() == 2;
          ((ObjectNode) one).putIfAbsent("of_paper", wanted.booleanNode(ofPaper));
        }
      }
      RunFacts facts = JSON.treeToValue(json, RunFacts.class);
      if (facts == null || facts.version != VERSION) {
        throw new DamagedFileException(
            file, "it should have version %d and all keys that a run writes".formatted(VERSION));
      }
      return facts;
    } catch (JsonProcessingException e) {
      throw new DamagedFileException(file, e.getOriginalMessage(), e);
    }
  }
}
