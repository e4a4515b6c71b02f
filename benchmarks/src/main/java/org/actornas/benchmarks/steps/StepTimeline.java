package org.actornas.benchmarks.steps;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.actornas.benchmarks.harness.Result;
import org.tensorflow.proto.NodeExecStats;
import org.tensorflow.proto.StepStats;

/**
 * The operations of one traced training step. All times are in nanoseconds since the step began.
 *
 * @param threads how many operations can run at once
 */
record StepTimeline(String title, int threads, List<Span> spans) {
  // the picture's dimensions, in pixels
  private static final int LEFT = 90;
  private static final int BAR_WIDTH = 8;
  private static final int BARS = 80;
  private static final int BAR_HEIGHT = 50;
  private static final int ROW_HEIGHT = 65;
  private static final int LINE_HEIGHT = 20;

  /** The kinds of operations. */
  enum Kind {
    OTHER_PRODUCT("matrix products outside the loops", "#0072b2"),
    FORWARD_PRODUCT("matrix products in the forward loop", "#56b4e9"),
    BACKWARD_PRODUCT("matrix products in the backward loop", "#009e73"),
    SOFTMAX("softmax", "#d55e00"),
    COPY("lists, copies and transpositions", "#e69f00"),
    ARITHMETIC("activations, gates, sums and updates", "#cc79a7"),
    CONTROL("loop control, and time without an operation", "#bbbbbb");

    private static final Set<String> COPIES =
        Set.of(
            "ConcatV2",
            "GatherV2",
            "Pack",
            "ResourceGather",
            "Split",
            "SplitV",
            "Transpose",
            "Unpack");
    private static final Set<String> CONTROLS =
        Set.of(
            "Const", "Enter", "Exit", "LoopCond", "Merge", "NextIteration", "Switch", "_SwitchN");

    private final String text;
    private final String color;

    Kind(String text, String color) {
      this.text = text;
      this.color = color;
    }

    /** Classifies an operation by its label, which has the form {@code name = Type(inputs)}. */
    static Kind of(NodeExecStats operation) {
      String type = operation.getTimelineLabel().replaceFirst(".* = (?:_Mkl)?(\\w+)\\(.*", "$1");
      if (type.contains("MatMul")) {
        if (operation.getNodeName().contains("forward")) {
          return FORWARD_PRODUCT;
        }
        return operation.getNodeName().contains("backward") ? BACKWARD_PRODUCT : OTHER_PRODUCT;
      }
      if (type.equals("Softmax")) {
        return SOFTMAX;
      }
      if (type.contains("TensorList") || type.startsWith("Optional") || COPIES.contains(type)) {
        return COPY;
      }
      return CONTROLS.contains(type) ? CONTROL : ARITHMETIC;
    }
  }

  /** The time in which one operation ran. */
  record Span(Kind kind, long start, long end) {}

  static StepTimeline of(String title, int threads, StepStats trace) {
    List<NodeExecStats> operations =
        trace.getDevStatsList().stream()
            .flatMap(device -> device.getNodeStatsList().stream())
            .toList();
    long begun = operations.stream().mapToLong(NodeExecStats::getAllStartNanos).min().orElseThrow();
    return new StepTimeline(
        title, threads, operations.stream().map(operation -> span(operation, begun)).toList());
  }

  private static Span span(NodeExecStats operation, long begun) {
    long start = operation.getAllStartNanos() - begun;
    return new Span(Kind.of(operation), start, start + operation.getAllEndRelNanos());
  }

  /** Returns the duration of the step. */
  long nanos() {
    return spans.stream().mapToLong(Span::end).max().orElseThrow();
  }

  /** Returns each kind's share of all threads' time in an interval, in the order of the kinds. */
  Map<Kind, Double> shares(long from, long to) {
    Map<Kind, Double> shares = new EnumMap<>(Kind.class);
    for (Kind kind : Kind.values()) {
      shares.put(kind, kind == Kind.CONTROL ? 1.0 : 0.0);
    }
    for (Span span : spans) {
      long overlap = Math.max(0, Math.min(to, span.end()) - Math.max(from, span.start()));
      double share = (double) overlap / (threads * (to - from));
      shares.merge(span.kind(), share, Double::sum);
      shares.merge(Kind.CONTROL, -share, Double::sum);
    }
    return shares;
  }

  /** Returns the shares of the whole step as a row of a table. */
  Result result() {
    Result result =
        Result.of("Where a traced training step spends its time", title)
            .with("seconds", nanos() / 1e9)
            .with("operations", spans.size());
    shares(0, nanos()).forEach((kind, share) -> result.with(kind.text + " %", 100 * share));
    return result;
  }

  /** Draws one row of stacked bars for each step, and a legend. */
  static String svg(List<StepTimeline> steps) {
    StringBuilder body = new StringBuilder();
    int top = 10;
    for (StepTimeline step : steps) {
      step.draw(body, top);
      top += ROW_HEIGHT;
    }
    for (Kind kind : Kind.values()) {
      body.append(
          String.format(
              Locale.ROOT, "<path fill=\"%s\" d=\"M%d %dh14v14h-14z\"/>", kind.color, LEFT, top));
      body.append(text(LEFT + 20, top + 12, kind.text));
      top += LINE_HEIGHT;
    }
    return String.format(
        Locale.ROOT,
        """
        <svg xmlns="http://www.w3.org/2000/svg" width="820" height="%d" font-family="sans-serif" font-size="13">
        <title>Timeline of one training step at each size</title>
        <rect width="100%%" height="100%%" fill="white"/>
        %s</svg>
        """,
        top + 5,
        body);
  }

  private void draw(StringBuilder svg, int top) {
    long nanos = nanos();
    svg.append(text(10, top + 30, title));
    svg.append(
        text(
            LEFT + BARS * BAR_WIDTH + 10,
            top + 30,
            String.format(Locale.ROOT, "%,.0f ms", nanos / 1e6)));
    List<Map<Kind, Double>> bars =
        IntStream.range(0, BARS)
            .mapToObj(bar -> shares(bar * nanos / BARS, (bar + 1) * nanos / BARS))
            .toList();
    // Each kind fills the area above the kinds before it, and the later kinds paint over it.
    double[] below = new double[BARS];
    for (Kind kind : Kind.values()) {
      svg.append(String.format(Locale.ROOT, "<path fill=\"%s\" d=\"M%d %d", kind.color, LEFT, top));
      for (int bar = 0; bar < BARS; bar++) {
        long y = top + Math.round(BAR_HEIGHT * Math.max(0, 1 - below[bar]));
        svg.append("V" + y + "h" + BAR_WIDTH);
        below[bar] += bars.get(bar).getOrDefault(kind, 0.0);
      }
      svg.append(String.format(Locale.ROOT, "V%dz\"/>\n", top));
    }
  }

  private static String text(int x, int y, String text) {
    return String.format(Locale.ROOT, "<text x=\"%d\" y=\"%d\">%s</text>\n", x, y, text);
  }
}
