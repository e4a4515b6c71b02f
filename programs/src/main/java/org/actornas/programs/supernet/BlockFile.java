package org.actornas.programs.supernet;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.TreeMap;
import org.actornas.protocol.weights.BlockName;
import org.actornas.transfer.FolderShelf;

/** The file with a finalist's trained blocks. Each has its name, its length and its values. */
final class BlockFile {

  private BlockFile() {}

  /**
   * Returns the file of these blocks, which can be written once. It lets go of each block that it
   * has written. The map may change in the meantime, but its arrays must not.
   */
  static FolderShelf.Content of(Map<BlockName, float[]> blocks) {
    TreeMap<BlockName, float[]> left = new TreeMap<>(blocks);
    return file -> {
      DataOutputStream out = new DataOutputStream(new BufferedOutputStream(file));
      out.writeInt(left.size());
      for (var block = left.pollFirstEntry(); block != null; block = left.pollFirstEntry()) {
        out.writeUTF(block.getKey().text());
        out.writeLong(BlockBytes.size(block.getValue(), false));
        BlockBytes.write(
            block.getValue(),
            false,
            piece -> out.write(piece.array(), piece.arrayOffset(), piece.limit()));
      }
      out.flush();
    };
  }

  static Map<BlockName, float[]> read(InputStream file, Runnable progress) throws IOException {
    DataInputStream in = new DataInputStream(file);
    Map<BlockName, float[]> blocks = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      BlockName name = new BlockName(in.readUTF());
      long bytes = in.readLong();
      if (bytes < 0 || bytes > Runtime.getRuntime().maxMemory() / 2) {
        throw new IllegalArgumentException(
            "the heap has no room for a block of " + bytes + " bytes");
      }
      blocks.put(
          name,
          BlockBytes.read(
              bytes,
              false,
              piece -> in.readFully(piece.array(), piece.arrayOffset(), piece.limit())));
      progress.run();
    }
    return blocks;
  }
}
