package org.actornas.runs;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.EnumNamingStrategies;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.EnumNaming;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Fence;
import org.actornas.checkpoint.FencedOffException;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.log.LogEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the state of each search in {@link #FILE} in the folder of its run. If a user deletes this
 * folder, the cluster forgets the search.
 *
 * <p>Only the host that most recently called {@link #open} can write these files; see {@link
 * Fence}.
 */
public final class SearchBook {
  /** The file in the folder of each run of a cluster. */
  public static final String FILE = RunFile.CLUSTER_SEARCH.fileName();

  /**
   * The folder for the host's {@link Fence}. This is not a valid run name, so it cannot clash with
   * a run.
   */
  private static final String HOST = ".host";

  private static final Logger LOG = LoggerFactory.getLogger(SearchBook.class);

  @EnumNaming(EnumNamingStrategies.LowerCamelCaseStrategy.class)
  private interface LowerCase {}

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .addMixIn(SearchStage.class, LowerCase.class)
          .enable(
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .build();

  private final Path runs;
  private final Fence fence;

  private SearchBook(Path runs, Fence fence) {
    this.runs = runs;
    this.fence = fence;
  }

  /**
   * Opens the book. From now on, hosts that opened it earlier cannot write to it.
   *
   * @param runs the folder of all runs
   */
  public static SearchBook open(Path runs) throws IOException {
    return new SearchBook(
        runs, Fence.take(Files.createDirectories(runs.resolve(HOST)), Disk.local()));
  }

  /** Returns all searches, in the order of their submission. */
  public List<HostedSearch> searches() throws IOException {
    List<HostedSearch> searches = new ArrayList<>();
    for (Path folder : Disk.list(runs)) {
      Path file = folder.resolve(FILE);
      if (Files.isRegularFile(file)) {
        Optional<HostedSearch> search = read(file);
        if (search.isPresent() && !isIn(folder, search.get())) {
          LogEvent.SEARCH_UNREADABLE.log(LOG, file, "it should have the name of its folder");
        } else {
          search.ifPresent(searches::add);
        }
      }
    }
    searches.sort(Comparator.comparing(HostedSearch::accepted));
    return searches;
  }

  /** Whether a host may lead a run. No host leads a copy in another place or of another name. */
  public static boolean isHosted(Path run) {
    try {
      for (Path path : List.of(run.toAbsolutePath().normalize(), run.toRealPath())) {
        if (Files.exists(path.resolveSibling(HOST)) && search(path).isPresent()) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      return Run.isSubmitted(run);
    }
  }

  /** The saved stage of a cluster's search; empty if the run does not belong to a cluster. */
  public static Optional<SearchStage> stage(Path run) throws IOException {
    return search(run).map(HostedSearch::stage);
  }

  /** The saved state of a cluster's search; empty if the run does not belong to a cluster. */
  public static Optional<HostedSearch> search(Path run) throws IOException {
    Path file = run.resolve(FILE);
    return Files.isRegularFile(file)
        ? read(file).filter(search -> isIn(run, search))
        : Optional.empty();
  }

  private static boolean isIn(Path folder, HostedSearch search) {
    return search.run().equals(String.valueOf(folder.getFileName()));
  }

  private static Optional<HostedSearch> read(Path file) throws IOException {
    try {
      JsonNode tree = JSON.readValue(Files.readString(file), JsonNode.class);
      if (tree instanceof ObjectNode keys && !keys.has("submitter")) {
        keys.put("submitter", ""); // some stored runs lack the key
      }
      HostedSearch search = JSON.treeToValue(tree, HostedSearch.class);
      if (search == null || search.version() != HostedSearch.VERSION) {
        throw new DamagedFileException(
            file, "it should have version %d".formatted(HostedSearch.VERSION));
      }
      return Optional.of(search);
    } catch (JsonProcessingException e) {
      LogEvent.SEARCH_UNREADABLE.log(LOG, file, e.getOriginalMessage());
    } catch (DamagedFileException e) {
      LogEvent.SEARCH_UNREADABLE.log(LOG, file, String.valueOf(e.getMessage()));
    }
    return Optional.empty();
  }

  /** The fence, which holds until another host opens the book. */
  public Fence fence() {
    return fence;
  }

  /**
   * Saves the state of a search and waits until it is on disk. Does nothing if the search has ended
   * and its folder is gone. Fails if the folder is gone but the search has not ended.
   *
   * @throws FencedOffException if another host has opened the book
   */
  public void save(HostedSearch search) throws IOException {
    if (!search.stage().isOpen() && Files.notExists(runs.resolve(search.run()))) {
      fence.require();
      return; // the cluster forgets the search
    }

    String text = JSON.writerWithDefaultPrettyPrinter().writeValueAsString(search) + "\n";
    fence.write(runs.resolve(search.run()).resolve(FILE), text.getBytes(StandardCharsets.UTF_8));
    // Without its trace, a deleted run only leaves some files on the worker nodes.
    trace(runs, search.identity()).toFile().mkdirs();
  }

  /** Whether a folder of runs has ever had the search with an identity. */
  public static boolean hasHad(Path runs, String identity) {
    return Files.exists(trace(runs, identity));
  }

  private static Path trace(Path runs, String identity) {
    return runs.resolve(HOST).resolve("searches").resolve(identity);
  }
}
