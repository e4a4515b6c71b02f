package org.actornas.text.subword;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.actornas.checkpoint.DamagedFileException;

/** Writes and reads {@link Subwords} in the format of Hugging Face's {@code tokenizers}. */
public final class TokenizerFile {
  public static final String NAME = "tokenizer.json";

  private static final JsonMapper JSON = new JsonMapper();

  private TokenizerFile() {}

  public static void write(Path file, Subwords subwords) throws IOException {
    ObjectNode root = JSON.createObjectNode().put("version", "1.0");
    root.putNull("truncation").putNull("padding").putNull("normalizer").putNull("post_processor");
    ArrayNode special = root.putArray("added_tokens");
    if (subwords.endsDocuments()) {
      ObjectNode end =
          special
              .addObject()
              .put("id", Subwords.END)
              .put("content", Subwords.END_NAME)
              .put("special", true);
      List.of("single_word", "lstrip", "rstrip", "normalized").forEach(key -> end.put(key, false));
    }
    ArrayNode steps =
        root.putObject("pre_tokenizer").put("type", "Sequence").putArray("pretokenizers");
    ObjectNode split = steps.addObject().put("type", "Split");
    split.putObject("pattern").put("Regex", PreTokenizer.PATTERN);
    split.put("behavior", "Isolated").put("invert", false);
    byteLevel(steps.addObject());
    byteLevel(root.putObject("decoder"));
    ObjectNode model = root.putObject("model").put("type", "BPE");
    List<String> names = subwords.names();
    ObjectNode ids = model.putObject("vocab");
    names.forEach(name -> ids.put(name, ids.size()));
    ArrayNode merges = model.putArray("merges");
    subwords
        .merges()
        .forEach(
            merge -> merges.addArray().add(names.get(merge.left())).add(names.get(merge.right())));
    Files.writeString(file, root.toPrettyString() + "\n");
  }

  private static void byteLevel(ObjectNode step) {
    step.put("type", "ByteLevel")
        .put("add_prefix_space", false)
        .put("trim_offsets", false)
        .put("use_regex", false);
  }

  /**
   * Reads a file that {@link #write} has written.
   *
   * @throws DamagedFileException if it is no such file
   */
  public static Subwords read(Path file) throws IOException {
    JsonNode model;
    try {
      model = JSON.readTree(Files.readAllBytes(file)).path("model");
    } catch (JsonProcessingException | CharConversionException e) {
      throw new DamagedFileException(file, "it is not valid JSON", e);
    }
    JsonNode ids = model.path("vocab");
    List<Merge> merges = new ArrayList<>();
    for (JsonNode pair : model.path("merges")) {
      String left = pair.path(0).asText();
      String right = pair.path(1).asText();
      Merge merge = new Merge(ids.path(left).asInt(-1), ids.path(right).asInt(-1));
      int token = Subwords.BYTES + merges.size();
      if (Math.min(merge.left(), merge.right()) < 0
          || Math.max(merge.left(), merge.right()) >= token
          || ids.path(left + right).asInt() != token) {
        throw new DamagedFileException(
            file, "its merge %d does not fit its vocabulary".formatted(merges.size() + 1));
      }
      merges.add(merge);
    }
    return new Subwords(merges, ids.has(Subwords.END_NAME));
  }
}
