package org.actornas.cluster.security;

/** The three files of {@link NodeCertificates}. */
public enum TlsFile {
  /** The node's private key. */
  KEY,
  /** The node's certificate. */
  CERTIFICATE,
  /** The authority's certificate, the same on all nodes. */
  AUTHORITY;

  /** The configuration key that names this file. */
  public String configKey() {
    return switch (this) {
      case KEY -> "nas.cluster.tls.key";
      case CERTIFICATE -> "nas.cluster.tls.certificate";
      case AUTHORITY -> "nas.cluster.tls.authority";
    };
  }
}
