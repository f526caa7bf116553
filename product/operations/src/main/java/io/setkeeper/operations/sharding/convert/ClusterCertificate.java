package io.setkeeper.operations.sharding.convert;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.engine.certificate.SetNames;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.manifests.sharding.PartNames;
import io.setkeeper.operations.security.certificate.CertificateHostNames;
import io.setkeeper.operations.sharding.ConversionReason;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The set's certificate, which config servers and routers are to share.
 *
 * @param needed a host of each new pod
 * @param wildcards the names that cover these, and the next shard
 */
record ClusterCertificate(
    CertificateHostNames extension, List<String> needed, List<String> wildcards) {
  /** Reads it; empty for a set without TLS. */
  static Optional<ClusterCertificate> read(Kube kube, MongoSet set, ConversionManifests cluster) {
    if (cluster.template().member().orElseThrow().tlsMode() == TlsMode.DISABLED) {
      return Optional.empty();
    }
    PartNames parts = new PartNames(set.name());
    UnaryOperator<String> wildcard =
        service -> SetNames.wildcard(service, set.namespace(), set.domain());
    BiFunction<String, Integer, Stream<String>> hosts =
        (part, pods) ->
            IntStream.range(0, pods)
                .mapToObj(i -> wildcard.apply(part).replace("*", part + "-" + i));
    SetNames names =
        SetNames.ofCluster(set.namespace(), set.name(), set.domain(), List.of(set.service()));
    return Optional.of(
        new ClusterCertificate(
            new CertificateHostNames(kube, cluster.template(), names),
            Stream.concat(
                    hosts.apply(
                        parts.config(), Math.min(set.replicas(), ClusterParts.CONFIG_SERVERS)),
                    hosts.apply(parts.router(), cluster.routers()))
                .toList(),
            Stream.of(parts.config(), parts.router(), parts.shard(1)).map(wildcard).toList()));
  }

  boolean coversAll() {
    return needed.stream().allMatch(extension::covers);
  }

  /** What its owner has to do; empty if nothing. */
  Optional<StepReason> obstacle() {
    return coversAll() || extension.isPossible()
        ? Optional.empty()
        : Optional.of(
            extension
                .managedAs()
                .map(it ->
                    ConversionReason.MANAGED_CERTIFICATE.with(extension.secret(), wildcards, it))
                .orElseGet(() ->
                    extension
                        .missingCa()
                        .map(ConversionReason.NO_CA::with)
                        .orElse(
                            ConversionReason.FOREIGN_CERTIFICATE.with(
                                extension.secret(), wildcards))));
  }
}
