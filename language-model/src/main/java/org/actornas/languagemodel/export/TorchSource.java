package org.actornas.languagemodel.export;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.actornas.languagemodel.cell.PartModel;
import org.actornas.languagemodel.cell.ResidualLayer;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.Activation;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.ops.WeightSpec;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.runs.json.JsonText;
import org.actornas.text.corpus.Conversation;

/** Writes {@code model.py}: a PyTorch module with the equations of one cell, node by node. */
final class TorchSource {
  private static final String TEMPLATE = "model.py.template";

  /**
   * The variable with the tokens that a part reads, and the start of those that the state holds.
   */
  private static final Map<PartKind, List<String>> TOKENS =
      Map.of(
          PartKind.COPYING,
          List.of("text", "-REMEMBERED"),
          PartKind.LOOKUP,
          List.of("latest", "-EARLIER"));

  private static final String MASS =
      "\n        shares = shares / (shares[..., :1] + 1e-30)  # the lookup normalizes them";

  /** Keeps a sum within the 88 columns that Python's formatters allow. */
  private static final int TERMS_PER_LINE = 11;

  private final RecurrentCell cell;
  private final WeightsShape sizes;
  private final List<PartModel.Torch> parts;
  private final Map<PartKind, Integer> remembered;
  private final Map<String, int[]> data;
  private final float maxHiddenNorm;

  /**
   * @param maxHiddenNorm infinity for no limit
   * @param data the arrays besides the weights
   */
  TorchSource(CellShape shape, float maxHiddenNorm, Map<String, int[]> data) {
    this.data = data;
    this.cell = shape.cell();
    this.sizes = shape.sizes();
    this.parts =
        sizes.parts().sizes().entrySet().stream()
            .map(part -> PartModel.of(part.getKey()).torch(part.getValue()))
            .toList();
    this.remembered = PartModel.remembered(sizes.parts());
    this.maxHiddenNorm = maxHiddenNorm;
  }

  String text() throws IOException {
    StringBuilder end = new StringBuilder(methodBody(prediction()));
    for (PartModel.Torch part : parts) {
      for (String template : part.templates()) {
        end.append('\n').append(resource(template).stripTrailing());
      }
    }
    String text =
        resource(TEMPLATE)
            .replace("@AFTER_ANSWER@", JsonText.write(Conversation.AFTER_ANSWER).replace(",", ", "))
            .replace("@CONSTANTS@", String.join("\n", constants()))
            .replace("@WEIGHTS@", methodBody(weights()))
            .replace("@CELL@", methodBody(equations()))
            .replace("@SPLIT@", remembered.isEmpty() ? "" : "\n" + methodBody(splitState()))
            .replace("@OUTPUT@", String.join("\n" + " ".repeat(12), output()))
            .replace("@PROJECTION@", sizes.projected() ? " @ self.projection" : "")
            .replace("@DECODER@", sizes.tied() ? "embedding" : "decoder")
            .replace("@RETURN@", end)
            .replace("@MASS@", sizes.parts().hasLookup() ? MASS : "");
    return text.replace("@EQUATIONS@", "%08x".formatted(text.hashCode()));
  }

  /** Takes the tokens of each part from the end of the state. */
  private List<String> splitState() {
    List<String> lines = new ArrayList<>();
    for (PartKind part : remembered.keySet()) {
      lines.addAll(
          0,
          List.of(
              ofTokens(part, "%s = torch.cat([state[:, %s:].long(), tokens + 1], dim=1)"),
              ofTokens(part, "state = state[:, :%2$s]")));
    }
    return lines;
  }

  private static String ofTokens(PartKind part, String code) {
    return code.formatted(Objects.requireNonNull(TOKENS.get(part)).toArray());
  }

  private List<String> output() {
    List<String> lines = new ArrayList<>();
    String result = through(PartModel.Place.OUTPUT, "state[:, :HIDDEN]", "output", lines);
    lines.add("states.append(%s)".formatted(result));
    return lines;
  }

  /**
   * Adds a line for each part at a place, which assigns its result to a variable. Returns the
   * expression for the last result.
   */
  private String through(PartModel.Place place, String value, String variable, List<String> lines) {
    String result = value;
    for (PartModel.Torch part : parts) {
      if (part.place() == place) {
        lines.add(variable + " = " + part.expression().formatted(result));
        result = variable;
      }
    }
    return result;
  }

  private List<String> prediction() {
    List<String> lines = new ArrayList<>();
    String result =
        through(PartModel.Place.PREDICTION, "logits.log_softmax(dim=-1)", "mixed", lines);
    String state = "state";
    for (PartKind part : remembered.keySet()) {
      if (!state.equals("state")) {
        lines.add("state = " + state);
      }
      state = ofTokens(part, "torch.cat([state, %s[:, %s:]], dim=1)");
    }
    lines.add("return %s, %s".formatted(result, state));
    return lines;
  }

