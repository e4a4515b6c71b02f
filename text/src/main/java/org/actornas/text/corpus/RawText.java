package org.actornas.text.corpus;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.actornas.runs.TextFiles;
import org.actornas.text.chat.Turn;
import org.actornas.text.document.Documents;
import org.actornas.text.document.Passages;
import org.actornas.text.subword.Subwords;

/** The three splits of a text as it was written, before subwords are learned from it. */
public final class RawText {
  /** A shorter text cannot even be split. Most settings need much more. */
  private static final int LEAST_BYTES = 2000;

  private final String name;
  private final List<byte[]> splits;
  private final String description;
  private final List<String> doubts;
  private final TextFiles files;
  private final boolean hasConversations;

  /**
   * @param splits UTF-8, in the order of {@link Split}
   * @param description says what was read
   */
  private RawText(
      String name,
      List<byte[]> splits,
      String description,
      List<String> doubts,
      TextFiles files,
      boolean hasConversations) {
    this.hasConversations = hasConversations;
    this.files = files;
    this.name = name;
    this.splits = splits;
    this.description = description;
    this.doubts = doubts;
  }

  /**
   * Reads a file, or all texts in a folder. If the folder has {@linkplain SplitFiles one file per
   * split}, only these are read.
   *
   * @throws CorpusException if there is no text that can be read, or too little
   */
  public static RawText read(Path path, Reading reading) {
    RawText text = split(path, reading);
    if (text.hasConversations && !Conventions.hasChat(text.text(Split.TRAIN))) {
      reading.reject(
          "The conversations of %s lack the role 'user' or 'assistant', so the model could not chat. Rename the role that asks to 'user', and the one that answers to 'assistant'."
              .formatted(text.name));
    }
    return reading.splits() == Reading.Splits.DISTINCT ? text.withoutCopies() : text;
  }

  private RawText withoutCopies() {
    byte[] train = text(Split.TRAIN);
    Copies copies =
        Copies.inTraining(
            name, Lines.of(train), Lines.of(text(Split.VALID)), Lines.of(text(Split.TEST)));
    return new RawText(
        name,
        List.of(copies.removedFrom(train), text(Split.VALID), text(Split.TEST)),
        description + copies.sentence(),
        doubts,
        files,
        hasConversations);
  }

  private static RawText split(Path path, Reading reading) {
    requireExists(path);
    String name = CorpusFolder.nameOf(path);
    if (!Files.isDirectory(path)) {
      List<String> doubts = new ArrayList<>();
      RawFile.Content text = RawFile.named(SplitFiles.of(path).get(0), reading, doubts::add);
      text.misreading().ifPresent(reading::reject);
      return of(
          name,
          List.of(text.bytes()),
          "",
          doubts,
          new TextFiles(path, List.of(path)),
          text.hasConversations());
    }
    if (SplitFiles.areIn(path, reading)) {
      return ofSplitFiles(path, reading);
    }
    TextFolder folder = TextFolder.read(path, reading);
    SplitFiles.joinedSplits(path).ifPresent(reading::reject);
    return of(
        name,
        folder.texts(),
        folder.omissions(),
        folder.doubts(),
        new TextFiles(path, folder.files().stream().map(path::resolve).toList()),
        folder.hasConversations());
  }

  /**
   * Passes the records of a table or of JSON, or the lines of another file, to {@code rows}. The
   * text of a conversation comes with its messages.
   *
   * @param field the column or the field that has the text
   * @param option the option that names the field, for advice
   * @return whether the rows are records
   * @throws CorpusException if the text cannot be read or decoded
   */
  public static boolean forEachRow(
      Path path,
      String field,
      String option,
      Consumer<String> doubts,
      BiConsumer<String, List<Turn>> rows) {
    Reading reading = new Reading(0, Reading.Tokens.SUBWORDS, field);
    Consumer<String> advised = doubt -> doubts.accept(doubt.replace(Text.FIELD_OPTION, option));
    requireExists(path);
    try {
      return RawFile.forEachRow(path, reading, advised, rows);
    } catch (IOException e) {
      throw CorpusException.unreadable(path.toString(), e);
    } catch (CorpusException e) {
      throw new CorpusException(
          String.valueOf(e.getMessage()).replace(Text.FIELD_OPTION, option), e);
    }
  }

