package io.setkeeper.observe;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.TlsFiles;
import io.setkeeper.mongodb.tls.TrustProbe;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the other site's members must have before a step that would otherwise disconnect them. The
 * CLI has no route to them, so it posts the requirement to a sidecar, at {@link #PATH}.
 */
public record PeerRequirement(Type type, List<String> values) {
  public static final String PATH = "/other-site";

  /** The first word of an answer. The members that fail or do not respond follow it. */
  public static final String UNMET = "unmet:";

  private static final String SEPARATOR = "\f";

  /** What is tested. */
  public enum Type {
    VERSION,
    KEY,
    TLS
  }

  /** The member's version of MongoDB opens data with this feature compatibility version. */
  public static PeerRequirement version(MongoVersion features) {
    return new PeerRequirement(Type.VERSION, List.of(features.toString()));
  }

  /** The member has loaded a key file with this key. */
  public static PeerRequirement key(String key) {
    return new PeerRequirement(Type.KEY, List.of(key));
  }

  /** The member and a peer with these files accept each other. */
  public static PeerRequirement tls(CertificateText certificate, CertificateText ca) {
    return new PeerRequirement(Type.TLS, List.of(certificate.text(), ca.text()));
  }

  /** The body of the request. It is not for logs. */
  public String text() {
    return type + SEPARATOR + String.join(SEPARATOR, values);
  }

  public static Optional<PeerRequirement> parse(String text) {
    List<String> parts = List.of(text.split(SEPARATOR, -1));
    return Stream.of(Type.values())
        .filter(it -> it.name().equals(parts.getFirst()) && parts.size() > 1)
        .findFirst()
        .map(it -> new PeerRequirement(it, parts.subList(1, parts.size())));
  }

  /** Tests a member over a new connection. A slow first handshake gets a second attempt. */
  public boolean isMetBy(HostPort member, MongodAccess own) {
    MongodAccess access =
        type == Type.KEY
            ? new MongodAccess(Optional.of(Credentials.ofMembers(values.getFirst())), own.tls())
            : own;
    try (Mongods mongods = new Mongods(access, Timeouts.FAR, HostPort::host, () -> {})) {
      return IntStream.range(0, 2).anyMatch(_ -> test(member, mongods));
    }
  }

  private boolean test(HostPort member, Mongods mongods) {
    return switch (type) {
      case VERSION ->
          mongods
              .version(member)
              .flatMap(MongoVersion::parse)
              .flatMap(it -> MongoVersion.parse(values.getFirst()).filter(it::opens))
              .isPresent();
      case KEY -> mongods.ask(member) instanceof Mongod.InSet;
      case TLS ->
          TrustProbe.connects(
              member,
              new TlsFiles(
                  new CertificateText("certificate", values.getFirst()),
                  new CertificateText("CA", values.getLast())));
    };
  }

  /** Omits the values, which may be secret. */
  @Override
  public String toString() {
    return type.name();
  }
}
