package org.actornas.protocol.transfer;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;

/**
 * Answers the requests of a {@link FolderCopier} for the {@link LeaderFolder}. All content travels
 * in {@linkplain PieceStream pieces}:
 *
 * <pre>
 * kind         fields                              answer
 * 12 Code                                          the snapshot
 * 13 Deliver   name:UTF node:UTF bytes:int64       a receipt; or nothing, which asks for the files
 *                                                  and is followed by a receipt
 * 16 Text                                          the snapshot of the text
 * </pre>
 */
final class LeaderRequests {
  static final byte CODE = 12;
  static final byte DELIVER = 13;
  static final byte TEXT = 16;

  private LeaderRequests() {}

  static boolean isRequest(Frame.Head message) {
    return message.kind() == CODE || message.kind() == TEXT || message.kind() == DELIVER;
  }

  static void answer(Frame.Head request, FrameChannel frames, LeaderFolder run) throws IOException {
    OutputStream answer = PieceStream.to(frames);
    if (request.kind() == CODE) {
      Files.copy(run.code(), answer);
    } else if (request.kind() == TEXT) {
      Files.copy(run.text(), answer);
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