  /** Lists the files that {@link #read} takes its text from, in their order. */
  public static List<Path> files(Path path, Reading reading) {
    requireExists(path);
    return Files.isDirectory(path) && !SplitFiles.areIn(path, reading)
        ? TextFolder.read(path, reading).files().stream().map(path::resolve).toList()
        : SplitFiles.of(path);
  }

  /**
   * Checks a path without reading it.
   *
   * @throws CorpusException if there is no such file or folder
   */
  public static void requireExists(Path path) {
    if (!Files.exists(path)) {
      throw new CorpusException(
          path
              + " does not exist. Name a text file, or a folder of such files. If the text of a run has moved, name its new place with --text.");
    }
  }

  static RawText of(
      String name,
      List<byte[]> files,
      String omissions,
      List<String> doubts,
      TextFiles paths,
      boolean hasConversations) {
    long bytes = files.stream().mapToLong(file -> file.length).sum();
    if (bytes < LEAST_BYTES) {
      throw new CorpusException(
              String.format(
                  Locale.ROOT,
                  "%s has only %,d bytes of text. It needs at least 2,000, and a useful model about 50,000.%s",
                  name,
                  bytes,
                  omissions))
          .with(Misreadings.joined(doubts));
    }
    List<byte[]> splits = Passages.split(files);
    String from =
        files.size() == 1 ? "" : String.format(Locale.ROOT, " of %,d files", files.size());
    return new RawText(
        name,
        splits,
        "Read %s%s.%s".formatted(sizes(splits), from, omissions),
        doubts,
        paths,
        hasConversations);
  }

  private static RawText ofSplitFiles(Path folder, Reading reading) {
    List<Path> files = SplitFiles.of(folder);
    List<String> doubts = new ArrayList<>();
    List<RawFile.Content> contents =
        files.stream().map(file -> RawFile.named(file, reading, doubts::add)).toList();
    List<byte[]> splits = contents.stream().map(RawFile.Content::bytes).toList();
    List<String> names = files.stream().map(file -> String.valueOf(file.getFileName())).toList();
    SplitFiles.unreadParts(folder, files).ifPresent(reading::reject);
    contents.getFirst().misreading().ifPresent(reading::reject);
    if (splits.stream().map(ByteBuffer::wrap).distinct().count() < splits.size()) {
      doubts.addFirst(
          "Two of %s are the same text, so the scores are too good."
              .formatted(String.join(", ", names)));
    }
    return new RawText(
        CorpusFolder.nameOf(folder),
        splits,
        "Read %s of %s, and no other file.".formatted(sizes(splits), String.join(" / ", names)),
        doubts,
        new TextFiles(folder, files),
        contents.get(0).hasConversations());
  }

  private static String sizes(List<byte[]> splits) {
    return String.format(
        Locale.ROOT,
        "%,d / %,d / %,d bytes (train / valid / test)",
        splits.get(0).length,
        splits.get(1).length,
        splits.get(2).length);
  }

  /** The length of a split. */
  public int bytes(Split split) {
    return text(split).length;
  }

  private byte[] text(Split split) {
    return splits.get(List.of(Split.values()).indexOf(split));
  }

  /** Learns subwords from the training split, and turns all splits into them. */
  public Corpus tokenize(Reading reading) {
    return tokenize(reading, Subwords.learn(text(Split.TRAIN), reading.maxVocabulary()));
  }

  /** Turns all splits into given subwords. */
  public Corpus tokenize(Reading reading, Subwords given) {
    int documents = splits.stream().mapToInt(Documents::count).sum();
    Subwords subwords = given.endingDocuments(documents > 0 || given.endsDocuments());
    List<Corpus.Part> parts =
        Stream.of(Split.values())
            .map(
                split ->
                    new Corpus.Part(
                        "the %s split of %s".formatted(split.label(), name),
                        subwords.encode(text(split))))
            .toList();
    Conventions conventions =
        Conventions.of(text(Split.TRAIN), hasConversations || !reading.isComplete());
    Lexicon lexicon = Lexicon.of(subwords, reading, conventions);
    String ends =
        documents > 1 ? String.format(Locale.ROOT, " The text has %,d documents.", documents) : "";
    return new Corpus(
        name, lexicon, parts, Misreadings.joined(doubts), Optional.of(description + ends), files);
  }
}
