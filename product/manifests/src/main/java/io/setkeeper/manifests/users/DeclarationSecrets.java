package io.setkeeper.manifests.users;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.users.ConnectionOptions;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.Privilege;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The Secrets that declare users and roles, as a backup keeps them and a restore recreates them.
 */
public final class DeclarationSecrets {
  private static final List<String> KEPT =
      List.of(
          "username", "role", "database", "roles", "privileges", "caFile", ConnectionOptions.KEY);

  private DeclarationSecrets() {}

  /** A Secret without its password and without unknown keys; empty if it is invalid. */
  public static Optional<ObjectNode> withoutPassword(Principal.Kind kind, JsonNode secret) {
    try {
      var _ = Declarations.read(kind, secret);
      ObjectNode kept = Meta.create("v1", "Secret", "", Json.name(secret));
      ObjectNode data = kept.putObject("stringData");
      KEPT.forEach(key -> new SecretData(secret).text(key).ifPresent(it -> data.put(key, it)));
      return Optional.of(kept);
    } catch (UnusableManifest reportedByStatus) {
      return Optional.empty();
    }
  }

  /** The Secret for a user or role in the data. A user gets the options of {@code create}. */
  public static ObjectNode of(Declaration declaration, String namespace) {
    Principal principal = declaration.principal();
    String roles =
        declaration.roles().stream()
            .map(it -> it.database().equals(principal.database()) ? it.name() : it.toString())
            .sorted()
            .collect(Collectors.joining(", "));
    return switch (declaration) {
      case Declaration.User user -> {
        String text =
            UserObjects.userSecret(
                namespace,
                user.secret(),
                principal.name(),
                user.password(),
                principal.database(),
                roles);
        yield ParsedFile.of("", text).trees().getFirst().deepCopy().asObject();
      }
      case Declaration.Role role -> {
        ObjectNode secret = Meta.create("v1", "Secret", namespace, role.secret());
        secret
            .putObject("stringData")
            .put("role", principal.name())
            .put("database", principal.database())
            .put("roles", roles)
            .put(
                "privileges",
                role.privileges().stream()
                    .map(DeclarationSecrets::text)
                    .sorted()
                    .toList()
                    .toString());
        yield secret;
      }
    };
  }

  /** Adds the label by which the chart accepts a Secret in place of the one that it generated. */
  public static ObjectNode markRestored(ObjectNode secret, String originalNamespace) {
    Json.with(secret, "metadata", "labels").put(Labels.RESTORED_FROM, originalNamespace);
    return secret;
  }

  private static String text(Privilege privilege) {
    ObjectNode json = Json.object();
    ObjectNode resource = json.putObject("resource");
    new TreeMap<>(privilege.resource()).forEach(resource::put);
    Privilege.FLAGS.stream().filter(resource::has).forEach(flag -> resource.put(flag, true));
    json.putArray("actions").add(privilege.action());
    return json.toString();
  }
}
