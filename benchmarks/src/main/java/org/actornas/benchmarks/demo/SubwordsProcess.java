package org.actornas.benchmarks.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.benchmarks.harness.NasCommand;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SupernetJobs;
import org.actornas.benchmarks.harness.TemporaryFolder;
import org.actornas.recurrent.corpus.Corpus;
import org.actornas.recurrent.corpus.GlossCorpus;
import org.actornas.recurrent.corpus.Reading;
import org.actornas.recurrent.corpus.Split;
import org.actornas.recurrent.subword.Subwords;

/** Learns subwords from 100 MB and encodes them, beside Hugging Face's {@code tokenizers}. */
public final class SubwordsProcess {
  private static final int SIZE = 2000;
  private static final int COPIES = 12;

  private SubwordsProcess() {}

  public static List<Result> measure() throws IOException, InterruptedException {
    try (TemporaryFolder folder = TemporaryFolder.create()) {
      Path file = write(folder.path().resolve("text.txt"));
      byte[] text = Files.readAllBytes(file);
      long began = System.nanoTime();
      Subwords subwords = Subwords.learn(text, SIZE);
      long learned = System.nanoTime();
      int tokens = subwords.encode(text).length;
      long encoded = System.nanoTime();
      List<String> lines =
          NasCommand.run(SupernetJobs.python("subwords.py", file, SIZE).toArray(String[]::new));
      JsonNode peer = new JsonMapper().readTree(lines.get(lines.size() - 1));
      return List.of(
          row(
              "actor-nas",
              (learned - began) / 1e9,
              (encoded - learned) / 1e9,
              (double) text.length / tokens),
          row(
              "tokenizers",
              peer.required("learning").asDouble(),
              peer.required("encoding").asDouble(),
              text.length / peer.required("tokens").asDouble()));
    }
  }

  private static Result row(String subject, double learning, double encoding, double length) {
    return Result.of("Subwords of 100 MB", subject)
        .with("learning, s", learning)
        .with("encoding, s", encoding)
        .with("bytes per token", length);
  }

  /** Each copy of the glosses has its alphabet rotated, so that it brings new words. */
  private static Path write(Path file) throws IOException {
    Corpus glosses =
        GlossCorpus.raw().tokenize(new Reading(Subwords.BYTES, Reading.Tokens.SUBWORDS, ""));
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      for (int copy = 0; copy < COPIES; copy++) {
        for (int value : glosses.tokens(Split.TRAIN)) {
          out.write(value >= 'a' && value <= 'z' ? 'a' + (value - 'a' + copy) % 26 : value);
        }
      }
    }
    return file;
  }
}
