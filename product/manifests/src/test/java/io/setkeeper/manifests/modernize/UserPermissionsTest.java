package io.setkeeper.manifests.modernize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.check.Checks;
import io.setkeeper.manifests.check.Scope;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.users.UserObjects;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UserPermissionsTest {

  private static String set(String annotations) {
    return """
    apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: shop
      annotations: {%s}
    spec:
      serviceName: shop
      template:
        metadata:
          labels: {app: shop}
        spec:
          containers:
          - name: mongod
            image: mongo:8.0.4
            args: [--replSet, rs0]
    """
        .formatted(annotations);
  }

  private static String modernized(String text) {
    return Modernizer.modernize(List.of(new Source("shop.yaml", text)), Runs.PLAIN)
        .files()
        .getFirst()
        .text();
  }

  private static List<String> findings(String text) {
    Bundle files = new Bundle(List.of(ParsedFile.of("shop.yaml", text)), "default");
    return Checks.run(Scope.ofFiles(files, Optional.empty())).stream()
        .filter(it -> it.code().label().equals("users"))
        .map(it -> it.cause() + ". " + it.remedy())
        .toList();
  }

  @Test
  void checkFindsWhatASecondUserLacksAndModernizeAddsIt() {
    String edited = modernized(set("setkeeper.io/users: 'app'")).replace("'app'", "'app, reports'");

    assertThat(findings(edited)).hasSize(2).allMatch(it -> it.contains("reports-connection"));
    assertThat(modernized(edited))
        .doesNotContain("[app]")
        .contains(
            "resourceNames: [app, reports]", "resourceNames: [app-connection, reports-connection]");
    assertThat(findings(modernized(edited))).isEmpty();
  }

  @Test
  void checkWarnsIfClientsNeedCertificates() {
    String text = set("setkeeper.io/users: app").replace("rs0]", "rs0, --tlsCAFile, /ca]");

    assertThat(findings(text)).anyMatch(it -> it.contains("demands a certificate"));
  }

  @Test
  void noRuleIsLeftWithoutNames() {
    String roles = modernized(set("setkeeper.io/roles: 'auditor'"));

    assertThat(roles).containsOnlyOnce("resources: [secrets]");
    assertThat(modernized(roles.replace("'auditor'", "''"))).doesNotContain("[secrets]");
    assertThat(modernized(set(""))).doesNotContain("shop-users");
  }

  @Test
  void aPersonsRoleOfTheSameNameIsNotTakenOver() {
    String role =
        "---\n"
            + "{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name:"
            + " shop-users}}\n";

    assertThatThrownBy(() -> modernized(set("setkeeper.io/users: app") + role))
        .hasMessageContaining("Role shop-users");
  }

  @Test
  void checkNamesEachBadSecretOnce() {
    String text =
        String.join(
            "---\n",
            modernized(set("setkeeper.io/users: 'a,b,c,d'")),
            UserObjects.userSecret("", "a", "a", "sesame\n", "shop", "read"),
            UserObjects.userSecret("", "b", "b", "sesame", "shop", "readwrite"),
            UserObjects.userSecret("", "c", "b", "sesame", "shop", "read"),
            UserObjects.userSecret("", "d", "${USER}", "${PASSWORD}", "shop", "read"));

    assertThat(findings(text))
        .hasSize(3)
        .asString()
        .contains(
            "Secret a ends in a line break",
            "Write readWrite@shop",
            "Secret b declares user b@shop, too")
        .doesNotContain("sesame");
  }

  @Test
  void checkNamesTheKeysThatHaveNoEffectEvenIfTheValuesAreFilledInLater() {
    String text =
        modernized(set("setkeeper.io/users: 'a,b', setkeeper.io/roles: c"))
            + """
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: a}
            stringData: {username: a, password: p, database: shop, roles: read, caFile: '',
              connectionOptions: w=1, authenticationRestrictions: sesame}
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: b}
            data: {cafile: ''}
            stringData: {username: b, password: '${P}', database: shop, roles: read, privileges: x}
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: c}
            stringData: {role: c, database: shop, roles: read, password: sesame}
            """;

    assertThat(findings(text))
        .hasSize(3)
        .asString()
        .contains(
            "the key authenticationRestrictions of Secret a has no effect",
            "the keys cafile, privileges of Secret b have no effect",
            "the key password of Secret c has no effect. Use only the keys of a role: role,")
        .doesNotContain("sesame");
  }
}
