package io.setkeeper.restore.repository;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.certificate.SetNames;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupIdentity;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.repository.sharding.ClusterBackups;
import io.setkeeper.restore.common.DerivedParts;
import io.setkeeper.restore.common.LeakedCredentials;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * A lost replica set or sharded cluster with all that its pods need.
 *
 * @param sets the replica set; or the config servers, and then the shards of the target time
 * @param routers empty if they must be derived from the config servers
 */
public record RepositorySource(
    RestoreSource.Archive archive, List<RebuiltSet> sets, List<Original> routers)
    implements RestoreSource {
  /** Builds the objects. The sets of a cluster share the new key file, password and certificate. */
  public static RepositorySource of(
      List<Window> windows,
      Optional<ClusterBackups> cluster,
      List<LostSet> lost,
      SetRebuilder.Options options) {
    SecretsAndConfigMaps shared = new SecretsAndConfigMaps(lost.getFirst().given());
    String owner =
        cluster.map(it -> it.topology().cluster()).orElse(Json.name(lost.getFirst().statefulSet()));
    List<RebuiltSet> sets =
        lost.stream().map(it -> new SetRebuilder(it, options, shared, owner).build()).toList();
    List<Original> routers = new ArrayList<>();
    for (ObjectNode described : lost.getFirst().related(Kind.STATEFUL_SET).toList()) {
      options.differences().applyTo(described, options.isLocal());
      boolean lacksIpv6 =
          options.ipv6()
              && PodTemplate.of(described).router().filter(it -> it.has("--ipv6")).isEmpty();
      if (!options.isLocal() && !lacksIpv6) {
        new DerivedParts(owner, sets.getFirst().original())
            .routers(described)
            .ifPresent(routers::add);
      }
    }
    return new RepositorySource(
        new Archive(windows, true, false, Optional.empty(), cluster, List.of()), sets, routers);
  }

  /** The names in a new certificate: those that {@code create} would give it. */
  public static List<String> certificateNames(
      MongoSet set, Optional<String> cluster, List<LostSet> lost, String namespace) {
    List<String> services =
        lost.stream().map(it -> new StatefulSetObject(it.statefulSet()).service()).toList();
    return cluster
        .map(name -> SetNames.ofCluster(namespace, name, set.domain(), services))
        .orElseGet(
            () -> new SetNames(namespace, set.name(), set.service(), set.domain(), List.of()))
        .with(
            SetNames.externalNames(
                Stream.concat(
                    Stream.of(lost.getFirst().statefulSet()),
                    lost.getFirst().related(Kind.STATEFUL_SET))))
        .hosts();
  }

  @Override
  public MongoSet set() {
    return read().set();
  }

  @Override
  public Original read() {
    return sets.getFirst().original();
  }

  @Override
  public boolean isSharded() {
    return archive.cluster().isPresent();
  }

  @Override
  public List<Original> shards(List<Topology.Shard> shards) {
    List<String> names = shards.stream().map(Topology.Shard::statefulSet).toList();
    return sets.stream()
        .skip(1)
        .map(RebuiltSet::original)
        .filter(it -> names.contains(it.set().name()))
        .toList();
  }

  @Override
  public List<StepReason> hints(MongoSet restored, boolean isLocal, boolean readOnly) {
    RebuiltSet.Notes notes = sets.getFirst().notes();
    String user = sets.getFirst().user().orElse("");
    List<StepReason> hints = new ArrayList<>();
    notes.password().ifPresent(it -> hints.add(RestoreReason.NEW_PASSWORD.with(user, command(it))));
    if (!isLocal) {
      notes.authority().ifPresent(it -> hints.add(RestoreReason.NEW_CA.with(command(it))));
    }
    if (!readOnly && !notes.users().isEmpty()) {
      hints.add(RestoreReason.NEW_USER_PASSWORDS.with(notes.users()));
    }
    notes
        .storedKeys()
        .ifPresent(it ->
            hints.add(
                RestoreReason.STORED_KEYS.with(
                    it,
                    sets.stream()
                        .map(set -> set.original().set().name())
                        .collect(Collectors.joining(" ")))));
    boolean hasIdentity =
        read().backup().map(Container::of).flatMap(BackupIdentity::storage).isPresent();
    if (!readOnly && hasIdentity && notes.storedKeys().isEmpty()) {
      hints.add(RestoreReason.KEPT_IDENTITY.with(read().template().serviceAccount()));
    }
    if (!isLocal && !readOnly && notes.hasNewPolicy()) {
      String namespaces =
          restored.namespace().equals(set().namespace())
              ? restored.namespace()
              : restored.namespace() + " or " + set().namespace();
      hints.add(RestoreReason.NEW_NETWORK_POLICY.with(namespaces));
    }
    return hints;
  }

  @Override
  public Optional<LeakedCredentials> leaked() {
    List<String> users = sets.stream().flatMap(it -> it.notes().users().stream()).toList();
    return sets.getFirst()
        .notes()
        .leaked()
        .map(it ->
            new LeakedCredentials(it.replaced(), users, it.backupSecrets(), it.inManifests()));
  }

  /** The Secret in which the backups would keep the command's storage keys. */
  public Optional<String> storedKeys() {
    return sets.stream().flatMap(it -> it.notes().storedKeys().stream()).findFirst();
  }

  private static StepReason command(SecretEntry entry) {
    return RestoreReason.READ_SECRET.with(entry.secret(), entry.key().replace(".", "\\."));
  }

  /** The message about the containers that the restored pods lack. */
  public Optional<String> leftOut(boolean isLocal) {
    String why =
        isLocal ? "the sandbox can't run it" : "what it refers to is not in the files (-f)";
    return Optional.of(String.join(", container ", sets.getFirst().notes().leftOut()))
        .filter(names -> !names.isEmpty())
        .map(names -> "Left out, because %s: container %s".formatted(why, names));
  }
}
