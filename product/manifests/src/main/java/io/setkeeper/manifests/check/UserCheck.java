package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.users.BuiltInRoles;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.desired.UserPermissions;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.users.Declarations;
import io.setkeeper.manifests.users.KeyText;
import io.setkeeper.manifests.users.UserObjects;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The check of declared users and roles: their Secrets, the connection Secrets, and the sidecar's
 * permissions. People keep passwords apart from their manifests, so the files need not have the
 * Secret of a user.
 */
final class UserCheck implements Check {
  private static final String MODERNIZE = "Run setkeeper modernize on the manifests, which adds it";

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    if (!scope.complete().isEmpty()) {
      return Stream.empty(); // in a cluster, the sidecar reads the Secrets and reports their faults
    }
    UserAnnotations named =
        UserAnnotations.of(Fields.strings(set.item().tree(), "metadata", "annotations"));
    List<Diagnostic> findings = new ArrayList<>();
    Map<Principal, Item> declared = new HashMap<>();
    Map<Principal, Item> granted = new LinkedHashMap<>();
    for (Principal.Kind kind : Principal.Kind.values()) {
      named
          .fault(kind)
          .ifPresent(fault ->
              findings.add(
                  CheckCode.USERS.error(
                      set.item(), fault, "Use a comma-separated list of Secret names")));
      List<Item> secrets =
          named.secrets(kind).stream()
              .flatMap(name -> scope.objects().find("Secret", name, set.item()).stream())
              .toList();
      for (Item secret : secrets) {
        Declarations.unknownKeys(kind, secret.tree())
            .ifPresent(
                it -> findings.add(CheckCode.USERS.warning(secret, it.cause(), it.remedy())));
      }
      for (Item secret : readable(secrets)) {
        try {
          Declaration declaration = Declarations.read(kind, secret.tree());
          if (declaration instanceof Declaration.User user
              && user.options().declinesTls()
              && set.member().demandsTls()) {
            Diagnostic it =
                Declarations.lockedOut(secret.name(), "setkeeper tls off --for-clients");
            findings.add(CheckCode.USERS.error(secret, it.cause(), it.remedy()));
          }
          declaration.roles().forEach(role -> granted.putIfAbsent(role, secret));
          Item first = declared.putIfAbsent(declaration.principal(), secret);
          if (first != null) {
            findings.add(
                CheckCode.USERS.error(
                    secret,
                    "%s declares %s, too".formatted(first, declaration.principal().described()),
                    "Change the name in one of them"));
          }
        } catch (UnusableManifest e) {
          findings.add(CheckCode.USERS.error(secret, e.what(), e.remedy()));
        }
      }
    }
    if (declared.keySet().stream().filter(it -> !it.isUser()).count()
        == named.secrets(Principal.Kind.ROLE).size()) {
      granted.keySet().removeIf(role -> BuiltInRoles.has(role) || declared.containsKey(role));
      granted.forEach((role, secret) ->
          findings.add(
              CheckCode.USERS.warning(
                  secret,
                  role.described() + " is neither built in nor declared",
                  BuiltInRoles.remedy(role))));
    }
    return Stream.concat(findings.stream(), companions(named, set, scope));
  }

  /** The Secrets whose values no tool decrypts or replaces on the way to the cluster. */
  private static List<Item> readable(List<Item> secrets) {
    return secrets.stream()
        .filter(secret -> !secret.tree().has("sops"))
        .filter(secret ->
            Stream.of("data", "stringData")
                .flatMap(field -> secret.tree().path(field).valueStream())
                .noneMatch(value -> KeyText.PLACEHOLDER.matcher(Json.text(value)).find()))
        .toList();
  }

  private static Stream<Diagnostic> companions(
      UserAnnotations named, DeclaredSet set, Scope scope) {
    List<Diagnostic> findings = new ArrayList<>();
    for (String name : named.connections()) {
      Optional<Item> secret = scope.objects().find("Secret", name, set.item());
      if (secret.isEmpty()) {
        findings.add(
            lacks(
                "Secret",
                set,
                scope,
                "the connection Secret %s is not in %s".formatted(name, scope.place("Secret"))));
      } else if (!Json.text(secret.get().tree(), "type").equals(UserObjects.CONNECTION_TYPE)) {
        findings.add(
            CheckCode.USERS.error(
                secret.get(),
                "the sidecar writes no connection string into a Secret of this type",
                "Create it with type: " + UserObjects.CONNECTION_TYPE));
      }
    }
    if (!named.connections().isEmpty()
        && set.member().has("--tlsCAFile", "--sslCAFile")
        && !set.member()
            .has(
                "--tlsAllowConnectionsWithoutCertificates",
                "--sslAllowConnectionsWithoutCertificates")) {
      findings.add(
          CheckCode.USERS.warning(
              set.item(),
              "mongod demands a certificate of each client with TLS, and connection Secrets have none",
              "Add --tlsAllowConnectionsWithoutCertificates, unless the applications have their own"));
    }
    List<String> denied = UserPermissions.notAllowed(named, boundRoles(set, scope.objects()));
    if (!denied.isEmpty()) {
      findings.add(
          lacks(
              "Role",
              set,
              scope,
              "no Role in %s gives the sidecar permissions for Secret %s"
                  .formatted(scope.place("Role"), String.join(", ", denied))));
    }
    return findings.stream();
  }

  private static Diagnostic lacks(String kind, DeclaredSet set, Scope scope, String problem) {
    return CheckCode.USERS.of(scope.missing(kind), set.item(), problem, MODERNIZE);
  }

  private static List<JsonNode> boundRoles(DeclaredSet set, Bundle objects) {
    String account = set.account().orElse("default");
    return objects
        .items("RoleBinding")
        .filter(it -> objects.together(it, set.item()))
        .map(Item::tree)
        .filter(binding ->
            Fields.objects(binding, "subjects").stream()
                .anyMatch(it -> Json.text(it, "name").equals(account)))
        .flatMap(binding ->
            objects.find("Role", Json.text(binding, "roleRef", "name"), set.item()).stream())
        .map(Item::tree)
        .toList();
  }
}
