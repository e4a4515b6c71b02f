package org.actornas.deploy.fuzz;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.controller.schedule.ScheduleLog;
import org.actornas.controller.schedule.SearchSchedule;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Subject;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.export.BaseModel;
import org.actornas.languagemodel.form.Layout;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.model.InitialWeights;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.model.RecurrentSupernet;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.languagemodel.training.model.FloatArray;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.buffer.MemorySchedule;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.serialization.WireSerializer;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.results.EpochStatistics;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.EpochsFile;
import org.actornas.runs.results.HistoryFile;
import org.actornas.runs.results.TrainingTally;
import org.actornas.search.StoredRuns;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.migration.journal.JournalWeights;
import org.actornas.search.recorder.RunStorage;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.text.corpus.Conventions;
import org.actornas.text.corpus.CorpusException;
import org.actornas.text.corpus.CorpusFolder;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.RawText;
import org.actornas.text.corpus.Reading;
import org.actornas.text.subword.Subwords;
import org.actornas.text.subword.TokenizerFile;
import org.actornas.weights.block.StalenessScaling;

/** The fuzz targets: code that reads bytes from a socket or a disk. */
final class Targets {
  private static final Architecture CELL = Architecture.of(3, 0, 1);
  private static final List<Architecture> CELLS =
      List.of(CELL, Architecture.parse("0 0 1 1 2 0 3"));
  private static final StreamCursor CURSOR = new StreamCursor(1, 60, new float[] {1, -0f});
  private static final Trial LINE =
      new Trial(
          new Trial.Position(Phase.CONTROLLER, 2, 11),
          CELL,
          Objective.PERPLEXITY.report(50, 1.6),
          new Trial.Origin(3, "w", 9, 4));

  private static final Identity SEARCH = new Identity("text", Map.of("nas.a", "1"));

  private Targets() {}

  /** The messages between nodes. The golden file has a sample of each type. */
  static Target wire(ActorSystem<?> system) throws IOException {
    List<Target.Sample> samples = new ArrayList<>();
    for (String line :
        Files.readAllLines(
            Path.of("..", "protocol", "src", "test", "resources", "golden-wire.txt"))) {
      String[] words = line.split(" ", -1);
      samples.add(new Target.Sample(words[0], HexFormat.of().parseHex(words[1])));
    }
    WireSerializer serializer = new WireSerializer((ExtendedActorSystem) Adapter.toClassic(system));
    return new Target(
        "messages between nodes",
        samples,
        Set.of(NotSerializableException.class),
        (manifest, bytes) -> {
          Object message = serializer.fromBinary(bytes, manifest);
          if (!serializer.manifest(message).equals(manifest)) {
            throw new AssertionError(message + " was read as " + manifest);
          }
          var _ = serializer.toBinary(message);
        });
  }

  /** Returns the target that reads {@code history.jsonl}. */
  static Target history(Path folder) throws IOException {
    try (RunStorage storage = open(folder)) {
      storage.files().history(List.of(LINE, LINE));
    }
    return file("history.jsonl", folder, file -> HistoryFile.read(file, RecurrentCell.space(2)));
  }

  /** Returns the target that reads {@code history.jsonl} for a warm start. */
  static Target namedHistory(Path folder) throws IOException {
    Trial named = LINE.with(Report.of(1.6, List.of()));
    try (RunStorage storage = open(folder)) {
      storage.files().history(List.of(LINE, named));
    }
    return file(
        "history.jsonl", folder, file -> HistoryFile.readNamed(file, RecurrentCell.space(2)));
  }

  /** Returns the target that reads {@code epochs.csv}. */
  static Target epochs(Path folder) throws IOException {
    try (RunStorage storage = open(folder)) {
      storage
          .files()
          .epoch(
              new EpochSummary(
                  1,
                  20,
                  new TrainingTally(400, 1, 800),
                  new EpochStatistics(50, 60, Map.of(EpochStatistics.Sum.EVALUATIONS, 30.0)),
                  new EpochSummary.Policy(17, 0.25, 9),
                  Objectives.PERPLEXITY,
                  Optional.empty()),
              Duration.ofSeconds(3));
    }
    return file("epochs.csv", folder, EpochsFile::read);
  }

