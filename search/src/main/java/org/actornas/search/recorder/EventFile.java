package org.actornas.search.recorder;

import com.google.protobuf.ByteString;
import com.google.protobuf.Value;
import java.awt.image.BufferedImage;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import javax.imageio.ImageIO;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.GrowingFile;
import org.actornas.protocol.wire.HParamsPluginData;
import org.actornas.protocol.wire.SessionStartInfo;
import org.tensorflow.proto.DataType;
import org.tensorflow.proto.Event;
import org.tensorflow.proto.HistogramProto;
import org.tensorflow.proto.Summary;
import org.tensorflow.proto.SummaryMetadata;
import org.tensorflow.proto.TensorProto;
import org.tensorflow.proto.TensorShapeProto;

/**
 * Writes an event file for TensorBoard. Its name is {@code events.out.tfevents.<seconds>.<host>},
 * followed by a number if that name is taken. Not thread-safe.
 */
public final class EventFile implements Closeable {
  private static final String NAME = "events.out.tfevents.";
  private static final String VERSION = "brain.Event:2";
  private static final int BUCKETS = 30;

  /** The tag under which TensorBoard looks for the settings of a run. */
  private static final String SETTINGS = "_hparams_/session_start_info";

  private final Path path;
  private final InstantSource clock;
  private final GrowingFile file;

  private EventFile(Path path, InstantSource clock, GrowingFile file) {
    this.path = path;
    this.clock = clock;
    this.file = file;
    write(Event.newBuilder().setFileVersion(VERSION));
  }

  /**
   * Creates a file. TensorBoard shows all files of a folder as one run.
   *
   * @param folder the destination folder, which is created if it does not exist
   * @param host the name of this machine. Characters that are unusual in file names become {@code
   *     _}.
   * @param clock the source of the timestamps for the file name and the events
   */
  public static EventFile create(Path folder, String host, InstantSource clock) throws IOException {
    return create(folder, host, clock, FileChanges.unfenced());
  }

  /** Creates a file in a folder that only the current leader may change. */
  static EventFile create(Path folder, String host, InstantSource clock, FileChanges changes)
      throws IOException {
    Files.createDirectories(folder);
    String name =
        String.format(
            Locale.ROOT,
            NAME + "%010d.%s",
            clock.instant().getEpochSecond(),
            host.replaceAll("[^A-Za-z0-9.-]", "_"));
    Path path = folder.resolve(name);
    for (int number = 1; Files.exists(path); number++) {
      path = folder.resolve(name + "." + number);
    }
    String free = path.getFileName().toString();
    EventFile file = new EventFile(path, clock, changes.create(folder, () -> free, out -> {}));
    file.flush();
    return file;
  }

  static boolean isOne(Path file) {
    return file.getFileName().toString().startsWith(NAME);
  }

  public Path path() {
    return path;
  }

  /**
   * Writes one point for each of several curves.
   *
   * @param step the position on the x-axis
   * @param values the value of each curve, by its tag, such as {@code epoch/mean_reward}.
   *     TensorBoard groups curves by the part before the slash. NaN values are skipped.
   */
  public void scalars(long step, Map<String, Double> values) {
    Summary.Builder summary = Summary.newBuilder();
    values.forEach(
        (tag, value) -> {
          if (!value.isNaN()) {
            summary.addValue(
                Summary.Value.newBuilder().setTag(tag).setSimpleValue(value.floatValue()));
          }
        });
    write(Event.newBuilder().setStep(step).setSummary(summary));
  }

  /**
   * Writes the distribution of values in 30 buckets of equal width. Values that are not finite are
   * left out. If no value is finite, nothing is written.
   *
   * @param step the position on the x-axis
   * @param tag a name such as {@code epoch/rewards}
   */
  public void histogram(long step, String tag, double[] values) {
    double[] finite = Arrays.stream(values).filter(Double::isFinite).toArray();
    if (finite.length == 0) {
      return;
    }
    write(
        Event.newBuilder()
            .setStep(step)
            .setSummary(
                Summary.newBuilder()
                    .addValue(Summary.Value.newBuilder().setTag(tag).setHisto(histogram(finite)))));
  }

