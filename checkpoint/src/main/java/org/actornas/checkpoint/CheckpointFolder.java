package org.actornas.checkpoint;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.checkpoint.FileChanges.Content;

/**
 * The checkpoints of a search or a training run:
 *
 * <pre>{@code
 * <sha256>.bin                        a part, named by the SHA-256 of its bytes
 * checkpoint-<number>-<sha256>.json   a manifest, which names the parts that belong together
 * }</pre>
 *
 * <p>Parts are written first and the manifest last. Each file is forced to the disk and then
 * renamed, so a crash never damages the previous checkpoint. Only the two newest checkpoints are
 * kept.
 */
public final class CheckpointFolder {
  private static final int KEPT = 2;
  static final String PART_SUFFIX = ".bin";
  private static final Pattern PART = Pattern.compile("(\\p{XDigit}{64})\\.bin");
  private static final Pattern MANIFEST =
      Pattern.compile("checkpoint-(\\d{6,18})-(\\p{XDigit}{64})\\.json");
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .build();

  private final Path folder;
  private final int oldest;
  private final int format;

  /** Checkpoints that this object has written or read, newest first. */
  private List<SavedParts> whole = List.of();

  /**
   * The content of a manifest.
   *
   * @param format the format version of the parts
   * @param parts the SHA-256 of each part, by the name of the part
   */
  private record Manifest(int format, SortedMap<String, String> parts) {}

  /** Reads a value from the parts of a checkpoint. */
  @FunctionalInterface
  public interface Reader<T> {
    /**
     * Reads the parts.
     *
     * @throws DamagedFileException if a part is damaged. {@link #restore} then reads the previous
     *     checkpoint
     */
    T read(SavedParts parts) throws IOException;
  }

  /**
   * A checkpoint that was read.
   *
   * @param newest the newest manifest in the folder, which may be damaged
   * @param damaged the errors of the newer checkpoints that could not be read, newest first
   */
  public record Restored<T>(T value, Path newest, List<DamagedFileException> damaged) {}

  /**
   * @param folder the folder, which is created when the first checkpoint is saved
   * @param format the format version of the parts
   */
  public CheckpointFolder(Path folder, int format) {
    this(folder, format, format);
  }

  /** Creates a folder that also reads the earlier formats from {@code oldest} on. */
  public CheckpointFolder(Path folder, int oldest, int format) {
    this.oldest = oldest;
    this.folder = folder;
    this.format = format;
  }

  /**
   * Saves a checkpoint. After a failure the previous checkpoint is still the newest.
   *
   * @param parts the content of each part, by the name of the part. Each part is read by two
   *     threads at once: one hashes it and the other writes it
   * @return the parts as they were saved
   */
  public SavedParts save(Map<String, Content> parts, FileChanges changes) throws IOException {
    if (!Files.isDirectory(folder)) {
      Files.createDirectory(folder); // not its parents: a run that was moved away must not reappear
    }
    try {
      SortedMap<String, String> hashes = new TreeMap<>();
      for (Map.Entry<String, Content> part : parts.entrySet()) {
        hashes.put(part.getKey(), save(part.getValue(), changes));
      }
      changes.forceNames(folder);
      byte[] text =
          JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(new Manifest(format, hashes));
      long number = newest().map(CheckpointFolder::numberOf).orElse(0L) + 1;
      Path manifest =
          folder.resolve(
              String.format(Locale.ROOT, "checkpoint-%06d-%s.json", number, Sha256.of(text)));
      changes.write(manifest, text);
      SavedParts saved = new SavedParts(manifest, format, hashes);
      whole = Stream.concat(Stream.of(saved), whole.stream()).limit(KEPT).toList();
      return saved;
    } finally {
      // clean up even after a failure, so that incomplete checkpoints do not fill the disk
      deleteOthers(changes);
    }
  }

