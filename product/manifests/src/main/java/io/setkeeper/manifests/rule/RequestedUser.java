package io.setkeeper.manifests.rule;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.TreeDiff;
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
 * The rule that declares an application's user, with a new Secret. {@link UserPermissions} adds the
 * rest. A user that is declared already keeps its Secret.
 *
 * @param database by default, the name of the set or sharded cluster
 * @param roles by default, those of {@link #defaultRoles}
 */
public record RequestedUser(
    String user, String password, Optional<String> database, Optional<String> roles)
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
    if (set.is(ClusterRole.SHARD) || declared.contains(secret)) {
      return Stream.empty();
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
            Optional.of("Secret %s (it has a password, so don't commit it)".formatted(secret))));
  }
}
