package org.actornas.transfer;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** An authority and its certificates, made by the JDK's keytool in one keystore. */
final class TransferCertificates {
  private static final String PASSWORD = "secret";

  private final Path file;

  private TransferCertificates(Path file) {
    this.file = file;
  }

  /** A new authority, and a node whose certificate it has signed. */
  static TransferCertificates create(Path file) throws IOException, InterruptedException {
    TransferCertificates certificates = new TransferCertificates(file);
    certificates.generate("authority", "-ext", "bc:c");
    certificates.generate("node", "-signer", "authority");
    return certificates;
  }

  private void generate(String alias, String... more) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-alias", alias, "-dname", "CN=" + alias));
    command.addAll(List.of("-keyalg", "EC", "-keystore", file.toString()));
    command.addAll(List.of("-storetype", "PKCS12", "-storepass", PASSWORD));
    command.addAll(List.of(more));
    Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(keytool.getInputStream().readAllBytes(), Charset.defaultCharset());
    if (keytool.waitFor() != 0) {
      throw new IOException(output);
    }
  }

  /** Returns a context that presents this authority's node certificate but trusts {@code other}. */
  SSLContext trusting(TransferCertificates other) throws IOException, GeneralSecurityException {
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(only("node"), PASSWORD.toCharArray());
    KeyStore trusted = empty();
    trusted.setCertificateEntry("authority", other.load().getCertificate("authority"));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  private KeyStore only(String alias) throws IOException, GeneralSecurityException {
    KeyStore all = load();
    KeyStore one = empty();
    char[] password = PASSWORD.toCharArray();
    one.setKeyEntry(alias, all.getKey(alias, password), password, all.getCertificateChain(alias));
    return one;
  }

  private KeyStore load() throws IOException, GeneralSecurityException {
    return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
  }

  private static KeyStore empty() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }
}
