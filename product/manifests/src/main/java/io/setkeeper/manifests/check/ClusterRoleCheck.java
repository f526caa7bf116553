package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.rule.MissingPermissions;
import io.setkeeper.manifests.users.Declarations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The check of what its role in a sharded cluster demands of a StatefulSet. */
final class ClusterRoleCheck implements Check {
  private static final String CONFIG_DIRECTORY = "/data/configdb";

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    if (set.cluster().isEmpty()) {
      return Stream.empty();
    }
    return Stream.of(
            label(set), port(set), directory(set), users(set, scope), permissions(set, scope))
        .flatMap(Optional::stream);
  }

  private static Optional<Diagnostic> label(DeclaredSet set) {
    return set.cluster()
        .filter(name -> !name.equals(set.labels().get(Labels.CLUSTER)))
        .map(name ->
            CheckCode.CLUSTER_LABEL.warning(
                set.item(),
                ("its pods lack the label %s: %s, which the cluster's NetworkPolicies require"
                        + " to allow their traffic")
                    .formatted(Labels.CLUSTER, name),
                "Write it into spec.template.metadata.labels, but not into the selector"));
  }

  private static Optional<Diagnostic> port(DeclaredSet set) {
    return set.member()
        .option("--shardsvr", "--configsvr")
        .filter(_ -> lacks(set, "--port"))
        .map(role ->
            CheckCode.CLUSTER_PORT.warning(
                set.item(),
                "mongod has no --port, and %s changes the default from 27017 to %d"
                    .formatted(role.flag(), set.port()),
                "Add --port 27017. If the set runs already, name the port that its members have now"));
  }

  private static Optional<Diagnostic> directory(DeclaredSet set) {
    return set.is(ClusterRole.CONFIG)
            && lacks(set, "--dbpath")
            && set.member().mount(set.pod(), CONFIG_DIRECTORY).isEmpty()
        ? Optional.of(
            CheckCode.NO_VOLUME.error(
                set.item(),
                "without --dbpath, config servers keep their data in %s, where no volume is mounted"
                    .formatted(CONFIG_DIRECTORY),
                "Before the first start, add --dbpath with the mount path of the volume"))
        : Optional.empty();
  }

  private static boolean lacks(DeclaredSet set, String flag) {
    return !set.member().has(flag) && set.member().gaps().isEmpty();
  }

  /**
   * A shard needs users of its own for tools such as an exporter, so only a Secret that shows
   * access to application data is a finding. A converted set keeps its users until its clients have
   * moved.
   */
  private static Optional<Diagnostic> users(DeclaredSet set, Scope scope) {
    UserAnnotations named =
        UserAnnotations.of(Fields.strings(set.item().tree(), "metadata", "annotations"));
    List<String> secrets =
        set.is(ClusterRole.ROUTER)
            ? named.declarations()
            : Stream.of(Principal.Kind.values())
                .flatMap(kind ->
                    named.secrets(kind).stream()
                        .flatMap(name -> scope.objects().find("Secret", name, set.item()).stream())
                        .filter(secret -> isForApplications(kind, secret)))
                .map(Item::name)
                .toList();
    return !secrets.isEmpty()
            && (set.is(ClusterRole.ROUTER) || (set.is(ClusterRole.SHARD) && set.isBehindRouters()))
        ? Optional.of(
            CheckCode.CLUSTER_USERS.warning(
                set.item(),
                "it declares %s, but routers know only the users and roles of the config servers"
                    .formatted(String.join(", ", secrets)),
                "Declare these on the config servers' StatefulSet instead, in %s or %s"
                    .formatted(Annotations.USERS, Annotations.ROLES)))
        : Optional.empty();
  }

  private static boolean isForApplications(Principal.Kind kind, Item secret) {
    try {
      Declaration declared = Declarations.read(kind, secret.tree());
      return Stream.concat(
              Stream.of(declared.principal()).filter(it -> !it.isUser()), declared.roles().stream())
          .anyMatch(role ->
              !List.of("admin", "config", "local").contains(role.database())
                  || role.name().equals("readWriteAnyDatabase"));
    } catch (UnusableManifest invalidOrEncrypted) {
      return false;
    }
  }

  /** In a running cluster, the sidecar reports a missing right itself. */
  private static Optional<Diagnostic> permissions(DeclaredSet set, Scope scope) {
    return set.is(ClusterRole.CONFIG)
            && scope.complete().isEmpty()
            && !MissingPermissions.mayCoordinate(set, scope.objects())
        ? Optional.of(
            CheckCode.CLUSTER_RIGHTS.warning(
                set.item(),
                "no Role in these files lets its sidecar list and watch all StatefulSets of the namespace, so it adds no shard",
                "Run setkeeper modernize on the manifests, which adds that"))
        : Optional.empty();
  }
}
