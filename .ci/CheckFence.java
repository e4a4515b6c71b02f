import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Fence;
import org.actornas.checkpoint.FencedOffException;
import org.actornas.checkpoint.GrowingFile;

/** Checks the fence on a shared file system. The arguments name one new folder on two mounts. */
public final class CheckFence {
  private static boolean failed;

  private interface Action {
    void by(Fence former) throws IOException;
  }

  public static void main(String[] arguments) throws IOException {
    Path a = Files.createDirectory(Path.of(arguments[0]));
    Path b = Path.of(arguments[1]);
    check("write", a, b, former -> former.write(former.run().resolve("file"), new byte[] {'1'}));
    check("delete", b, a, former -> former.delete(former.run().resolve("file")));
    check("go on", a, b, Fence::require);
    System.exit(failed ? 1 : 0);
  }

  /** Replaces a leader that has a file open. The former leader then appends to it and acts. */
  private static void check(String name, Path first, Path second, Action action)
      throws IOException {
    Fence former = Fence.take(first, Disk.local());
    GrowingFile open = former.create(first, () -> "file", out -> out.write('1'));
    former.require(); // fills the caches of its mount
    Fence.take(second, Disk.local()).write(second.resolve("file"), new byte[] {'2'});
    try (open) {
      open.write('1');
    } catch (IOException e) {
      // the server may already have deleted the replaced file
    }
    String fault = "no exception";
    try {
      action.by(former);
    } catch (FencedOffException e) {
      fault = Files.readString(second.resolve("file")).equals("2") ? "" : "the file has changed";
    } catch (IOException e) {
      fault = e.toString();
    }
    failed |= !fault.isEmpty();
    System.out.printf(
        "%s: a former leader cannot %s%n", fault.isEmpty() ? "ok" : "FAILED, " + fault, name);
  }
}
