package io.setkeeper.operations.security.tls;

import io.setkeeper.engine.certificate.CertificateSource;
import io.setkeeper.manifests.pod.TlsSecret;
import java.util.Optional;

/** What the user wants of {@link TlsOperation}. */
public sealed interface TlsRequest {
  /**
   * Switch TLS on. A set that requires it already continues to do so.
   *
   * @param secret empty to keep the present Secret, or to make one if the set has none
   * @param source who makes it
   * @param require whether clients must use TLS
   * @param anyClient whether clients need no certificate
   * @param shutOut whether clients that are connected without TLS do not count
   */
  record On(
      Optional<TlsSecret> secret,
      CertificateSource source,
      boolean require,
      boolean anyClient,
      boolean shutOut)
      implements TlsRequest {}

  /**
   * Switch TLS off.
   *
   * @param forClients whether only clients may do without it again
   */
  record Off(boolean forClients) implements TlsRequest {}
}
