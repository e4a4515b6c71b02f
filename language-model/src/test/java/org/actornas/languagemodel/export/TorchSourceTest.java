package org.actornas.languagemodel.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.actornas.languagemodel.form.ArchitectureText;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.inference.ExportedModel;
import org.actornas.languagemodel.inference.Sampling;
import org.actornas.languagemodel.inference.ScoredText;
import org.actornas.languagemodel.inference.TextSampler;
import org.actornas.languagemodel.training.SmallTraining;
import org.actornas.languagemodel.training.TrainedCell;
import org.actornas.languagemodel.training.Trainer;
import org.actornas.languagemodel.training.TrainingListener;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.CorpusFolder;
import org.actornas.text.corpus.RawText;
import org.actornas.text.corpus.Reading;
import org.actornas.text.corpus.Reading.Tokens;
import org.actornas.text.subword.AnyText;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs exported models in the Python that NAS_PYTORCH names. It needs torch, safetensors,
 * transformers and ruff.
 */
@Tag("integration")
class TorchSourceTest {
  private static final String PYTHON = System.getenv().getOrDefault("NAS_PYTORCH", "");
  private static final String EACH_ACTIVATION = "0 0 1 0 3 1 2 2 0";
  private static final String END = "<|endoftext|>";
  private static final float NO_LIMIT = Float.POSITIVE_INFINITY;

  /** A text on which the rules for reading disagree. */
  private static final String TEXT =
      "the cafe\u0301 opens\r\nthe\u00A0<unk>\tcloses\u2028\n\na \uD83D\uDE00\u200Bopens\rthe\uFEFF caf\u00E9\n";

