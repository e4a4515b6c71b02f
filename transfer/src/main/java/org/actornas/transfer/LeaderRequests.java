package org.actornas.transfer;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;

/**
 * Answers the requests of a {@link FolderCopier} for the {@link LeaderFolder}. All content travels
 * in {@linkplain PieceStream pieces}:
 *
 * <pre>
 * kind         fields                              answer
 * 12 Snapshot  kind:UTF node:UTF                   bytes:int64, and the snapshot
 * 13 Deliver   name:UTF node:UTF bytes:int64       a receipt; or nothing, which asks for the files
 *                                                  and is followed by a receipt
 * </pre>
 */
final class LeaderRequests {
  static final byte SNAPSHOT = 12;
  static final byte DELIVER = 13;

  private LeaderRequests() {}

  static boolean isRequest(Frame.Head message) {
    return message.kind() == SNAPSHOT || message.kind() == DELIVER;
  }

  static void answer(Frame.Head request, FrameChannel frames, LeaderFolder run) throws IOException {
    OutputStream answer = PieceStream.to(frames);
    if (request.kind() == SNAPSHOT) {
      DataInputStream fields = new DataInputStream(new ByteArrayInputStream(request.fields()));
      run.send(
          fields.readUTF(),
          fields.readUTF(),
          bytes -> {
            new DataOutputStream(answer).writeLong(bytes);
            return answer;
          });
    } else {
      LeaderFolder.Receipt receipt =
          run.receive(
              delivery(request.fields()),
              into -> {
                PieceStream.end(frames);
                FolderArchive.read(PieceStream.from(frames, () -> {}), into);
              });
      answer.write(receipt.name().getBytes(StandardCharsets.UTF_8));
    }
    answer.close(); // only after success, because it marks the answer as complete
  }

  static byte[] fields(LeaderFolder.Delivery delivery) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream fields = new DataOutputStream(bytes);
    fields.writeUTF(delivery.evaluation());
    fields.writeUTF(delivery.node());
    fields.writeLong(delivery.bytes());
    return bytes.toByteArray();
  }

  private static LeaderFolder.Delivery delivery(byte[] bytes) throws IOException {
    DataInputStream fields = new DataInputStream(new ByteArrayInputStream(bytes));
    String name = fields.readUTF();
    if (!name.matches(FolderCopies.EVALUATION + "|program-\\d{1,9}")) {
      throw new ProtocolException("no evaluation is called " + name);
    }
    return new LeaderFolder.Delivery(fields.readUTF(), name, fields.readLong());
  }
}
