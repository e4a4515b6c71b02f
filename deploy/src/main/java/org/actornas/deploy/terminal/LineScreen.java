package org.actornas.deploy.terminal;

import java.io.PrintStream;
import java.util.List;
import org.actornas.runs.Summary;
import org.actornas.runs.results.Metric;
import org.actornas.search.lifecycle.Progress;
import org.actornas.search.text.Style;

/**
 * Writes lines to a file or a pipe. Epochs and the summary go to one stream, and the log goes to
 * another.
 */
public final class LineScreen implements Screen {
  private final PrintStream out;
  private final PrintStream err;
  private final Form form;
  private final boolean showsEpochs;
  private final SerialWriter writer = new SerialWriter();
  private String heading = ""; // used only by the writer's thread

  public enum Form {
    /** A table for people. */
    TABLE,
    /** One JSON object per line, for programs. */
    JSON
  }

  /**
   * @param showsEpochs whether to write a line for each epoch, or only the summary
   */
  public LineScreen(PrintStream out, PrintStream err, Form form, boolean showsEpochs) {
    this.out = out;
    this.err = err;
    this.form = form;
    this.showsEpochs = showsEpochs;
  }

  @Override
  public void progress(Progress now) {
    // progress within an epoch is not printed; a line for each epoch is enough
  }

  @Override
  public void epochFinished(Progress end) {
    if (showsEpochs) {
      writer.run(
          () ->
              print(
                  form == Form.JSON ? List.of(JsonView.epoch(end)) : rows(ShownProgress.of(end))));
    }
  }

  private List<String> rows(Progress end) {
    List<Metric> columns = ProgressView.columns(end, Integer.MAX_VALUE);
    String row = ProgressView.row(end, columns);
    String wanted =
        ProgressView.heading(end, columns); // the first result may turn out to be a loss
    List<String> rows =
        wanted.equals(heading) ? List.of(row) : List.of(ProgressView.caption(end), wanted, row);
    heading = wanted;
    return rows;
  }

  @Override
  public void log(String line) {
    writer.run(() -> err.println(line));
  }

  @Override
  public void summary(Summary summary) {
    writer.run(
        () ->
            print(
                form == Form.JSON
                    ? List.of(JsonView.summary(summary))
                    : SummaryView.lines(summary, Style.PLAIN)));
  }

  @Override
  public void nextSteps(Summary summary) {
    if (form == Form.TABLE) {
      writer.run(() -> print(SummaryView.nextSteps(summary, Style.PLAIN)));
    }
  }

  private void print(List<String> lines) {
    lines.forEach(out::println);
    out.flush();
  }

  @Override
  public void close() {
    writer.close();
  }
}
