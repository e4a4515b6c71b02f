package org.actornas.programs.supernet;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.actornas.protocol.weights.BlockName;

/** The file with a finalist's trained blocks. Each has its name, its length and its values. */
final class BlockFile {

  private BlockFile() {}

  static void write(Path file, Map<BlockName, float[]> blocks, Runnable progress)
      throws IOException {
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      out.writeInt(blocks.size());
      for (Map.Entry<BlockName, float[]> block : blocks.entrySet()) {
        out.writeUTF(block.getKey().text());
        out.writeLong(BlockBytes.size(block.getValue(), false));
        BlockBytes.write(
            block.getValue(),
            false,
            piece -> out.write(piece.array(), piece.arrayOffset(), piece.limit()));
        progress.run();
      }
    }
  }

  static Map<BlockName, float[]> read(Path file, Runnable progress) throws IOException {
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      Map<BlockName, float[]> blocks = new TreeMap<>();
      for (int left = in.readInt(); left > 0; left--) {
        blocks.put(
            new BlockName(in.readUTF()),
            BlockBytes.read(
                in.readLong(),
                false,
                piece -> in.readFully(piece.array(), piece.arrayOffset(), piece.limit())));
        progress.run();
      }
      return blocks;
    }
  }
}