  static String resource(String name) throws IOException {
    try (InputStream in =
        Objects.requireNonNull(TorchSource.class.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static String methodBody(List<String> lines) {
    return String.join("\n", lines).indent(8).stripTrailing();
  }

  private List<String> constants() {
    List<String> lines = new ArrayList<>();
    lines.add("VOCABULARY = " + sizes.vocabulary());
    lines.add("EMBEDDING = " + sizes.embedding());
    lines.add("HIDDEN = " + sizes.hidden());
    lines.add("STATE = " + PartModel.exportedState(sizes));
    lines.add("REMEMBERED = " + remembered.getOrDefault(PartKind.COPYING, 0));
    parts.forEach(part -> lines.addAll(part.constants()));
    if (Float.isFinite(maxHiddenNorm) && (!sizes.isLstm() || sizes.layerUnits() > 0)) {
      lines.add("MAX_HIDDEN_NORM = " + maxHiddenNorm);
    }
    return lines;
  }

  private List<String> weights() {
    String columns =
        sizes.isLstm()
            ? "4 * HIDDEN"
            : sizes.nodeForm() == NodeForm.HIGHWAY ? "2 * HIDDEN" : "HIDDEN";
    List<String> lines = new ArrayList<>();
    lines.add("self.embedding = matrix(VOCABULARY, EMBEDDING)");
    lines.add("self.w_input = matrix(EMBEDDING, %s)".formatted(columns));
    lines.add("self.b_input = nn.Parameter(torch.zeros(%s))".formatted(columns));
    lines.add("self.w_recurrent = matrix(HIDDEN, %s)".formatted(columns));
    for (int node = 1; node < sizes.nodes(); node++) {
      lines.add("self.edge_%s = matrix(HIDDEN, %s)".formatted(node, columns));
    }
    if (!sizes.tied()) {
      lines.add("self.decoder = matrix(VOCABULARY, HIDDEN)");
    }
    if (sizes.projected()) {
      lines.add("self.projection = matrix(HIDDEN, EMBEDDING)");
    }
    data.forEach(
        (name, values) ->
            lines.add(
                "self.register_buffer(\"%s\", torch.zeros(%s, dtype=torch.int32))"
                    .formatted(name, values.length)));
    for (WeightSpec one : new CellShape(cell, sizes).partWeights()) {
      lines.add(
          one.role() == WeightSpec.Role.BIAS
              ? "self.%s = nn.Parameter(torch.zeros(%s))".formatted(one.name(), one.columns())
              : "self.%s = matrix(%s, %s)".formatted(one.name(), one.rows(), one.columns()));
    }
    lines.add("self.softmax_bias = nn.Parameter(torch.zeros(VOCABULARY))");
    return lines;
  }

  private List<String> equations() {
    List<String> lines = new ArrayList<>();
    if (sizes.layerUnits() > 0) {
      lines.add("state, memory, layer = state.tensor_split([HIDDEN, 2 * HIDDEN], dim=-1)");
    } else if (sizes.state() > sizes.hidden()) {
      lines.add("state, memory = torch.chunk(state, 2, dim=-1)");
    }
    String read = through(PartModel.Place.STATE, "state", "gated", lines);
    lines.add("z = x @ self.w_input + self.b_input + %s @ self.w_recurrent".formatted(read));
    if (sizes.isLstm()) {
      lines.add("write, keep, update, read = torch.chunk(z, 4, dim=-1)");
      lines.add("memory = keep.sigmoid() * memory + write.sigmoid() * update.tanh()");
      if (sizes.layerUnits() == 0) {
        lines.add("return torch.cat([read.sigmoid() * memory.tanh(), memory], dim=-1)");
        return lines;
      }
      lines.add("state = read.sigmoid() * memory.tanh()");
      lines.add("z = state @ self.layer_input + self.layer_bias + layer @ self.layer_recurrent");
    }
    if (nodeForm() == NodeForm.HIGHWAY) {
      lines.add("# Each node mixes its input with an update: lerp(a, b, g) = (1 - g) a + g b.");
    }
    for (int node = 0; node < cell.nodes(); node++) {
      lines.addAll(node(node));
    }
    lines.addAll(mean());
    if (Float.isFinite(maxHiddenNorm)) {
      lines.add("norm: Tensor = torch.linalg.vector_norm(output, dim=-1, keepdim=True)");
      lines.add("output = output * (MAX_HIDDEN_NORM / norm.clamp(min=MAX_HIDDEN_NORM))");
    }
    if (sizes.isLstm()) {
      lines.add("return torch.cat([state, memory, output], dim=-1)");
    } else if (sizes.memory()) {
      lines.add("return torch.cat([output, h0], dim=-1)");
    } else {
      lines.add(lines.remove(lines.size() - 1).replace("output =", "return"));
    }
    return lines;
  }

  /** The cell of an LSTM is its residual layer. */
  private NodeForm nodeForm() {
    return sizes.isLstm() ? NodeForm.HIGHWAY : sizes.nodeForm();
  }

  private List<String> node(int node) {
    String previous = sizes.isLstm() ? "layer" : sizes.memory() ? "memory" : "state";
    String parent = node > 0 ? "h" + cell.parent(node) : previous;
    String product =
        node == 0
            ? "z"
            : parent
                + " @ self."
                + (sizes.isLstm() ? ResidualLayer.edge(cell.parent(node), node) : "edge_" + node);
    return switch (nodeForm()) {
      case PLAIN -> List.of("h%s = %s".formatted(node, activated(node, product)));
      case HIGHWAY ->
          List.of(
              "update, gate = torch.chunk(%s, 2, dim=-1)".formatted(product),
              "h%s = torch.lerp(%s, %s, torch.sigmoid(gate))"
                  .formatted(node, parent, activated(node, "update")));
    };
  }

  private String activated(int node, String value) {
    Activation activation = cell.activation(node);
    return activation == Activation.IDENTITY
        ? value
        : "torch.%s(%s)".formatted(activation.label(), value);
  }

  private List<String> mean() {
    List<String> terms = Arrays.stream(cell.averaged()).mapToObj(node -> "h" + node).toList();
    if (terms.size() == 1) {
      return List.of("output = " + terms.get(0));
    }
    List<String> lines = new ArrayList<>();
    for (int from = 0; from < terms.size(); from += TERMS_PER_LINE) {
      List<String> part = terms.subList(from, Math.min(terms.size(), from + TERMS_PER_LINE));
      lines.add((from == 0 ? "total = " : "total += ") + String.join(" + ", part));
    }
    lines.add("output = total / " + terms.size());
    return List.copyOf(lines);
  }
}