  /**
   * Writes a text, which TensorBoard shows as Markdown.
   *
   * @param step the position on the x-axis
   * @param tag a name such as {@code epoch/best_cell}
   */
  public void text(long step, String tag, String markdown) {
    TensorProto text =
        TensorProto.newBuilder()
            .setDtype(DataType.DT_STRING)
            .setTensorShape(
                TensorShapeProto.newBuilder().addDim(TensorShapeProto.Dim.newBuilder().setSize(1)))
            .addStringVal(ByteString.copyFromUtf8(markdown))
            .build();
    write(Event.newBuilder().setStep(step).setSummary(plugin(tag, "text", ByteString.EMPTY, text)));
  }

  /**
   * Writes a picture.
   *
   * @param step the position on the x-axis
   * @param tag a name such as {@code epoch/best_cell_picture}
   */
  public void image(long step, String tag, BufferedImage image) {
    ByteString.Output png = ByteString.newOutput();
    try {
      ImageIO.write(image, "png", png);
    } catch (IOException e) {
      throw new UncheckedIOException("the output is in memory", e);
    }
    write(
        Event.newBuilder()
            .setStep(step)
            .setSummary(
                Summary.newBuilder()
                    .addValue(
                        Summary.Value.newBuilder()
                            .setTag(tag)
                            .setImage(
                                Summary.Image.newBuilder()
                                    .setWidth(image.getWidth())
                                    .setHeight(image.getHeight())
                                    .setColorspace(image.getColorModel().getNumComponents())
                                    .setEncodedImageString(png.toByteString())))));
  }

  /** Writes the settings of the run. TensorBoard's HParams tab compares runs by their settings. */
  public void settings(Map<String, String> settings) {
    SessionStartInfo.Builder session =
        SessionStartInfo.newBuilder().setStartTimeSecs(seconds(clock.instant()));
    settings.forEach((key, value) -> session.putHparams(key, value(value)));
    TensorProto none =
        TensorProto.newBuilder()
            .setDtype(DataType.DT_FLOAT)
            .setTensorShape(TensorShapeProto.getDefaultInstance())
            .addFloatVal(0)
            .build();
    write(
        Event.newBuilder()
            .setSummary(
                plugin(
                    SETTINGS,
                    "hparams",
                    HParamsPluginData.newBuilder()
                        .setSessionStartInfo(session)
                        .build()
                        .toByteString(),
                    none)));
  }

  private static Value value(String text) {
    try {
      return Value.newBuilder().setNumberValue(Double.parseDouble(text)).build();
    } catch (NumberFormatException e) {
      return Value.newBuilder().setStringValue(text).build();
    }
  }

  /** Builds a summary for a TensorBoard plugin. */
  private static Summary plugin(String tag, String name, ByteString content, TensorProto tensor) {
    return Summary.newBuilder()
        .addValue(
            Summary.Value.newBuilder()
                .setTag(tag)
                .setTensor(tensor)
                .setMetadata(
                    SummaryMetadata.newBuilder()
                        .setPluginData(
                            SummaryMetadata.PluginData.newBuilder()
                                .setPluginName(name)
                                .setContent(content))))
        .build();
  }

  private static HistogramProto histogram(double[] values) {
    double min = Arrays.stream(values).min().orElseThrow();
    double max = Arrays.stream(values).max().orElseThrow();
    int buckets = min < max ? BUCKETS : 1;
    double width = (max - min) / buckets;
    long[] counts = new long[buckets];
    for (double value : values) {
      counts[min < max ? Math.min((int) ((value - min) / width), buckets - 1) : 0]++;
    }
    HistogramProto.Builder histogram =
        HistogramProto.newBuilder()
            .setMin(min)
            .setMax(max)
            .setNum(values.length)
            .setSum(Arrays.stream(values).sum())
            .setSumSquares(Arrays.stream(values).map(value -> value * value).sum());
    for (int bucket = 0; bucket < buckets; bucket++) {
      histogram.addBucketLimit(bucket == buckets - 1 ? max : min + (bucket + 1) * width);
      histogram.addBucket((double) counts[bucket]);
    }
    return histogram.build();
  }

  private void write(Event.Builder event) {
    byte[] record = TfRecord.of(event.setWallTime(seconds(clock.instant())).build().toByteArray());
    file.write(record, 0, record.length);
  }

  /** Seconds since 1970. */
  private static double seconds(Instant time) {
    return time.getEpochSecond() + time.getNano() / 1e9;
  }

  GrowingFile file() {
    return file;
  }

  /** Makes all written events visible to readers. */
  public void flush() throws IOException {
    file.flush();
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
