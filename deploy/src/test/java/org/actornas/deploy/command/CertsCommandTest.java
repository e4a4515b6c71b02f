package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.time.Clock;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.cluster.security.CertificateFolder;
import org.actornas.cluster.security.ClusterTls;
import org.actornas.cluster.security.NodeCertificates;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CertsCommandTest {
  @TempDir private Path folder;

  private static SmallSearch.Ended certs(String... arguments) {
    return SmallSearch.plain(
        Stream.concat(Stream.of("certs"), Stream.of(arguments)).toArray(String[]::new));
  }

  /** The script's JVM has the optimizing compiler, so it generates keys several times as fast. */
  private SmallSearch.Ended certsByScript(StartScript nas, String... arguments) throws Exception {
    Path output = Files.createTempFile(folder, "output", ".txt");
    int code =
        nas.start("", output, Stream.concat(Stream.of("certs"), Stream.of(arguments)).toList())
            .waitFor();
    return new SmallSearch.Ended(code, Files.readString(output), Files.readString(output));
  }

  private static X509Certificate read(Path certificate) throws Exception {
    try (InputStream file = Files.newInputStream(certificate)) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(file);
    }
  }

  @Tag("integration")
  @Test
  void a_second_call_adds_nodes_to_the_same_authority() throws Exception {
    Path certs = folder.resolve("a").resolve("certs");

    StartScript nas = StartScript.in(folder.resolve("distribution"));
    SmallSearch.Ended first =
        certsByScript(nas, "core-1", "--out=" + certs, "--cluster=mine", "--days=40");
    SmallSearch.Ended second = certsByScript(nas, "core-1", "worker-1", "--out=" + certs);

    assertThat(first.code()).as(first.err()).isZero();
    assertThat(second.code()).as(second.err()).isZero();
    assertThat(first.out()).startsWith("cluster mine").contains("core-1.crt").contains("  new");
    assertThat(second.out())
        .contains("core-1.crt")
        .contains("  unchanged")
        .contains("worker-1.crt");
    for (String node : List.of("core-1", "worker-1")) {
      Path certificate = certs.resolve(node + ".crt");
      var _ =
          ClusterTls.check(
              new NodeCertificates(
                  certs.resolve(node + ".key"), certificate, certs.resolve("ca.crt")),
              Clock.systemUTC());
      assertThat(read(certificate).getSubjectX500Principal().getName())
          .contains("OU=" + node, "CN=mine");
      assertThat(((RSAKey) read(certificate).getPublicKey()).getModulus().bitLength())
          .isEqualTo(3072);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--days=9, Missing required parameter",
    "Core 1, 'it has ''C'', but only lower-case letters'",
    "core-1 --days=0, --days 0: expected 1 to 36500",
    "core-1 --cluster=a., it must begin and end with a letter or digit"
  })
  void a_wrong_command_line_returns_2_and_creates_nothing(String arguments, String mistake) {
    Path certs = folder.resolve("certs");

    SmallSearch.Ended ended =
        certs(("--out=" + certs + "," + arguments.replace(" --", ",--")).split(","));

    assertThat(ended.code()).isEqualTo(2);
    assertThat(ended.err()).contains(mistake);
    assertThat(certs).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Core_1", "WORKER.Two"})
  void the_name_that_a_message_suggests_is_accepted(String wrong) {
    String message = certs(wrong, "--out=" + folder.resolve("certs")).err();
    Matcher suggestion = Pattern.compile("Did you mean (\\S+)\\?").matcher(message);
    assertThat(suggestion.find()).as(message).isTrue();

    assertThat(suggestion.group(1)).matches(CertificateFolder::isName);
  }

  @Tag("integration")
  @Test
  void a_folder_that_can_not_be_used_returns_3_and_names_the_file() throws Exception {
    Path file = Files.writeString(folder.resolve("file"), "");
    SmallSearch.Ended notFolder =
        certsByScript(StartScript.in(folder.resolve("distribution")), "core-1", "--out=" + file);
    assertThat(notFolder.code()).isEqualTo(3);
    assertThat(notFolder.err()).contains(file.toString());

    Files.writeString(folder.resolve("ca.crt"), "no certificate");
    Files.writeString(folder.resolve("ca.key"), "no key");
    SmallSearch.Ended noKey = certs("core-1", "--out=" + folder);
    assertThat(noKey.code()).isEqualTo(3);
    assertThat(noKey.err())
        .startsWith("nas: " + folder.resolve("ca.key") + ": it is not a key in PEM");
    assertThat(folder.resolve("core-1.key")).doesNotExist();
  }
}