  /** Has the letters that name the byte 0 and the line feed in a vocabulary. */
  private static final String SCORED = "User: Who is \u0100 , \u010A ?\n  the king\n".repeat(5);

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
          assert module["decode"](module["encode"]("the  opens\\n\\na")) == "the opens\\n\\na\\n", best
          assert len(module["generate"](model, "the", 9)) > len("the"), best
          model(ids[None, :9])[0].mean().backward()
          assert all(weight.grad.isfinite().all() for weight in model.parameters()), best
      """;

  private static final String SUBWORDS =
      """
      import json, math, pathlib, tokenizers
      from model import decode, encode, generate, load, perplexity, vocabulary
      other, test = (pathlib.Path(name).read_bytes().decode() for name in ("other.txt", "test.txt"))
      library = tokenizers.Tokenizer.from_file("tokenizer.json")
      ids = library.encode(other).ids
      assert encode(other).tolist() == ids
      assert library.decode(ids, skip_special_tokens=False) == other and decode(encode(other)) == other
      model, rows = load(), encode(test)
      targets = rows[: len(rows) // 3 * 3].view(3, -1)[:, 1:].flatten().tolist()
      names = vocabulary()
      bits = math.log2(perplexity(model, rows, 3)) * len(targets) / sum(len(names[i]) for i in targets if names[i] != "<|endoftext|>")
      greedy = generate(model, "ab \\u4e02", 20, temperature=0)
      assert generate(model, "ab \\u4e02", 20, top_p=1e-6) == greedy != generate(model, "ab \\u4e02", 20)
      prompts = ["", "ab \\u4e02", "ab ", "a\\r\\n  ", " ", "<|endoftext|>"]
      written = {prompt: generate(model, prompt, 20, temperature=0) for prompt in prompts}
      stop = written[""][5:7]
      assert generate(model, "", 20, temperature=0, stop=stop) == written[""].partition(stop)[0]
      pathlib.Path("found.json").write_text(json.dumps({"ids": ids, "bits": bits, "greedy": written}))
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
    for (String model :
        List.of(
            "lstm + gate + copying 32",
            "0 0 1 + copying 210",
            "3 + gate",
            "lstm + lookup 6",
            "lstm + layer 1",
            "lstm + gate + copying 32 + lookup 100 + layer 0 0 1 0 3")) {
      export(
          ArchitectureText.parse(model).architecture(),
          NodeForm.HIGHWAY,
          5,
          0.8f,
          Tokens.CHARACTERS);
    }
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

  @ParameterizedTest
  @ValueSource(strings = {"0 + copying 400", "0 + copying 400 + lookup 64"})
  void hugging_face_and_pytorch_agree_with_the_subwords_of_any_text(String architecture)
      throws Exception {
    assumeTrue(!PYTHON.isEmpty(), "NAS_PYTORCH names no Python with PyTorch");
    Path book =
        Files.writeString(
            dir.resolve("book.txt"), "a" + AnyText.of(1, 1250) + END + AnyText.of(3, 1250));
    Reading reading =
        new Reading(600, Tokens.SUBWORDS, "", architecture.contains("lookup"), Reading.Listing.GIT);
    Corpus corpus = RawText.read(book, reading).tokenize(reading);
    CorpusFolder.write(dir, corpus);
    TrainedCell trained =
        BestCellFolderTest.trained(
            corpus,
            NodeForm.HIGHWAY,
            ArchitectureText.parse(architecture).architecture(),
            7,
            NO_LIMIT);
    BestCellFolder.write(dir, trained, corpus);
    Path other =
        Files.writeString(
            dir.resolve("other.txt"),
            (reading.documents() ? "" : "\0") + "a " + END + "." + AnyText.of(2, 20_000));

    python("-c", SUBWORDS);

    JsonNode found = new JsonMapper().readTree(dir.resolve("found.json").toFile());
    assertThat(found.get("ids").valueStream().mapToInt(JsonNode::asInt).toArray())
        .isEqualTo(
            corpus
                .lexicon()
                .subwords()
                .orElseThrow()
                .encode(corpus.lexicon().bytes(Files.readString(other))));
    assertThat(found.get("bits").asDouble())
        .isCloseTo(trained.scores().bits().orElseThrow().test(), withinPercentage(1e-3));
    try (ExportedModel model = ExportedModel.open(dir, corpus.lexicon())) {
      assertThat(found.get("greedy").properties())
          .hasSize(6)
          .allSatisfy(
              python -> {
                TextSampler greedy =
                    new TextSampler(
                        model,
                        new TextSampler.Request(
                            TextSampler.Unit.PASSAGE, python.getKey(), 20, List.of()),
                        new Sampling(0, 1, false));
                assertThat(greedy.prompt() + greedy.next(new SplittableRandom(1)).added())
                    .isEqualTo(python.getValue().asText());
              });
    }
  }

  @Test
  void transformers_and_one_model_py_use_several_models_in_one_process() throws Exception {
    assumeTrue(!PYTHON.isEmpty(), "NAS_PYTORCH names no Python with PyTorch");
    StringBuilder turns = new StringBuilder();
    SplittableRandom random = new SplittableRandom(1);
    for (int turn = 1; turn <= 200; turn++) {
      String who = List.of("king", "queen", "miller").get(random.nextInt(3));
      turns.append("User: Who is the %s?\nAssistant: A %s.\n".formatted(who, who));
      turns.append(turn % 4 == 0 ? END : "");
    }
    String plain = turns.toString().replace(END, "").replace("Assistant", "Guide");
    Map<String, Double> scores =
        Map.of(
            "chat",
                scoreOfExport(
                    "chat", "lstm + gate + copying 32 + lookup 64 + layer 0 0 1", turns.toString()),
            "copying",
                scoreOfExport("copying", "0 0 1 + copying 400", plain.replace("?\n", " ?\r\n")),
            "tanh", scoreOfExport("tanh", "0", plain),
            "sigmoid", scoreOfExport("sigmoid", "3", plain));
    new JsonMapper()
        .writeValue(
            dir.resolve("expected.json").toFile(), Map.of("text", SCORED, "scores", scores));

    python("-c", TorchSource.resource("several_models.py"));
    python("-m", "ruff", "check", "--isolated", "--extend-select=ANN,E", "chat/best");
    python("-m", "ruff", "format", "--isolated", "--diff", "chat/best");
  }

  /** Exports a model of subwords to NAME/best, and returns its score of {@link #SCORED}. */
  private double scoreOfExport(String name, String architecture, String text) throws IOException {
    Reading reading =
        new Reading(300, Tokens.SUBWORDS, "", text.contains(END), Reading.Listing.GIT);
    Corpus corpus =
        RawText.read(Files.writeString(dir.resolve("book.txt"), text), reading).tokenize(reading);
    RecurrentCell cell = ArchitectureText.parse(architecture).architecture();
    Path best = dir.resolve(name).resolve("best");
    BestCellFolder.write(
        best, BestCellFolderTest.trained(corpus, NodeForm.HIGHWAY, cell, 7, NO_LIMIT), corpus);
    try (ExportedModel model = ExportedModel.open(best, corpus.lexicon())) {
      return ScoredText.of(model, SCORED).total().logProbability();
    }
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
      try (Trainer trainer =
          new Trainer(
              SmallTraining.bounded(),
              shape,
              step -> 1,
              corpus,
              SessionSettings.singleThreaded(),
              () -> 0)) {
        trainer.train(TrainingListener.NONE, () -> false);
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
    builder.environment().put("HF_HUB_OFFLINE", "1");
    builder.environment().put("HF_HUB_DISABLE_PROGRESS_BARS", "1");
    builder.environment().put("HF_HOME", dir.resolve(".cache").toString());
    Process process = builder.start();
    try {
      assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).as("%s", Files.readString(output)).isZero();
    } finally {
      process.destroyForcibly();
    }
  }
}
