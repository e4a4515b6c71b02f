package org.actornas.languagemodel.inference;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.stream.Collectors;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.cell.LookupPart;
import org.actornas.languagemodel.cell.PartModel;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.ArchitectureJson;
import org.actornas.languagemodel.form.ArchitectureText;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.text.corpus.TextIndex;
import org.actornas.text.file.TextFile;
import org.tensorflow.Signature;
import org.tensorflow.proto.MetaGraphDef;
import org.tensorflow.proto.NodeDef;
import org.tensorflow.proto.SavedModel;
import org.tensorflow.proto.TensorProto;

/**
 * The numbers of an exported model. They come from the constants of its SavedModel, which is the
 * only file that has all of them in every release. The stored graph never runs.
 *
 * @param index empty unless the model has a lookup
 */
record ModelFile(
    CellShape shape, WeightSet weights, float maxHiddenNorm, Optional<TextIndex> index) {
  /**
   * Reads the model of a folder.
   *
   * @throws DamagedFileException if a file is incomplete, or belongs to another model
   */
  static ModelFile read(Path folder) throws IOException {
    Path file = folder.resolve(ExportedModel.GRAPH_FILE);
    ArchitectureJson architecture =
        architecture(folder.resolve(RunFile.BEST_ARCHITECTURE.fileName()));
    try (InputStream in = Files.newInputStream(file)) {
      return of(SavedModel.parseFrom(in).getMetaGraphs(0), architecture);
    } catch (InvalidProtocolBufferException | IndexOutOfBoundsException e) {
      throw new DamagedFileException(file, "it is incomplete, or is not a model that nas wrote", e);
    } catch (IllegalArgumentException | NoSuchElementException e) {
      throw new DamagedFileException(
          folder,
          "its architecture.json is missing, or does not describe " + ExportedModel.GRAPH_FILE,
          e);
    }
  }

  /** A plain LSTM may lack the file. */
  private static ArchitectureJson architecture(Path file) throws IOException {
    try {
      return Files.exists(file)
          ? ArchitectureJson.parse(TextFile.read(file))
          : new ArchitectureJson(ArchitectureText.parse("lstm").architecture(), NodeForm.HIGHWAY);
    } catch (InvalidArchitectureException e) {
      throw new DamagedFileException(file, String.valueOf(e.getMessage()), e);
    }
  }

  private static ModelFile of(MetaGraphDef saved, ArchitectureJson architecture) {
    Nodes nodes =
        new Nodes(
            saved.getGraphDef().getNodeList().stream()
                .collect(Collectors.toMap(NodeDef::getName, node -> node)));
    long state =
        saved
            .getSignatureDefOrThrow(Signature.DEFAULT_KEY)
            .getInputsOrThrow(ExportedModel.STATE)
            .getTensorShape()
            .getDim(1)
            .getSize();
    CellShape plain = CellShape.of(architecture, nodes::dimensions);
    WeightsShape sizes = plain.sizes().withMemory(state > PartModel.exportedState(plain.sizes()));
    CellShape shape = new CellShape(plain.cell(), sizes);
    if (state != PartModel.exportedState(sizes)
        || !shape.weights().keySet().containsAll(nodes.partMatrices())) {
      throw new IllegalArgumentException("the graph has other parts");
    }
    return new ModelFile(
        shape,
        shape.collect(one -> nodes.floats(one.name())),
        nodes.maxHiddenNorm(),
        nodes
            .dimensions(LookupPart.TEXT)
            .map(
                any ->
                    new TextIndex(
                        nodes.ints(LookupPart.TEXT),
                        nodes.ints(LookupPart.ORDER),
                        sizes.vocabulary())));
  }

  /**
   * The operations of a graph, by name. TensorFlow packs a constant into bytes, unless it has only
   * one value.
   */
  private record Nodes(Map<String, NodeDef> all) {
    private NodeDef node(String name) {
      return Optional.ofNullable(all.get(name)).orElseThrow();
    }

    private TensorProto constant(String name) {
      return node(name).getAttrOrThrow("value").getTensor();
    }

    private ByteBuffer bytes(String name) {
      return constant(name)
          .getTensorContent()
          .asReadOnlyByteBuffer()
          .order(ByteOrder.LITTLE_ENDIAN);
    }

    Optional<int[]> dimensions(String name) {
      return Optional.of(name)
          .filter(all::containsKey)
          .map(
              any ->
                  constant(name).getTensorShape().getDimList().stream()
                      .mapToInt(one -> (int) one.getSize())
                      .toArray());
    }

    List<String> partMatrices() {
      return all.keySet().stream().filter(name -> name.matches("w_[a-z]+")).toList();
    }

    float[] floats(String name) {
      float[] values = new float[bytes(name).remaining() / Float.BYTES];
      bytes(name).asFloatBuffer().get(values);
      return values.length > 0 ? values : new float[] {constant(name).getFloatVal(0)};
    }

    int[] ints(String name) {
      int[] values = new int[bytes(name).remaining() / Integer.BYTES];
      bytes(name).asIntBuffer().get(values);
      return values;
    }

    /** A cell scales its state by {@code limit * rsqrt(squares)}. An LSTM has no limit. */
    float maxHiddenNorm() {
      return all.values().stream()
          .filter(
              one ->
                  one.getOp().equals("Mul")
                      && all.containsKey(one.getInput(1))
                      && node(one.getInput(1)).getOp().equals("Rsqrt"))
          .map(scaling -> floats(scaling.getInput(0))[0])
          .findAny()
          .orElse(Float.POSITIVE_INFINITY);
    }
  }
}
