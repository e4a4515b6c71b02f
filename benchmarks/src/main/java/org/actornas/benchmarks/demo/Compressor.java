package org.actornas.benchmarks.demo;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.benchmarks.harness.NasCommand;
import org.actornas.benchmarks.harness.TemporaryFolder;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Split;
import org.actornas.text.subword.Subwords;

/** The strongest usual compressors of text, as rivals that read the training split first. */
enum Compressor {
  PPMD,
  ZPAQ;

  /**
   * Returns the bits per byte that the test split adds to an archive of the training split, with
   * the best of several settings.
   */
  double bitsPerByte(Corpus corpus) throws IOException, InterruptedException {
    Subwords subwords = corpus.lexicon().subwords().orElseThrow();
    byte[] train = subwords.decode(corpus.tokens(Split.TRAIN));
    byte[] test = subwords.decode(corpus.tokens(Split.TEST));
    byte[] both = ByteBuffer.allocate(train.length + test.length).put(train).put(test).array();
    long least = Long.MAX_VALUE;
    for (String method :
        this == ZPAQ
            ? List.of("-m56")
            : Stream.of(4, 6, 8, 16, 32).map(order -> "-m0=PPMd:mem=1g:o=" + order).toList()) {
      least = Math.min(least, size(both, method) - size(train, method));
    }
    return (double) Byte.SIZE * least / test.length;
  }

  private long size(byte[] text, String method) throws IOException, InterruptedException {
    try (TemporaryFolder folder = TemporaryFolder.create()) {
      String program = this == ZPAQ ? "zpaq" : "7z";
      Path archive = folder.path().resolve("archive." + program);
      var _ =
          NasCommand.run(
              program,
              "a",
              archive.toString(),
              Files.write(folder.path().resolve("text"), text).toString(),
              method);
      return Files.size(archive);
    }
  }
}
