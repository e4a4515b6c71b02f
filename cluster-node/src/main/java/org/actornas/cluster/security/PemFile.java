package org.actornas.cluster.security;

import akka.pki.pem.DERPrivateKeyLoader;
import akka.pki.pem.PEMDecoder;
import akka.pki.pem.PEMLoadingException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A PEM file with a key or a certificate. Keys are parsed with Akka's own loader, so Akka accepts
 * every key that this class accepts.
 */
record PemFile(Path path, TlsFile part) {
  private static final String KEY_MODE = "rw-------";
  private static final String CERTIFICATE_MODE = "rw-r--r--";

  PrivateKey key() throws UnusableCertificateException {
    String text = new String(bytes(), StandardCharsets.UTF_8);
    PEMDecoder.DERData pem;
    try {
      pem = PEMDecoder.decode(text);
    } catch (PEMLoadingException e) {
      throw unusable(
          "it is not a key in PEM; expected one block, BEGIN PRIVATE KEY, and nothing else", e);
    }
    try {
      return DERPrivateKeyLoader.load(pem);
    } catch (PEMLoadingException e) {
      throw unusable(
          "it has a %s; expected a PRIVATE KEY (RSA, PKCS#8, not encrypted) or an RSA PRIVATE KEY"
              .formatted(pem.label()),
          e);
    } catch (Exception e) { // the decoder throws undeclared exceptions for malformed input
      throw unusable("it is not an RSA key: " + e.getMessage(), e);
    }
  }

  /** The first certificate in the file. Akka ignores the others. */
  X509Certificate certificate() throws UnusableCertificateException {
    return certificates().get(0);
  }

  /** Returns the file's only certificate. Fails if the file contains several. */
  X509Certificate onlyCertificate() throws UnusableCertificateException {
    List<X509Certificate> all = certificates();
    if (all.size() > 1) {
      throw unusable(
          "it has %d certificates, but Akka reads only the first; expected one"
              .formatted(all.size()),
          null);
    }
    return all.get(0);
  }

  private List<X509Certificate> certificates() throws UnusableCertificateException {
    List<X509Certificate> all = new ArrayList<>();
    try {
      for (Certificate certificate :
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(bytes()))) {
        all.add((X509Certificate) certificate);
      }
    } catch (CertificateException e) {
      throw unusable("it is not a certificate in PEM (BEGIN CERTIFICATE): " + e.getMessage(), e);
    }
    if (all.isEmpty()) {
      throw unusable("it has no certificate in PEM (BEGIN CERTIFICATE)", null);
    }
    return all;
  }

  private byte[] bytes() throws UnusableCertificateException {
    try {
      return Files.readAllBytes(path);
    } catch (NoSuchFileException e) {
      throw unusable("the file does not exist", e);
    } catch (AccessDeniedException e) {
      throw unusable("this process has no permission to read it", e);
    } catch (IOException e) {
      throw unusable("it can't be read: " + e.getMessage(), e);
    }
  }

  /** Whether all users of this machine may read the file. */
  boolean isOpenToOthers() {
    try {
      PosixFileAttributeView view = Files.getFileAttributeView(path, PosixFileAttributeView.class);
      return view != null
          && view.readAttributes().permissions().contains(PosixFilePermission.OTHERS_READ);
    } catch (IOException e) {
      return false; // the mode is unknown, so there is nothing to warn of
    }
  }

  boolean exists() {
    return Files.exists(path);
  }

  /** Writes a key to a new file that only its owner can read. */
  void write(PrivateKey key) throws IOException {
    create(pem("PRIVATE KEY", key.getEncoded()), KEY_MODE);
  }

  /** Writes a certificate to a new file. */
  void write(X509Certificate certificate) throws IOException {
    try {
      create(pem("CERTIFICATE", certificate.getEncoded()), CERTIFICATE_MODE);
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException("the certificate can't be encoded again", e);
    }
  }

  private static byte[] pem(String label, byte[] content) {
    String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return ("-----BEGIN " + label + "-----\n" + base64 + "\n-----END " + label + "-----\n")
        .getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * Sets the permissions when creating the file, so that other users can't read a key even for a
   * moment.
   */
  private void create(byte[] content, String mode) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            path,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode)))) {
      ByteBuffer bytes = ByteBuffer.wrap(content);
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      channel.force(true);
    }
  }

  UnusableCertificateException unusable(String problem) {
    return new UnusableCertificateException(path, part, problem, null);
  }

  private UnusableCertificateException unusable(String problem, @Nullable Throwable cause) {
    return new UnusableCertificateException(path, part, problem, cause);
  }
}