  private String save(Content part, FileChanges changes) throws IOException {
    // hash on another thread, because hashing takes about as long as writing
    CompletableFuture<String> hash =
        CompletableFuture.supplyAsync(
            () -> Sha256.of(part), task -> new Thread(task, "checkpoint-hash").start());
    changes.create(folder, () -> hash.join() + PART_SUFFIX, part).close();
    return hash.join();
  }

  /**
   * Deletes the files of older and incomplete checkpoints. If this fails, the next checkpoint
   * retries.
   */
  private void deleteOthers(FileChanges changes) {
    Set<Path> needed = new HashSet<>();
    whole.forEach(saved -> needed.addAll(saved.files()));
    try {
      if (whole.isEmpty() && newest().isPresent()) {
        return; // the folder may hold valid checkpoints that were not read
      }
      for (Path file : Disk.list(folder)) {
        if (!needed.contains(file) && isOurs(file.getFileName().toString())) {
          changes.delete(file);
        }
      }
    } catch (IOException e) {
      // the next checkpoint tries again
    }
  }

  private static boolean isOurs(String name) {
    return PART.matcher(name).matches()
        || MANIFEST.matcher(name).matches()
        || name.endsWith(FileChanges.TEMPORARY);
  }

  /** The manifests in the folder, newest first. */
  private List<Path> manifests() throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    return Disk.list(folder).stream()
        .filter(file -> MANIFEST.matcher(file.getFileName().toString()).matches())
        .sorted(Comparator.comparingLong(CheckpointFolder::numberOf).reversed())
        .toList();
  }

  private static long numberOf(Path manifest) {
    return Long.parseLong(group(manifest, 1));
  }

  private static String group(Path manifest, int group) {
    Matcher matcher = MANIFEST.matcher(manifest.getFileName().toString());
    if (!matcher.matches()) {
      throw new IllegalArgumentException(manifest + " is no manifest");
    }
    return matcher.group(group);
  }

  /** The newest manifest, which may be damaged; empty if the folder has none. */
  public Optional<Path> newest() throws IOException {
    return manifests().stream().findFirst();
  }

  /**
   * Reads the newest checkpoint that is not damaged. Changes no files.
   *
   * @return empty if there is no checkpoint
   * @throws DamagedFileException if all checkpoints are damaged. The message names the newest one
   * @throws UnfitFilesException if another version of the program has written the checkpoint
   */
  public <T> Optional<Restored<T>> restore(Reader<T> reader) throws IOException {
    List<DamagedFileException> damaged = new ArrayList<>();
    List<Path> all = manifests();
    for (Path file : all) {
      try {
        Manifest manifest = read(file);
        SavedParts parts = new SavedParts(file, manifest.format(), manifest.parts());
        T value = reader.read(parts);
        whole = List.of(parts);
        return Optional.of(new Restored<>(value, all.get(0), List.copyOf(damaged)));
      } catch (DamagedFileException e) {
        damaged.add(e);
      }
    }
    if (damaged.isEmpty()) {
      return Optional.empty();
    }
    DamagedFileException newest = damaged.get(0);
    damaged.stream().skip(1).forEach(newest::addSuppressed);
    throw newest;
  }

  private Manifest read(Path file) throws IOException {
    byte[] text = Files.readAllBytes(file);
    if (!Sha256.of(text).equals(group(file, 2))) {
      throw new DamagedFileException(
          file,
          "its %,d bytes have SHA-256 %s, which should be in its name"
              .formatted(text.length, Sha256.of(text)));
    }
    Manifest manifest;
    try {
      manifest = JSON.readValue(new String(text, StandardCharsets.UTF_8), Manifest.class);
    } catch (JsonProcessingException e) {
      // the SHA-256 is correct, so the file is intact and must come from another version
      throw new UnfitFilesException(
          "%s was written by another version of the program".formatted(file), e);
    }
    if (manifest == null) {
      throw new DamagedFileException(file, "it is null, not a JSON object");
    }
    if (manifest.format() < oldest || manifest.format() > format) {
      throw new UnfitFilesException(
          "%s has format %d, but this version of the program reads format %d"
              .formatted(file, manifest.format(), format));
    }
    return manifest;
  }
}
