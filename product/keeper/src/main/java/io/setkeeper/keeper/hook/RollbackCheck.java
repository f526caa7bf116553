package io.setkeeper.keeper.hook;

import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.kubernetes.StatefulSetAndPods;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.pod.BackupSecrets;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.manifests.template.MongodSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * The reasons against a {@code helm rollback}. Pure.
 *
 * <p>A rollback writes a former manifest back, whoever has changed the set since. It must not
 * remove members, the backups or what clients rely on, or change mongod's release, the TLS mode or
 * the authentication mode. But it must undo a rollout that has stopped: that is what {@code helm
 * upgrade --atomic} and Flux use it for. So a setting may come back while a pod still has it. Such
 * a pod shows that the data opens with the former release, because the FCV rises only when all
 * members run the new one. It also shows that the former mode of TLS still works beside the others.
 *
 * <p>An upgrade can also fail without a rollout, such as when a load balancer gets no address. The
 * hook can't see that. So the users and routes that the last upgrade has added may always go, and
 * its issuer and mode of TLS while no member relies on them.
 */
record RollbackCheck(StatefulSetAndPods set, Revision revision) {
  /** A sentence for each reason; empty if the rollback may continue. */
  List<String> objections() {
    List<String> objections = new ArrayList<>();
    if (revision.replicas() < set.statefulSet().replicas()) {
      objections.add(
          "It would remove members: the set has %d, and the revision %d."
              .formatted(set.statefulSet().replicas(), revision.replicas()));
    }
    Optional<MongodSpec> present = ofTemplate();
    present
        .filter(_ -> !isAnywhere(this::hasRelease))
        .map(it -> it.container().image())
        .map(image ->
            "It may change the MongoDB version: mongod runs %s, and the revision has %s."
                .formatted(image, revision.image()))
        .ifPresent(objections::add);
    present
        .filter(_ -> !isAnywhere(it -> it.tlsMode() == revision.tlsMode()))
        .filter(it -> !undoesUnusedMode(it.tlsMode()))
        .map(it ->
            "It would change the TLS mode from %s to %s."
                .formatted(it.tlsMode(), revision.tlsMode()))
        .ifPresent(objections::add);
    if (present.isPresent() && !isAnywhere(it -> it.authMode() == revision.auth())) {
      objections.add(
          "It would switch authentication %s."
              .formatted(
                  switch (revision.auth()) {
                    case OFF -> "off";
                    case TRANSITION -> "to transition mode";
                    case REQUIRED -> "on";
                  }));
    }
    if (isShard() && !revision.is(ClusterRole.SHARD)) {
      objections.add("It would restart a shard without --shardsvr.");
    }
    if (changesRepository()) {
      objections.add(
          "It would return to an earlier backup repository or password, in %s."
              .formatted(revision.repository()));
    }
    if (endsBackups()) {
      objections.add("It would end the backups, because the revision has no backup.secret.");
    }
    removed().forEach(it -> objections.add("It would remove %s.".formatted(it)));
    set.statefulSet().claimTemplates().stream()
        .limit(1)
        .flatMap(pvc -> volumes(pvc).stream())
        .forEach(objections::add);
    return objections;
  }

  /** A move or a rotation is final once no pod has the revision's Secrets. */
  private boolean changesRepository() {
    List<String> wanted = List.of(revision.repository().split(",", -1));
    List<String> present = BackupSecrets.of(set.statefulSet().tree()).first();
    return !revision.repository().isEmpty()
        && !present.isEmpty()
        && !present.equals(wanted)
        && set.pods().stream()
            .noneMatch(it -> BackupSecrets.of(it.template(ConfigMaps.NONE)).first().equals(wanted));
  }

  /** The backups have begun for good once every pod has them. */
  private boolean endsBackups() {
    return revision.repository().isEmpty()
        && !BackupSecrets.of(set.statefulSet().tree()).first().isEmpty()
        && set.pods().stream()
            .noneMatch(it -> BackupSecrets.of(it.template(ConfigMaps.NONE)).first().isEmpty());
  }

  private boolean isShard() {
    return set.statefulSet().cluster().isPresent()
        && set.statefulSet()
            .template(ConfigMaps.NONE)
            .role()
            .equals(Optional.of(ClusterRole.SHARD));
  }

  /** What the revision lacks, and clients or members rely on. */
  private List<String> removed() {
    AppliedValues applied = AppliedValues.of(set.statefulSet());
    List<String> removed = new ArrayList<>(applied.declared());
    removed.retainAll(applied.before().declared());
    removed.removeAll(revision.declared());
    boolean mayGo = applied.before().issuer().equals(revision.issuer()) && !reliesOnTls();
    if (!List.of("", revision.issuer()).contains(applied.issuer()) && !mayGo) {
      removed.add("the Certificate of the issuer " + applied.issuer());
    }
    return removed;
  }

  private boolean undoesUnusedMode(TlsMode present) {
    AppliedValues applied = AppliedValues.of(set.statefulSet());
    return applied.has(present) && applied.before().has(revision.tlsMode()) && !reliesOnTls();
  }

  /** Whether a pod of the present template works, and connects to the others with TLS. */
  private boolean reliesOnTls() {
    return ofTemplate().filter(it -> it.tlsMode().compareTo(TlsMode.ALLOW) > 0).isPresent()
        && set.pods().stream()
            .anyMatch(
                it -> it.isReady() && it.revision().equals(set.statefulSet().updateRevision()));
  }

  /** Kubernetes would refuse the StatefulSet, after Helm has changed the other objects. */
  private Optional<String> volumes(JsonNode pvc) {
    String size = Json.text(pvc, "spec", "resources", "requests", "storage");
    String storageClass = Json.text(pvc, "spec", "storageClassName");
    if (!bytes(size).equals(bytes(revision.size()))) {
      return Optional.of(
          "It can't change the size of the volumes from %s to %s."
              .formatted(size, revision.size()));
    }
    return Optional.of(
            "It can't change the class of the volumes from '%s' to '%s'."
                .formatted(storageClass, revision.storageClass()))
        .filter(_ -> !storageClass.equals(revision.storageClass()));
  }

  private static Optional<Long> bytes(String size) {
    return Quantity.parse(size).map(Quantity::bytes);
  }

  /** Another image whose tag shows no release counts as another release. */
  private boolean hasRelease(MongodSpec mongod) {
    return mongod.container().image().equals(revision.image())
        || (mongod.version().isPresent()
            && mongod.version().equals(ImageVersion.of(revision.image())));
  }

  /** Whether the pod template or one of the pods has such a mongod. */
  private boolean isAnywhere(Predicate<MongodSpec> wanted) {
    return ofTemplate().filter(wanted).isPresent()
        || set.pods().stream()
            .anyMatch(pod -> pod.template(ConfigMaps.NONE).member().filter(wanted).isPresent());
  }

  private Optional<MongodSpec> ofTemplate() {
    return set.statefulSet().template(ConfigMaps.NONE).member();
  }

  /** The message that refuses the rollback. It is one line, because Helm 4 escapes line breaks. */
  static String refusal(
      String kind, String namespace, String name, String release, List<String> objections) {
    return """
    The rollback was refused, and the %5$s %1$s/%2$s is unchanged. %4$s \
    Upgrade with the values that you want instead, or add --no-hooks to roll back anyway. \
    Helm refuses upgrades until you delete its record of this rollback: \
    kubectl delete secret -n %1$s -l owner=helm,name=%3$s,status=pending-rollback\
    """
        .formatted(namespace, name, release, String.join(" ", objections), kind);
  }
}
