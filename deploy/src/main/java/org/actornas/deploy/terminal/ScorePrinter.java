package org.actornas.deploy.terminal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.actornas.languagemodel.inference.LineScores;
import org.actornas.languagemodel.inference.ScoredText;
import org.actornas.languagemodel.inference.TextScore;
import org.actornas.languagemodel.training.BitsPerByte;
import org.actornas.text.corpus.Lexicon;
import org.actornas.text.corpus.TextLines.Line;

/** Prints the results of {@code nas score}. */
public final class ScorePrinter {
  private final PrintWriter console;
  private final Consumer<String> warnings;
  private final Lexicon lexicon;
  private final boolean json;
  private final boolean perToken;
  private boolean hasWarnedOfNumbers;

  public ScorePrinter(
      PrintWriter console,
      Consumer<String> warnings,
      Lexicon lexicon,
      boolean json,
      boolean perToken) {
    this.console = console;
    this.warnings = warnings;
    this.lexicon = lexicon;
    this.json = json;
    this.perToken = perToken;
  }

  /** Prints the score of a whole text. */
  public void text(ScoredText text) {
    if (!perToken) {
      summary(text.total());
      return;
    }
    if (json) {
      console.println(text.json("summary", true));
    } else {
      console.println("log_probability\ttoken");
      tokens("", text);
      console.flush();
    }
    warnOfSkipped(text.total());
  }

  /**
   * Prints the scores of some further lines.
   *
   * @throws CancellationException if nobody reads them
   */
  public void lines(List<Line> lines, List<ScoredText> scores) {
    if (!json && lines.get(0).number() == 1) {
      console.println(
          perToken
              ? "line\tlog_probability\ttoken"
              : "line\tperplexity\tlog_probability\ttokens\tunknown\ttext");
    }
    for (int i = 0; i < lines.size(); i++) {
      line(lines.get(i), scores.get(i));
    }
    if (console.checkError()) { // also flushes
      throw new CancellationException();
    }
  }

  private void line(Line line, ScoredText scored) {

    if (json) {
      ObjectNode keys = scored.lineJson(line.number(), line.text(), perToken);
      console.print((line.record() == 0 ? keys : keys.put("record", line.record())) + "\n");
      return;
    }
    if (line.record() > 0 && line.record() != line.number() && !hasWarnedOfNumbers) {
      hasWarnedOfNumbers = true;
      warnings.accept(
          "record %d has several lines, so the numbers of lines and records differ. --json prints both."
              .formatted(line.record()));
    }
    TextScore score = scored.total();
    if (perToken) {
      tokens(line.number() + "\t", scored);
    } else {
      console.print(
          "%d\t%.2f\t%.3f\t%d\t%d\t%s%n"
              .formatted(
                  line.number(),
                  score.perplexity(),
                  score.logProbability(),
                  score.tokens(),
                  score.unknownWords(),
                  LineScores.shown(lexicon, line.text()).replace('\t', ' ').replace('\r', ' ')));
    }
  }

  /** Quotes each token as JSON does, so that its white space shows. */
  private void tokens(String before, ScoredText text) {
    text.tokens()
        .forEach(
            one ->
                console.print(
                    "%s%.3f\t%s%n"
                        .formatted(before, one.logProbability(), TextNode.valueOf(one.text()))));
  }

  /** Ends the lines. A table has no row for their sum. */
  public void endLines(TextScore total) {
    if (json) {
      summary(total);
    } else {
      warnOfSkipped(total);
    }
  }

  public void summary(TextScore score) {
    List<String> perplexity = List.of("perplexity", "%.2f".formatted(score.perplexity()));
    List<String> tokens = List.of("tokens scored", "%,d".formatted(score.tokens()));
    if (json) {
      console.println(score.json("summary"));
    } else {
      TextTable.lines(
              lexicon.reading().isRaw()
                  ? List.of(
                      perplexity,
                      List.of("bits per byte", BitsPerByte.text(score.bitsPerByte())),
                      tokens)
                  : List.of(
                      perplexity, tokens, List.of("unknown " + lexicon.units(), unknown(score))))
          .forEach(console::println);
    }
    warnOfSkipped(score);
  }

  private void warnOfSkipped(TextScore score) {
    if (lexicon.skipsUnknown() && score.unknownWords() > 0) {
      warnings.accept(
          "the model has no <unk>, so it skipped the unknown %s: %s."
              .formatted(lexicon.units(), unknown(score)));
    }
  }

  private static String unknown(TextScore score) {
    return "%.1f %% (%,d of %,d)"
        .formatted(100 * score.unknownShare(), score.unknownWords(), score.words());
  }
}
