package org.actornas.languagemodel.export;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.actornas.languagemodel.inference.Accents;
import org.actornas.text.chat.Turn;
import org.actornas.text.corpus.Conversation;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.subword.Subwords;

/** Writes the files with which Hugging Face's transformers loads {@code model.py}. */
public final class TransformersFiles {
  private static final String MODULE = "modeling_nas";
  private static final int NEW_TOKENS = 300;
  private static final JsonMapper JSON = new JsonMapper();

  /** The end of a document, or else the byte 0. */
  private static final int PADDING = Subwords.END;

  private TransformersFiles() {}

  /** Writes nothing unless the tokens are subwords. */
  static void write(Path folder, Lexicon lexicon, double temperature) throws IOException {
    if (lexicon.subwords().isEmpty()) {
      return;
    }
    Files.writeString(
        folder.resolve(MODULE + ".py"), TorchSource.resource(MODULE + ".py.template"));
    writeJson(folder.resolve("config.json"), model(lexicon, lexicon.subwords().get()));
    writeJson(folder.resolve("tokenizer_config.json"), tokenizer(lexicon));
    writeJson(
        folder.resolve("generation_config.json"),
        specialIds(lexicon)
            .put("do_sample", true)
            .put("temperature", temperature)
            .put("top_k", 0)
            .put("max_new_tokens", NEW_TOKENS));
  }

  /** Whether an exported model has been trained on conversations. */
  public static boolean hasChatTemplate(Path folder) {
    try {
      return JSON.readTree(folder.resolve("tokenizer_config.json").toFile()).has("chat_template");
    } catch (IOException e) {
      return false; // a model of words has no such file
    }
  }

  private static void writeJson(Path file, ObjectNode content) throws IOException {
    Files.writeString(file, content.toPrettyString() + "\n");
  }

  private static ObjectNode specialIds(Lexicon lexicon) {
    return JSON.createObjectNode()
        .put("bos_token_id", lexicon.startId())
        .put("pad_token_id", PADDING)
        .put("eos_token_id", lexicon.hasDocuments() ? Integer.valueOf(Subwords.END) : null);
  }

  private static ObjectNode model(Lexicon lexicon, Subwords subwords) {
    int size = lexicon.vocabulary().size();
    ObjectNode config =
        specialIds(lexicon)
            .put("model_type", "actor_nas")
            .put("vocab_size", size)
            .put("dtype", "float32");
    config.putArray("architectures").add("NasForCausalLM");
    config
        .putObject("auto_map")
        .put("AutoConfig", MODULE + ".NasConfig")
        .put("AutoModelForCausalLM", MODULE + ".NasForCausalLM");
    if (lexicon.conventions().conversations()) {
      ObjectNode roles = config.putObject("role_ids");
      Conversation.AFTER_ANSWER.stream()
          .map(String::strip)
          .forEach(role -> roles.putPOJO(role, subwords.encode(lexicon.bytes(role))));
      config.putPOJO(
          "line_end_ids",
          IntStream.range(0, size)
              .filter(id -> lexicon.endsLine(id, subwords.decode(id).length - 1))
              .toArray());
    }
    return config;
  }

  private static ObjectNode tokenizer(Lexicon lexicon) throws IOException {
    ObjectNode config =
        JSON.createObjectNode()
            .put("tokenizer_class", "PreTrainedTokenizerFast")
            .put("start_id", lexicon.startId())
            .put("pad_token", lexicon.vocabulary().word(PADDING))
            .put(
                "accents",
                switch (Accents.of(lexicon)) {
                  case COMPOSED -> "NFC";
                  case SEPARATE -> "NFD";
                  case ANY -> "";
                })
            .put("padding_side", "left")
            // the name of the byte 0 is a letter, which must stay one in a text
            .put("split_special_tokens", !lexicon.hasDocuments());
    config.putObject("auto_map").putArray("AutoTokenizer").addNull().add(MODULE + ".NasTokenizer");
    config.putArray("model_input_names").add("input_ids").add("attention_mask");
    if (lexicon.hasDocuments()) {
      config.put("eos_token", Subwords.END_NAME);
    }
    if (lexicon.conventions().conversations()) {
      String start = lexicon.hasDocuments() ? Subwords.END_NAME : lexicon.conventions().start();
      config.put(
          "chat_template",
          TorchSource.resource("chat.jinja.template")
              .replace("@ROLES@", JSON.writeValueAsString(Turn.OTHER_NAMES))
              .replace("@START@", JSON.writeValueAsString(start))
              .replace("@LINE_END@", JSON.writeValueAsString(lexicon.conventions().adapted("\n"))));
    }
    return config;
  }
}
