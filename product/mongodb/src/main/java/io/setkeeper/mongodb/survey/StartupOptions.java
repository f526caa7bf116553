package io.setkeeper.mongodb.survey;

import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.mongodb.connection.Replies;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.BsonDocument;

/**
 * The options with which a server runs, from its command line and its configuration file.
 *
 * @param parsed as {@code getCmdLineOpts} reports them
 */
public record StartupOptions(BsonDocument parsed) {
  public AuthMode authMode() {
    BsonDocument security = section("security");
    if (Replies.flag(security, "transitionToAuth")) {
      return AuthMode.TRANSITION;
    }
    return keyFile().isPresent()
            || sendsX509()
            || Replies.text(security, "authorization").filter("enabled"::equals).isPresent()
        ? AuthMode.REQUIRED
        : AuthMode.OFF;
  }

  public Optional<String> setName() {
    return Replies.text(section("replication"), "replSet")
        .or(() -> Replies.text(section("replication"), "replSetName"));
  }

  public Optional<String> keyFile() {
    return Replies.text(section("security"), "keyFile");
  }

  /** Whether it authenticates to other members with its certificate. */
  public boolean sendsX509() {
    return Replies.text(section("security"), "clusterAuthMode")
        .filter(Set.of("x509", "sendX509")::contains)
        .isPresent();
  }

  /**
   * mongod reports the deprecated options {@code net.ssl} under their new names, except the mode.
   */
  public TlsMode tlsMode() {
    return Replies.text(section("net", "tls"), "mode")
        .or(() -> Replies.text(section("net", "ssl"), "mode"))
        .flatMap(TlsMode::parse)
        .orElse(TlsMode.DISABLED);
  }

  public Optional<String> caFile() {
    return Replies.text(section("net", "tls"), "CAFile");
  }

  public Optional<String> certificateFile() {
    return Replies.text(section("net", "tls"), "certificateKeyFile");
  }

  public boolean requiresClientCertificates() {
    return caFile().isPresent()
        && !Replies.flag(section("net", "tls"), "allowConnectionsWithoutCertificates");
  }

  /** Whether it is a member of a shard, or a config server. */
  public boolean isSharded() {
    return section("sharding").containsKey("clusterRole");
  }

  public boolean encryptsData() {
    return Replies.flag(section("security"), "enableEncryption");
  }

  public String dataDirectory() {
    return Replies.text(section("storage"), "dbPath").orElse("/data/db");
  }

  /** The names of the settings that tune it, or that only some editions have. */
  public List<String> tuning() {
    // New members always get the failover parameters.
    List<String> usual =
        List.of(
            "enableLocalhostAuthBypass",
            "oplogNetworkTimeoutBufferSeconds",
            "oplogFetcherSteadyStateMaxFetcherRestarts");
    return Stream.concat(
            section("setParameter").keySet().stream().filter(it -> !usual.contains(it)),
            Stream.of("auditLog", "operationProfiling", "security.ldap", "storage.wiredTiger")
                .filter(it -> !section(it.split("\\.", -1)).isEmpty()))
        .toList();
  }

  private BsonDocument section(String... path) {
    BsonDocument section = parsed;
    for (String name : path) {
      section = Replies.document(section, name).orElseGet(BsonDocument::new);
    }
    return section;
  }
}
