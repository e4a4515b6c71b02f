package org.actornas.languagemodel.inference;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.actornas.text.corpus.TextLines;
import org.actornas.text.corpus.TextLines.Line;

/**
 * Scores the lines of a stream in batches, and never waits for input while a line is without its
 * score.
 */
public final class ArrivingLines {
  private static final int MOST_LINES = 4096;
  private static final int MOST_CHARACTERS = 1 << 19;

  private final ExportedModel model;
  private final BiConsumer<List<Line>, List<ScoredText>> reader;
  private final List<Line> waiting = new ArrayList<>();
  private long characters;
  private TextScore total = TextScore.EMPTY;

  /**
   * @param reader receives each batch with its scores, in the order of the text
   */
  public ArrivingLines(ExportedModel model, BiConsumer<List<Line>, List<ScoredText>> reader) {
    this.model = model;
    this.reader = reader;
  }

  /**
   * Scores all lines, and returns their sum. The lines before an invalid one get their scores too.
   */
  public TextScore score(TextLines text, InputStream source) {
    InputStream watched =
        new FilterInputStream(source) {
          @Override
          public int read(byte[] bytes, int offset, int length) throws IOException {
            if (available() == 0) {
              flush();
            }
            return super.read(bytes, offset, length);
          }
        };
    try {
      text.read(watched, this::add);
    } finally {
      flush();
    }
    return total;
  }

  private void add(Line line) {
    waiting.add(line);
    characters += line.text().length();
    if (waiting.size() == MOST_LINES || characters >= MOST_CHARACTERS) {
      flush();
    }
  }

  private void flush() {
    List<Line> lines = List.copyOf(waiting);
    waiting.clear();
    characters = 0;
    if (!lines.isEmpty()) {
      List<ScoredText> scores = LineScores.of(model, lines.stream().map(Line::text).toList());
      total = scores.stream().map(ScoredText::total).reduce(total, TextScore::plus);
      reader.accept(lines, scores);
    }
  }
}
