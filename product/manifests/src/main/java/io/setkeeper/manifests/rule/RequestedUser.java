package io.setkeeper.manifests.rule;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.desired.UserPermissions;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.TreeDiff;
import io.setkeeper.manifests.users.SecretData;
import io.setkeeper.manifests.users.UserObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rule that declares an application's user, with a new Secret. {@link UserPermissions} has the
 * rest. A user that is declared already keeps its Secret, so other roles are refused.
 *
 * @param database by default, the name of the set or sharded cluster
 * @param roles by default, those of {@link #defaultRoles}
 * @param kept the Secrets that are kept apart from the manifests
 */
public record RequestedUser(
    String user, String password, Optional<String> database, Optional<String> roles, Bundle kept)
    implements Rule.OfSet {
  /** The roles of an application, unless its owner names others. */
  public static String defaultRoles(boolean isSharded) {
    return isSharded ? "readWrite,enableSharding" : "readWrite";
  }

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    String owner = set.deploymentName();
    String suffix = user.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    String secret = suffix.startsWith(owner + "-") ? suffix : owner + "-" + suffix;
    JsonNode before = set.item().tree();
    List<String> declared =
        UserAnnotations.of(Fields.strings(before, "metadata", "annotations"))
            .secrets(Principal.Kind.USER);
    if (set.is(ClusterRole.SHARD)) {
      return Stream.empty();
    }
    for (String name : declared) {
      Optional<Item> found =
          bundle.find("Secret", name, set.item()).or(() -> kept.find("Secret", name, set.item()));
      Optional<SecretData> data = found.map(it -> new SecretData(it.tree()));
      if (name.equals(secret) || data.filter(this::isThisUser).isPresent()) {
        requireSame(name, data);
        return Stream.empty();
      }
    }
    if (bundle.find("Secret", secret, set.item()).isPresent()
        || new PodReferences(set.pod()).all().anyMatch(it -> it.name().equals(secret))
        || secret.matches(Pattern.quote(owner) + "-(auth|ca|tls|backup)|.*-connection")) {
      throw new UnusableManifest(
          "The user %s needs the Secret %s, whose name is in use".formatted(user, secret),
          "Choose another name: --user USER");
    }
    ObjectNode after = before.deepCopy().asObject();
    Json.with(after, "metadata", "annotations")
        .put(
            Annotations.USERS,
            Stream.concat(declared.stream(), Stream.of(secret)).collect(Collectors.joining(",")));
    List<Edit> edits = new ArrayList<>(TreeDiff.between(JsonPointer.empty(), before, after));
    edits.add(
        new Edit.AddObjects(
            List.of(
                UserObjects.userSecret(
                    set.item().namespace(),
                    secret,
                    user,
                    password,
                    database.orElse(owner),
                    roles.orElse(defaultRoles(set.cluster().isPresent()))))));
    return Stream.of(
        new Step(
            set.item(),
            edits,
            "declares the user %s in the Secret %s".formatted(user, secret),
            "requested with --user",
            Optional.of("Secret " + secret)));
  }

  private boolean isThisUser(SecretData data) {
    return data.text("username").equals(Optional.of(user))
        && (database.isEmpty() || data.text("database").equals(database));
  }

  /**
   * Only the live Secret counts, because a rotation changes it and its file is not applied again.
   */
  private void requireSame(String secret, Optional<SecretData> data) {
    if (database.isPresent() && !data.flatMap(it -> it.text("database")).equals(database)) {
      throw new UnusableManifest(
          "The Secret %s declares the user %s already, so --database can't take effect"
              .formatted(secret, user),
          "Omit --database, or choose another name: --user USER");
    }
    if (roles.isPresent() && !data.flatMap(it -> it.text("roles")).equals(roles)) {
      throw new UnusableManifest(
          "The Secret %s declares the user %s already, so --roles can't take effect"
              .formatted(secret, user),
          "Change the roles in its file, and run: kubectl patch secret %s --type=merge -p '{\"stringData\":{\"roles\":\"%s\"}}' -n NAMESPACE"
              .formatted(secret, roles.get()));
    }
  }
}
