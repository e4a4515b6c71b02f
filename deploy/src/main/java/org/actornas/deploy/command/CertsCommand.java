package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.actornas.cluster.security.CertificateFolder;
import org.actornas.cluster.security.UnusableCertificateException;
import org.actornas.search.text.FailureText;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    description = {
      "Create the certificates of a cluster: an authority, and a key and a certificate for each node.",
      "Run it again to add nodes to the same authority. It never overwrites a file."
    })
final class CertsCommand implements Callable<Integer> {
  /** The longest allowed validity period, 100 years. A larger value is probably a typo. */
  private static final int MOST_DAYS = 36_500;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "NODE",
      arity = "1..*",
      description = "Name of a node, such as core-1: lower-case letters, digits, '-' and '.'.")
  private List<String> nodes = new ArrayList<>();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      defaultValue = "certs",
      description = "Folder of the certificates (${DEFAULT-VALUE}).")
  private Path out = Path.of("certs");

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description =
          "Name of the cluster, the same in all certificates (default: that of the existing"
              + " authority, or "
              + CertificateFolder.DEFAULT_CLUSTER
              + ").")
  private @Nullable String cluster;

  @Option(
      names = "--days",
      paramLabel = "N",
      defaultValue = "365",
      description = "Validity of the nodes' new certificates in days (${DEFAULT-VALUE}).")
  private int days = 365;

  @Option(
      names = "--authority-days",
      paramLabel = "N",
      defaultValue = "3650",
      description = "Validity of a new authority in days (${DEFAULT-VALUE}).")
  private int authorityDays = 3650;

  @Override
  public Integer call() throws CommandException {
    CertificateFolder.Validity validity =
        new CertificateFolder.Validity(
            days("--authority-days", authorityDays), days("--days", days));
    CertificateFolder.Entries entries = add(validity);
    PrintWriter console = spec.commandLine().getOut();
    console.println("cluster " + entries.cluster());
    print(console, entries.authority());
    entries.nodes().forEach(node -> print(console, node));
    if (entries.nodes().stream().anyMatch(CertificateFolder.Entry::made)) {
      console.println(
          "Copy to each node ca.crt and its own .crt and .key. Do not copy ca.key: whoever has it can"
              + " add nodes.");
    }
    console.flush();
    return ExitCode.OK.code();
  }

  private CertificateFolder.Entries add(CertificateFolder.Validity validity)
      throws CommandException {
    try {
      return new CertificateFolder(out, Clock.systemUTC())
          .add(Optional.ofNullable(cluster), nodes, validity);
    } catch (IllegalArgumentException e) {
      throw new CommandException(ExitCode.USAGE, e);
    } catch (UnusableCertificateException e) {
      throw new CommandException(ExitCode.CONFIGURATION, e);
    } catch (UnsupportedOperationException e) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "%s is on a file system without permissions, so everybody could read the keys; choose another --out"
              .formatted(out),
          e);
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.CONFIGURATION, "the certificates can't be written: " + FailureText.of(e), e);
    }
  }

  private static Duration days(String option, int days) throws CommandException {
    if (days < 1 || days > MOST_DAYS) {
      throw new CommandException(
          ExitCode.USAGE, "%s %d: expected 1 to %d".formatted(option, days, MOST_DAYS));
    }
    return Duration.ofDays(days);
  }

  private static void print(PrintWriter console, CertificateFolder.Entry entry) {
    console.printf(
        "%s  until %s  %s%n",
        entry.file(),
        LocalDate.ofInstant(entry.expires(), ZoneOffset.UTC),
        entry.made() ? "new" : "unchanged");
  }
}
