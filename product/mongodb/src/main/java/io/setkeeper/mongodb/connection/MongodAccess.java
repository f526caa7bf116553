package io.setkeeper.mongodb.connection;

import io.setkeeper.mongodb.tls.TlsSettings;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Authentication and TLS for the set's mongods.
 *
 * @param credentials empty if the mongods require none
 * @param tls the TLS settings; empty if the mongods do not use TLS
 * @param keyFile the mongods' own key file ({@code --keyFile}), which is used to authenticate to a
 *     mongod that does not know the user yet; empty if it is not given
 */
public record MongodAccess(
    Optional<Credentials> credentials, Optional<TlsSettings> tls, Optional<Path> keyFile) {
  /** Neither authentication nor TLS. */
  public static final MongodAccess OPEN = new MongodAccess(Optional.empty(), Optional.empty());

  /** Without the mongods' key file. */
  public MongodAccess(Optional<Credentials> credentials, Optional<TlsSettings> tls) {
    this(credentials, tls, Optional.empty());
  }

  /**
   * The same access for a mongod on this machine. It is reached on loopback, whose address is in no
   * certificate.
   */
  public MongodAccess onLoopback() {
    return new MongodAccess(credentials, tls.map(TlsSettings::acceptingAnyHostname), keyFile);
  }
}
