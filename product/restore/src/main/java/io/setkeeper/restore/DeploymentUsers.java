package io.setkeeper.restore;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.users.Declarations;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.PasswordCheck;
import io.setkeeper.mongodb.StoredUsers;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.SetCredentials;
import io.setkeeper.remote.cluster.SidecarSecrets;
import io.setkeeper.status.StatusReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The reader of the users who have a password, in a replica set of a deployment. */
record DeploymentUsers(MongoDeployment deployment, MongodAccess access) {
  /** How a user relates to its Secret. */
  enum State {
    /** A majority of the members has it with the password of its Secret. */
    CURRENT,
    /** It may still have another password. */
    PENDING,
    /** It is the new user of an unfinished rotation. */
    ROTATING,
    /** The Secret declares another user by now. */
    FORMER
  }

  /**
   * A user.
   *
   * @param set the name of its StatefulSet
   * @param secret empty if no Secret decides its password
   */
  record User(String set, Principal principal, Optional<String> secret, State state) {}

  /** All but the sidecars' own; empty if no member lists them. */
  Optional<List<User>> read(MongoSet set) {
    JsonNode statefulSet = deployment.kube().find(set.ref()).orElseThrow(set::gone);
    ContainerVariables.Sources sources =
        SidecarSecrets.readable(deployment.kube(), set.namespace());
    List<Principal> sidecars =
        PodTemplate.of(statefulSet).sidecars().stream()
            .flatMap(it -> SetCredentials.userOf(it, sources).stream())
            .map(it -> Principal.user(it.user(), it.authSource()))
            .toList();
    List<JsonNode> secrets =
        UserAnnotations.of(Fields.strings(statefulSet, "metadata", "annotations"))
            .secrets(Principal.Kind.USER)
            .stream()
            .<JsonNode>flatMap(it -> sources.find(Kind.SECRET, it).stream())
            .toList();
    try (StatusReader reader = StatusReader.open(deployment.open(set), access)) {
      var _ = reader.read();
      return reader.snapshot().pods().stream()
          .flatMap(
              pod -> reader.send(pod, (mongods, host) -> ask(mongods, host, set, secrets)).stream())
          .findFirst()
          .map(all -> all.stream().filter(it -> !sidecars.contains(it.principal())).toList());
    }
  }

  private static Optional<List<User>> ask(
      Mongods mongods, HostPort host, MongoSet set, List<JsonNode> secrets) {
    try {
      StoredUsers stored = mongods.users(host, List.of(), new PasswordCheck());
      return Optional.of(
          stored.withPasswords().stream().map(it -> user(set, it, stored, secrets)).toList());
    } catch (IOException notThePrimary) {
      return Optional.empty();
    }
  }

  private static User user(
      MongoSet set, UsersView.Stored user, StoredUsers stored, List<JsonNode> secrets) {
    Principal principal = user.principal();
    User unmanaged = new User(set.name(), principal, Optional.empty(), State.CURRENT);
    Optional<JsonNode> secret =
        secrets.stream().filter(it -> user.secret().equals(Optional.of(Json.name(it)))).findFirst();
    try {
      if (secret.isEmpty()) {
        return unmanaged;
      }
      Declaration declared = Declarations.user(secret.get());
      if (!declared.principal().equals(principal)) {
        return new User(set.name(), principal, user.secret(), State.FORMER);
      }
      if (!Meta.annotation(secret.get(), Annotations.USER_MARK).isEmpty()) {
        return new User(set.name(), principal, user.secret(), State.ROTATING);
      }
      boolean isCurrent =
          !stored.differences(declared).contains("password") && stored.isCommitted(principal);
      return new User(
          set.name(), principal, user.secret(), isCurrent ? State.CURRENT : State.PENDING);
    } catch (UnusableManifest reportedByStatus) {
      return unmanaged;
    }
  }
}
