package org.actornas.recurrent.scratch.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.recurrent.corpus.Corpus;
import org.actornas.recurrent.corpus.CorpusFolder;
import org.actornas.recurrent.corpus.Reading;
import org.actornas.recurrent.corpus.Reading.Tokens;
import org.actornas.recurrent.form.CellOutput;
import org.actornas.recurrent.form.NodeForm;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.scratch.ScratchTrainer;
import org.actornas.recurrent.scratch.SmallTraining;
import org.actornas.recurrent.scratch.TrainingListener;
import org.actornas.recurrent.scratch.model.CellShape;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs exported models in the Python that NAS_PYTORCH names. It needs torch, safetensors and ruff.
 */
class TorchSourceTest {
  private static final String PYTHON = System.getenv().getOrDefault("NAS_PYTORCH", "");
  private static final String EACH_ACTIVATION = "0 0 1 0 3 1 2 2 0";
  private static final float NO_LIMIT = Float.POSITIVE_INFINITY;

  /** A text on which the rules for reading disagree. */
  private static final String TEXT =
      "the cafe\u0301 opens\r\nthe\u00A0<unk>\tcloses\u2028\n\na \uD83D\uDE00\u200Bopens\rthe\uFEFF caf\u00E9\n";

  /** Scores all models in one process, because importing torch takes seconds. */
  private static final String SCORE =
      """
      import json, pathlib, runpy

      text = pathlib.Path("test.txt").read_bytes().decode()
      for best in pathlib.Path().glob("best-*"):
          module = runpy.run_path(str(best / "model.py"))
          model, ids = module["load"](), module["encode"](text)
          streams = json.loads((best / "result.json").read_text())["test_streams"]
          (best / "torch.txt").write_text(str(module["perplexity"](model, ids, streams)))
          model(ids[None, :9])[0].mean().backward()
          assert all(weight.grad.isfinite().all() for weight in model.parameters()), best
      """;

  @TempDir private Path dir;
  private final List<Path> exports = new ArrayList<>();

  @Test
  void pytorch_reproduces_the_test_perplexity_with_code_that_passes_ruff() throws Exception {
    assumeTrue(!PYTHON.isEmpty(), "NAS_PYTORCH names no Python with PyTorch");
    Files.writeString(dir.resolve("train.txt"), TEXT.repeat(30));
    Files.writeString(dir.resolve("valid.txt"), TEXT.repeat(3));
    Files.writeString(dir.resolve("test.txt"), TEXT.repeat(20) + "the zebra");
    export(cell(EACH_ACTIVATION, CellOutput.LEAVES), NodeForm.HIGHWAY, 7, 0.8f, Tokens.WORDS);
    export(
        cell("0" + " 0 3 1 0".repeat(7), CellOutput.ALL),
        NodeForm.HIGHWAY,
        4,
        NO_LIMIT,
        Tokens.CHARACTERS);
    export(cell(EACH_ACTIVATION, CellOutput.ALL), NodeForm.PLAIN, 7, 0.5f, Tokens.ASCII_WORDS);
    export(cell("0", CellOutput.LEAVES), NodeForm.PLAIN, 5, NO_LIMIT, Tokens.WORDS);

    exportBounded();
    python("-c", SCORE);

    for (Path best : exports) {
      double expected =
          new JsonMapper()
              .readTree(best.resolve("result.json").toFile())
              .get("test_perplexity")
              .asDouble();
      assertThat(Double.parseDouble(Files.readString(best.resolve("torch.txt"))))
          .as("%s", best)
          .isCloseTo(expected, withinPercentage(1e-3));
    }
    python("-m", "ruff", "check", "--isolated", "--extend-select=ANN,E", ".");
    python("-m", "ruff", "format", "--isolated", "--diff", ".");
  }

  private static RecurrentCell cell(String decisions, CellOutput output) {
    return new RecurrentCell(Architecture.parse(decisions), output);
  }

  private void export(
      RecurrentCell cell, NodeForm form, int embedding, float maxHiddenNorm, Tokens tokens)
      throws IOException {
    Corpus corpus = CorpusFolder.load(dir, new Reading(0, tokens, ""));
    Path best = dir.resolve("best-" + exports.size());
    BestCellFolder.write(
        best, BestCellFolderTest.trained(corpus, form, cell, embedding, maxHiddenNorm), corpus);
    exports.add(best);
  }

  /** Exports a cell with memory and projection, and its LSTM. */
  private void exportBounded() throws IOException {
    Corpus corpus = CorpusFolder.load(dir, Reading.words(0));
    CellShape cell =
        SmallTraining.bounded().shape(RecurrentCell.of(2, 0, 1, 0, 0), NodeForm.HIGHWAY, corpus);
    for (CellShape shape : List.of(cell, cell.asLstm(6))) {
      try (ScratchTrainer trainer =
          new ScratchTrainer(
              SmallTraining.bounded(),
              shape,
              step -> 1,
              corpus,
              SessionSettings.singleThreaded(),
              () -> 0)) {
        trainer.train(TrainingListener.NONE, null, () -> false);
        Path best = dir.resolve("best-" + exports.size());
        BestCellFolder.write(best, trainer.finish(), corpus);
        exports.add(best);
      }
    }
  }

  private void python(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(PYTHON));
    command.addAll(List.of(arguments));
    Path output = dir.resolve("python.log");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(dir.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("OMP_NUM_THREADS", "1");
    Process process = builder.start();
    try {
      assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).as("%s", Files.readString(output)).isZero();
    } finally {
      process.destroyForcibly();
    }
  }
}
