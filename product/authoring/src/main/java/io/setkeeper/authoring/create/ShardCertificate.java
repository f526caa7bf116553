package io.setkeeper.authoring.create;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.state.Protection;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.manifests.users.SecretData;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.Collection;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Whether the certificate of a cluster is valid for a new shard, and if not, who can add its name.
 */
public sealed interface ShardCertificate {
  /** It is valid, or the cluster has no TLS. */
  record Covered() implements ShardCertificate {}

  /** The certificate can't be read. */
  record Unknown() implements ShardCertificate {}

  /** Setkeeper has issued it, and can renew it. */
  record OfOwnCa() implements ShardCertificate {}

  /**
   * cert-manager has issued it.
   *
   * @param file the file with the Certificate; empty for a running cluster
   */
  record OfCertManager(String certificate, Optional<String> file) implements ShardCertificate {}

  /** Somebody else has issued it. */
  record OfAnother() implements ShardCertificate {}

  /** Reads the certificate that the pods of a new shard mount. */
  static ShardCertificate of(GrowingCluster growing, MongoSet shard, PodTemplate pod) {
    MongodSpec mongod = pod.member().orElseThrow();
    if (mongod.tlsMode() == TlsMode.DISABLED
        || mongod.has("--tlsAllowInvalidHostnames", "--sslAllowInvalidHostnames")) {
      return new Covered();
    }
    return pod.serverFile("--tlsCertificateKeyFile", "--sslPEMKeyFile")
        .flatMap(entry ->
            requested(growing, shard, entry)
                .or(() ->
                    growing
                        .sources()
                        .find(Kind.SECRET, entry.secret())
                        .map(secret -> issued(secret, entry.key(), shard))))
        .orElseGet(Unknown::new);
  }

  private static Optional<ShardCertificate> requested(
      GrowingCluster growing, MongoSet shard, SecretEntry entry) {
    return growing.certificates().stream()
        .filter(it -> Json.text(it.tree(), "spec", "secretName").equals(entry.secret()))
        .findFirst()
        .map(it ->
            covers(Fields.texts(it.tree(), "spec", "dnsNames"), shard)
                ? new Covered()
                : new OfCertManager(it.name(), Optional.of(it.file())));
  }

  private static ShardCertificate issued(JsonNode secret, String key, MongoSet shard) {
    try {
      CertificateText text = new CertificateText(key, new SecretData(secret).text(key).orElse(""));
      if (covers(text.view(text).names(), shard)) {
        return new Covered();
      }
    } catch (IllegalArgumentException | UnusableManifest mayBeEncrypted) {
      return new Unknown();
    }
    String managed = Meta.annotation(secret, WellKnownKeys.CERTIFICATE_NAME);
    if (!managed.isEmpty()) {
      return new OfCertManager(managed, Optional.empty());
    }
    return Meta.annotation(secret, Annotations.CA_SECRET).isEmpty()
        ? new OfAnother()
        : new OfOwnCa();
  }

  private static boolean covers(Collection<String> names, MongoSet shard) {
    return shard.hostNames().stream()
        .allMatch(host -> names.stream().anyMatch(name -> Protection.covers(name, host)));
  }
}
