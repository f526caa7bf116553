package io.setkeeper.restore.newset;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.engine.RandomSecrets;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.CloudIdentity;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupIdentity;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.users.DeclarationSecrets;
import io.setkeeper.manifests.users.SecretData;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.PasswordCheck;
import io.setkeeper.mongodb.StoredUsers;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.SeparateRepository;
import io.setkeeper.status.StatusReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What applications and their owner get from a restored set: connection Secrets, TLS and backups.
 */
public record RestoredService(MongoDeployment deployment, MongodAccess access) {
  /**
   * Creates the missing Secrets of declared users and roles from the restored data. Descriptions
   * before format 4 have only their names.
   *
   * @return a line for each Secret
   */
  public List<String> recoverDeclarations() {
    List<String> lines = new ArrayList<>();
    for (MongoSet set : deployment.replicaSets()) {
      for (Principal.Kind kind : Principal.Kind.values()) {
        declared(set).secrets(kind).stream()
            .filter(name -> secret(name).isEmpty())
            .forEach(name -> lines.add(text(recover(set, kind, name))));
      }
    }
    return lines;
  }

  private StepReason recover(MongoSet set, Principal.Kind kind, String name) {
    Optional<Declaration> found;
    try (StatusReader reader = StatusReader.open(deployment.open(set), access)) {
      var _ = reader.read();
      found =
          reader.snapshot().pods().stream()
              .flatMap(pod -> reader.send(pod, RestoredService::users).stream())
              .findFirst()
              .flatMap(it -> it.declaredBy(kind, name, RandomSecrets.password()));
    }
    if (found.isEmpty()) {
      return RestoreReason.UNKNOWN_DECLARATION.with(name);
    }
    Ref ref = Ref.to(Kind.SECRET, set.namespace(), name);
    String original = Json.text(statefulSet(set), "metadata", "labels", RestoreManifests.LABEL);
    deployment
        .kube()
        .create(
            ref,
            DeclarationSecrets.markRestored(
                DeclarationSecrets.of(found.get(), set.namespace()), original));
    return RestoreReason.RECOVERED_DECLARATION.with(name, found.get().principal().described());
  }

  private static Optional<StoredUsers> users(Mongods mongods, HostPort member) {
    try {
      return Optional.of(mongods.users(member, List.of(), new PasswordCheck()));
    } catch (IOException notThePrimary) {
      return Optional.empty();
    }
  }

  /** The connection Secrets that don't have their user's password yet. */
  public List<String> pendingConnections() {
    return users()
        .filter(it -> !password(it).equals(password(UserAnnotations.connectionOf(it))))
        .map(UserAnnotations::connectionOf)
        .toList();
  }

  /** What the owner should know. */
  public List<String> notes() {
    List<StepReason> notes = new ArrayList<>();
    PodTemplate pod = MongoSet.template(deployment.kube(), statefulSet(deployment.users()));
    notes.add(
        pod.backup()
            .map(it ->
                SeparateRepository.suffixIn(it.tree())
                    .map(suffix -> RestoreReason.SEPARATE_BACKUPS.with(suffix))
                    .orElseGet(() ->
                        mayOnlyRead(it)
                            ? RestoreReason.BACKUPS_NEED_GRANT.with(deployment.namespace())
                            : RestoreReason.WITH_BACKUPS.with()))
            .orElseGet(() ->
                RestoreReason.WITHOUT_BACKUPS.with(
                    deployment.clusterName().isPresent() ? "cluster" : "replica set")));
    if (!deployment.runtime().isLocal()
        && pod.server().filter(it -> it.has("--tlsAllowInvalidHostnames")).isPresent()) {
      notes.add(RestoreReason.OLD_CERTIFICATE.with());
    }
    if (deployment
        .kube()
        .listIfAllowed(Kind.POD_DISRUPTION_BUDGET, deployment.namespace())
        .isEmpty()) {
      notes.add(RestoreReason.NO_BUDGET.with());
    }
    List<String> pending = pendingConnections();
    users()
        .map(UserAnnotations::connectionOf)
        .forEach(it ->
            notes.add(
                (pending.contains(it)
                        ? RestoreReason.CONNECTION_PENDING
                        : RestoreReason.CONNECTION_READY)
                    .with(it)));
    return Stream.concat(PausedTtl.of(deployment).stream(), notes.stream().map(this::text))
        .toList();
  }

  /**
   * Unless its owner has granted more, a cloud identity can't write from the namespace for
   * restores.
   */
  private boolean mayOnlyRead(Container backup) {
    String namespace = deployment.namespace();
    return BackupIdentity.storage(backup).isPresent()
        && CloudIdentity.restoreNamespace(namespace).equals(namespace);
  }

  private Stream<String> users() {
    return declared(deployment.users()).secrets(Principal.Kind.USER).stream()
        .filter(it -> secret(it).isPresent());
  }

  private Optional<String> password(String secret) {
    try {
      return secret(secret).flatMap(it -> new SecretData(it).text("password"));
    } catch (UnusableManifest reportedByStatus) {
      return Optional.of("");
    }
  }

  private UserAnnotations declared(MongoSet set) {
    return UserAnnotations.of(Fields.strings(statefulSet(set), "metadata", "annotations"));
  }

  private JsonNode statefulSet(MongoSet set) {
    return deployment.kube().find(set.ref()).orElseThrow(set::gone);
  }

  private Optional<ObjectNode> secret(String name) {
    return deployment.kube().find(Ref.to(Kind.SECRET, deployment.namespace(), name));
  }

  private String text(StepReason reason) {
    return new Wording(deployment.runtime(), deployment.users()).of(reason);
  }
}
