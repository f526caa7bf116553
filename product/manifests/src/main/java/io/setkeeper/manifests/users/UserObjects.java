package io.setkeeper.manifests.users;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.users.ConnectionOptions;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.text.Scalars;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects for the declared users of a set, as YAML.
 *
 * @param namespace empty if the objects name none
 */
public record UserObjects(String namespace, String statefulSet) {

  /** The type of a connection Secret. The sidecar writes no Secret of another type. */
  public static final String CONNECTION_TYPE = "servicebinding.io/mongodb";

  private static final String RBAC = "rbac.authorization.k8s.io/v1";
  private static final List<String> READ = List.of("get", "list", "watch");
  private static final List<String> WRITE = List.of("get", "list", "watch", "patch");

  /**
   * The Secret that declares a new user, with the connection options for a fast failover.
   *
   * @param roles as in {@code readWrite, read@other}
   */
  public static String userSecret(
      String namespace,
      String secret,
      String username,
      String password,
      String database,
      String roles) {
    return head("v1", "Secret", namespace, secret)
        + "stringData:\n  username: %s\n  password: %s\n  database: %s\n  roles: %s\n"
            .formatted(
                Scalars.text(username),
                Scalars.text(password),
                Scalars.text(database),
                Scalars.text(roles))
        + "  %s: %s\n".formatted(ConnectionOptions.KEY, ConnectionOptions.FAILOVER.text());
  }

  /** The name of the Role and of the RoleBinding. */
  public String roleName() {
    return statefulSet + "-users";
  }

  /** The connection Secret for a user's Secret. It has no data, so no tool writes any back. */
  public String connectionSecret(String secret) {
    return labelled("v1", "Secret", UserAnnotations.connectionOf(secret))
        + "# The sidecar writes the data when the user exists.\ntype: %s\n"
            .formatted(CONNECTION_TYPE);
  }

  /** The Role that allows the sidecars these Secrets, and no others. */
  public String role(UserAnnotations declared) {
    return labelled(RBAC, "Role", roleName()) + rules(declared);
  }

  /** The RoleBinding, up to its metadata. */
  public String bindingHead() {
    return labelled(RBAC, "RoleBinding", roleName());
  }

  /** The Role's field {@code rules}. */
  public static String rules(UserAnnotations declared) {
    String rules = rule(declared.declarations(), READ) + rule(declared.connections(), WRITE);
    return rules.isEmpty() ? "rules: []\n" : "rules:\n" + rules;
  }

  /** The Secrets for which some Roles lack a right that the sidecar needs. */
  public static List<String> notAllowed(UserAnnotations declared, List<JsonNode> roles) {
    List<ObjectNode> rules =
        roles.stream().flatMap(role -> Fields.objects(role, "rules").stream()).toList();
    return Stream.concat(
            declared.declarations().stream().filter(it -> !allow(rules, it, READ)),
            declared.connections().stream().filter(it -> !allow(rules, it, WRITE)))
        .toList();
  }

  private static boolean allow(List<ObjectNode> rules, String secret, List<String> verbs) {
    List<ObjectNode> matching =
        rules.stream()
            .filter(rule -> has(rule, "apiGroups", "") && has(rule, "resources", "secrets"))
            .filter(rule ->
                rule.path("resourceNames").isEmpty()
                    || Fields.texts(rule, "resourceNames").contains(secret))
            .toList();
    return verbs.stream()
        .allMatch(verb -> matching.stream().anyMatch(rule -> has(rule, "verbs", verb)));
  }

  private static boolean has(JsonNode rule, String field, String value) {
    return Fields.texts(rule, field).stream().anyMatch(it -> it.equals(value) || it.equals("*"));
  }

  /** A rule without names would allow every Secret, so it is left out. */
  private static String rule(List<String> secrets, List<String> verbs) {
    if (secrets.isEmpty()) {
      return "";
    }
    return """
    - apiGroups: [""]
      resources: [secrets]
      resourceNames: %s
      verbs: %s
    """
        .formatted(secrets.stream().map(Scalars::text).toList(), verbs);
  }

  private String labelled(String apiVersion, String kind, String name) {
    return head(apiVersion, kind, namespace, name)
        + "  labels:\n    %s: %s\n".formatted(Labels.USERS_OF, Scalars.text(statefulSet));
  }

  private static String head(String apiVersion, String kind, String namespace, String name) {
    return "apiVersion: %s\nkind: %s\nmetadata:\n  name: %s\n"
            .formatted(apiVersion, kind, Scalars.text(name))
        + (namespace.isEmpty() ? "" : "  namespace: %s\n".formatted(Scalars.text(namespace)));
  }
}
