package org.actornas.cluster.security;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;

/**
 * Wraps an Ed25519 key in the smallest X.509 certificate (RFC 5280 and 8410), which never expires.
 * The JDK cannot write certificates, and nodes start without Bouncy Castle, whose signed jars are
 * slow to open.
 */
final class SelfSignedCertificate {
  private static final int INTEGER = 0x02;
  private static final int BIT_STRING = 0x03;
  private static final int IDENTIFIER = 0x06;
  private static final int UTF8_STRING = 0x0c;
  private static final int UTC_TIME = 0x17;
  private static final int GENERALIZED_TIME = 0x18;
  private static final int SEQUENCE = 0x30;
  private static final int SET = 0x31;
  private static final int VERSION = 0xa0;

  /** Precedes a length of 128 to 255 bytes. No element here is longer. */
  private static final int LONG_LENGTH = 0x81;

  private SelfSignedCertificate() {}

  /** An Ed25519 signature has no random part, so the same keys give the same certificate. */
  static X509Certificate of(KeyPair keys) throws GeneralSecurityException {
    byte[] version3 = der(VERSION, der(INTEGER, new byte[] {2}));
    byte[] serial = der(INTEGER, new byte[] {1});
    byte[] ed25519 = der(SEQUENCE, der(IDENTIFIER, new byte[] {43, 101, 112}));
    byte[] commonName = der(IDENTIFIER, new byte[] {85, 4, 3});
    byte[] name =
        der(SEQUENCE, der(SET, der(SEQUENCE, commonName, text(UTF8_STRING, "actor-nas"))));
    byte[] always =
        der(SEQUENCE, text(UTC_TIME, "700101000000Z"), text(GENERALIZED_TIME, "99991231235959Z"));
    byte[] signed =
        der(SEQUENCE, version3, serial, ed25519, name, always, name, keys.getPublic().getEncoded());

    Signature signature = Signature.getInstance("Ed25519");
    signature.initSign(keys.getPrivate());
    signature.update(signed);
    byte[] noUnusedBits = {0};
    byte[] whole = der(SEQUENCE, signed, ed25519, der(BIT_STRING, noUnusedBits, signature.sign()));
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(whole));
  }

  private static byte[] text(int tag, String text) {
    return der(tag, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Encodes one element of ASN.1: its tag, its length and its parts. */
  private static byte[] der(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    ByteArrayOutputStream element = new ByteArrayOutputStream();
    element.write(tag);
    if (content.size() > Byte.MAX_VALUE) {
      element.write(LONG_LENGTH);
    }
    element.write(content.size());
    element.writeBytes(content.toByteArray());
    return element.toByteArray();
  }
}