  /** Returns the target that reads the log of the shared weights of a search with a journal. */
  static Target weightsLog(Path folder) throws Exception {
    Path run = StoredRuns.named("journal").folder().resolve("stored/killed");
    String name = "weights-00000000000000000000.log";
    WeightsShape shape =
        new ConfigSources()
            .run(run.resolve("config.conf"))
            .resolve()
            .settings()
            .recipe()
            .sharedModel(24)
            .shape();
    Supernet supernet =
        new RecurrentSupernet(
            new ModelSettings(shape, 1, 1, Regularization.none(1, 1)),
            Layout.ofCell(),
            new InitialWeights(new CounterRandom(1), 0.1f),
            1);
    return new Target(
        "the log of the shared weights",
        List.of(
            new Target.Sample(
                "", Files.readAllBytes(run.resolve("checkpoints/weights").resolve(name)))),
        Set.of(DamagedFileException.class),
        (kind, bytes) -> {
          Files.write(folder.resolve(name), bytes);
          var _ = JournalWeights.read(folder, supernet, new StalenessScaling(0.5), 8);
        });
  }

  /** Returns the target that reads one text, as words and as characters. */
  static Target text(Path folder) throws IOException {
    String lines = "the caf\u00E9 opens\r\n\u6211\u4EEC go\n".repeat(20);
    byte[] records =
        "{\"id\": [1], \"text\": \"a \\u00e9\"}\n".repeat(40).getBytes(StandardCharsets.UTF_8);
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write(records);
    }
    return new Target(
        "a text",
        List.of(
            new Target.Sample("CHARACTERS", lines.getBytes(StandardCharsets.UTF_8)),
            new Target.Sample("ASCII_WORDS", lines.getBytes(StandardCharsets.UTF_16)),
            new Target.Sample("WORDS", records),
            new Target.Sample(
                "SUBWORDS",
                lines.repeat(1 + 2000 / lines.length()).getBytes(StandardCharsets.UTF_8)),
            new Target.Sample("WORDS.gz", packed.toByteArray())),
        Set.of(CorpusException.class),
        (name, bytes) -> {
          Path book = Files.write(folder.resolve(name), bytes);
          String tokens = name.replace(".gz", "");
          Reading reading =
              new Reading(
                  tokens.equals("SUBWORDS") ? 260 : 5,
                  Reading.Tokens.valueOf(tokens),
                  "text",
                  true,
                  Reading.Listing.GIT);
          var _ =
              reading.isRaw()
                  ? RawText.read(book, reading).tokenize(reading)
                  : CorpusFolder.load(book, reading);
        });
  }

  static Target records(Path folder) {
    return new Target(
        "tables and conversations",
        List.of(
            sampleOfRows("a.csv", "id,text\n", "1,'a ''b''\nc'\r\n"),
            sampleOfRows("a.csv", "prompt; completion\n", "a; 'b'\n"),
            sampleOfRows("a.tsv", "id\ttext\n", "1\t'a' b\n"),
            sampleOfRows("a.jsonl", "", "{'conversations': [{'from': 'gpt', 'value': 'a'}]}\n"),
            sampleOfRows("a.jsonl", "", "{'instruction': 'a', 'input': null, 'output': 'b'}\n")),
        Set.of(CorpusException.class),
        (name, bytes) -> {
          var _ = CorpusFolder.load(Files.write(folder.resolve(name), bytes), Reading.words(5));
        });
  }

  private static Target.Sample sampleOfRows(String name, String header, String row) {
    return new Target.Sample(
        name, (header + row.repeat(40)).replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  /** The vocabulary of a trained model, its weights and its rules for reading. */
  static Target lexicon(Path run) throws IOException {
    Lexicon lexicon =
        Lexicon.of(
            Subwords.learn("ab ab abc abc".getBytes(StandardCharsets.UTF_8), 300),
            new Reading(0, Reading.Tokens.SUBWORDS, ""),
            new Conventions(List.of("\n"), "\n", false));
    BaseModel model =
        new BaseModel(
            lexicon,
            new WeightSet(Map.of("embedding", new FloatArray(new int[] {2, 3}, new float[6]))));
    model.write(run);
    Path folder = RunFile.BASE.in(run);
    List<Target.Sample> samples = new ArrayList<>();
    for (String name :
        List.of(Lexicon.VOCABULARY_FILE, Lexicon.READING_FILE, TokenizerFile.NAME, "weights.npz")) {
      samples.add(new Target.Sample(name, Files.readAllBytes(folder.resolve(name))));
    }
    return new Target(
        "a model's lexicon",
        samples,
        Set.of(DamagedFileException.class),
        (name, bytes) -> {
          model.write(run);
          Files.write(folder.resolve(name), bytes);
          var _ = BaseModel.read(folder, lexicon.reading());
        });
  }

  private interface FileReader {
    Object read(Path file) throws IOException;
  }

  private static Target file(String name, Path run, FileReader reader) throws IOException {
    Path written = run.resolve(name);
    Path damaged = run.resolve("damaged-" + name);
    return new Target(
        name,
        List.of(new Target.Sample("", Files.readAllBytes(written))),
        Set.of(DamagedFileException.class),
        (kind, bytes) -> {
          Files.write(damaged, bytes);
          var _ = reader.read(damaged);
        });
  }

  /**
   * A checkpoint's manifest and parts. The target saves a mutated part under its new hash, so that
   * the part reaches the parser.
   */
  static Target checkpoint(Path run) throws IOException {
    SearchSchedule search =
        new SearchSchedule(
            new SearchSettings(
                1,
                new SearchSettings.SharedPhase(2, 1, new SearchSettings.LearningRate(1, 1, 1)),
                new SearchSettings.ControllerPhase(1, 1, 80, 0.95f, OptionalInt.of(1), 12),
                new Asynchrony(Schedule.ALTERNATING, 0, 0, 1),
                new MemorySchedule(1, 3, 5, 2, 2, 2),
                new SearchSettings.Candidates(1, 1, 0),
                Budget.NONE),
            true,
            0,
            new Subject(
                Objectives.PERPLEXITY,
                id -> new StreamCursor(id, 0, new float[0]),
                OptionalDouble.empty(),
                Optional.empty(),
                List.of(),
                ResultRules.USUAL,
                new FinalsRules(new FinalsPlan.Limits(1, 0.2f, 8, 1000), Variants.NONE)),
            Optional.empty(),
            ScheduleLog.NONE);
    var _ = search.apply(new SearchEvent.TrainingSampled(CELLS, 1));
    Path manifest;
    try (RunStorage storage = open(run)) {
      manifest =
          storage.save(
              search.snapshot(),
              new PolicySnapshot(3, Map.of("bias", new float[] {1, 2}, "w", new float[0])),
              new BufferSnapshot(4, CELLS),
              new WeightsSnapshot(
                  1,
                  List.of(new BlockValue(CellBlocks.INPUT, 1, new float[] {1, 2})),
                  Map.of(5L, new Outcome.Trained(4.25, 30, 1, CURSOR))),
              false);
    }
    String written = Files.readString(manifest);
    Files.delete(manifest);
    Path checkpoints = run.resolve("checkpoints");
    List<Target.Sample> samples = new ArrayList<>();
    samples.add(new Target.Sample("manifest", written.getBytes(StandardCharsets.UTF_8)));
    Matcher hashes = Pattern.compile("[0-9a-f]{64}").matcher(written);
    while (hashes.find()) {
      samples.add(
          new Target.Sample(
              hashes.group(), Files.readAllBytes(checkpoints.resolve(hashes.group() + ".bin"))));
    }
    return new Target(
        "a search's checkpoint",
        samples,
        Set.of(
            DamagedFileException.class,
            UnfitFilesException.class,
            Identity.ChangedException.class,
            Identity.OtherTextException.class),
        (kind, bytes) -> {
          String hash = hash(bytes);
          Path part = checkpoints.resolve(hash + ".bin");
          boolean isPart = !kind.equals("manifest");
          boolean isNew = isPart && !Files.exists(part);
          if (isNew) {
            Files.write(part, bytes);
          }
          byte[] text =
              isPart ? written.replace(kind, hash).getBytes(StandardCharsets.UTF_8) : bytes;
          Path damaged = checkpoints.resolve("checkpoint-000001-" + hash(text) + ".json");
          Files.write(damaged, text);
          try {
            open(run).close();
          } finally {
            Files.delete(damaged);
            if (isNew) {
              Files.delete(part);
            }
          }
        });
  }

  private static RunStorage open(Path run) throws IOException {
    return RunStorage.open(
        run,
        SEARCH,
        (keys, checkpoint) -> {},
        RecurrentCell.space(2),
        Objectives.PERPLEXITY,
        Map.of(),
        "host",
        InstantSource.fixed(Instant.EPOCH),
        Disk.local(),
        cell -> Optional.empty());
  }

  private static String hash(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }
}
