package io.setkeeper.keeper;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.keeper.settings.SidecarSettings;
import io.setkeeper.kubernetes.InformerCache;
import io.setkeeper.kubernetes.OwnPod;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.KeyFile;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.mongodb.vitals.VitalSigns;
import io.setkeeper.observe.MemberReport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The access of the {@link MemberReporter} through the sidecar's connection and watches. */
final class SidecarReportAccess implements MemberReporter.Access {
  private record Served(Optional<Instant> mongodSince, CertificateText chain) {}

  private final SidecarSettings settings;
  private final Mongods mongods;
  private final InformerCache cluster;
  private final OwnPod pod;
  private volatile Optional<Served> served = Optional.empty();

  SidecarReportAccess(
      SidecarSettings settings, Mongods mongods, InformerCache cluster, OwnPod pod) {
    this.settings = settings;
    this.mongods = mongods;
    this.cluster = cluster;
    this.pod = pod;
  }

  @Override
  public Optional<ObjectNode> statefulSet() {
    return cluster.statefulSet();
  }

  @Override
  public MemberReport.Details details(MemberState state, Optional<Instant> mongodSince) {
    HostPort own = settings.ownMongod();
    return new MemberReport.Details(
        mongods.version(own),
        VitalSigns.read(mongods.vitals(own), state),
        settings.access().tls().flatMap(it -> certificate(it, mongodSince)));
  }

  /**
   * A mongod that presents the mounted certificate has no other one to load, so it is not asked
   * again.
   */
  private Optional<CertificateText> certificate(TlsSettings tls, Optional<Instant> mongodSince) {
    Optional<Served> now =
        served
            .filter(it -> it.mongodSince().equals(mongodSince))
            .filter(it -> tls.certificate().filter(file -> isIn(file, it.chain())).isPresent())
            .or(() ->
                mongods.servedChain(settings.ownMongod()).map(it -> new Served(mongodSince, it)));
    served = now;
    return now.map(Served::chain);
  }

  private static boolean isIn(Path file, CertificateText chain) {
    try {
      return new CertificateText(file.toString(), Files.readString(file))
          .contains(chain.split().getFirst());
    } catch (IOException | IllegalArgumentException _) {
      return false;
    }
  }

  /** Only the sidecar's own credentials are tried, so a request carries no password. */
  @Override
  public boolean acceptsAny(List<String> digests) {
    MongodAccess own = settings.access();
    try {
      return Stream.concat(
              own.credentials().stream(),
              own.keyFile().map(KeyFile::readCredentials).orElse(List.of()).stream())
          .filter(it -> digests.stream().anyMatch(digest -> matches(digest, it)))
          .filter(it -> !mongods.sidecarUser(settings.ownMongod(), it).lacksRole())
          .anyMatch(it -> mongods.accepts(settings.ownMongod(), it));
    } catch (IllegalArgumentException unreadableKeyFile) {
      return false;
    }
  }

  private static boolean matches(String digest, Credentials own) {
    return MessageDigest.isEqual(
        digest.getBytes(StandardCharsets.UTF_8), own.digest().getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public Outcome publish(String report) {
    return pod.publishReport(report);
  }
}
