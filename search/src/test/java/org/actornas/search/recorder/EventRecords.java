package org.actornas.search.recorder;

import com.google.protobuf.InvalidProtocolBufferException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.Event;
import org.tensorflow.types.TInt64;
import org.tensorflow.types.TString;

/** Reads event files with TensorFlow's own reader, which checks the checksums of each record. */
final class EventRecords {
  private EventRecords() {}

  static List<Event> read(Path path) throws InvalidProtocolBufferException {
    try (Graph graph = new Graph();
        Session session = new Session(graph)) {
      Ops tf = Ops.create(graph);
      Operand<?> files = tf.io.fifoQueue(List.of(TString.class));
      Op enqueue = tf.io.queueEnqueue(files, List.of(tf.constant(path.toString())));
      Operand<TInt64> atMost = tf.constant(10_000L);
      Operand<TString> records =
          tf.io.readerReadUpTo(tf.io.tfRecordReader(), files, atMost).values();
      session.runner().addTarget(enqueue).run().close();
      List<Event> events = new ArrayList<>();
      try (Result result = session.runner().fetch(records).run()) {
        for (var record : ((TString) result.get(0)).asBytes().scalars()) {
          events.add(Event.parseFrom(record.getObject()));
        }
      }
      return events;
    }
  }
}
