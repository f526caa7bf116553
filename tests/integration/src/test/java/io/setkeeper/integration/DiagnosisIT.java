package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Shell;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.node.ObjectNode;

/**
 * Damaged Secrets of a set from {@code create}, each repaired with the commands that status prints.
 */
@Needs({Need.MONGOD, Need.KUBECTL})
class DiagnosisIT {
  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  private void damageAndRepairASingleMember() {
    shell().ok("setkeeper create shop --replicas 1");
    set.cli().up("-f", set.directory().resolve("shop").toString());
    awaitNoProblem(1);

    deleteTheTlsSecret();
    changeTheKeyFile();
    changeThePassword();
  }

  private void deleteTheTlsSecret() {
    shell().ok("kubectl delete secret shop-tls");

    String status = awaitStatus("the Secret shop-tls does not exist");
    shell().follow(status, "setkeeper rotate");
    awaitNoProblem(1);
  }

  private void changeTheKeyFile() {
    String key = shell().ok("kubectl get secret shop-auth -o jsonpath={.data.key} | base64 -d");
    patch("shop-auth", Map.of("key", "anotherKey"));

    awaitStatus("its key file is rejected by shop-0");
    patch("shop-auth", Map.of("key", key));
  }

  private void changeThePassword() {
    patch("shop-auth", Map.of("password", "wrong"));
    String status = awaitStatus("MongoDB on shop-0 rejects the sidecar's password");
    shell().ok("kubectl delete pod shop-0");
    awaitEvent("LoginRefused");
    Status.await(
        set.clusterCli(),
        it ->
            it.at("/members/0/state").asString("").equals("PRIMARY")
                && !it.path("healthy").asBoolean());
    shell().ok("kubectl wait --for=condition=Ready pod/shop-0 --timeout=120s");

    shell().follow(status, "setkeeper rotate");
    awaitNoProblem(1);
  }

  @Test
  @Tag("long")
  void statusNamesEachDamagedSecretAndItsRemedyWorks() {
    damageAndRepairASingleMember();
    set.cli().ok("scale", "statefulset/shop", "--replicas=3");
    awaitNoProblem(3);

    Authority other = Authority.named("other");
    patch(
        "shop-tls",
        Map.of(
            "ca.crt",
            other.pem(),
            "tls-combined.pem",
            other.memberPem("*.shop.default.svc.cluster.local")));
    shell().ok("kubectl delete pod shop-2");
    awaitEvent("TlsHandshakeFailed");

    String status = awaitStatus("TLS handshakes with shop-2 fail");
    assertThat(List.of(status, set.clusterCli().status(), set.clusterCli().ok("explain")))
        .allSatisfy(it ->
            assertThat(it)
                .contains("secret/shop-tls", "the TLS handshake fails", "may be working")
                .doesNotContain("DOWN", "recover-from"));
    assertThat(set.cli().ok("logs", "shop-2", "-c", "setkeeper"))
        .contains("may be working")
        .doesNotContain("recover-from");

    shell().follow(status, "setkeeper rotate");
    shell().follow(status, "kubectl delete");
    awaitNoProblem(3);
  }

  /** With a kubeconfig, the CLI takes the CA from the Secret instead of a pod's files. */
  private String awaitStatus(String problem) {
    return eventually()
        .until(() -> set.clusterCli().run("status").out(), it -> it.contains(problem));
  }

  private void awaitEvent(String reason) {
    eventually().until(() -> shell().ok("kubectl get events"), it -> it.contains(reason));
  }

  private void awaitNoProblem(int members) {
    Status.awaitHealthy(
        set.clusterCli(),
        it -> it.path("members").size() == members && it.path("problems").isEmpty());
  }

  private static ConditionFactory eventually() {
    return TestSet.patiently("the diagnosis").atMost(Duration.ofMinutes(2));
  }

  private void patch(String secret, Map<String, String> data) {
    ObjectNode patch = Json.object();
    data.forEach(patch.putObject("stringData")::put);
    shell().ok("kubectl patch secret %s --type=merge -p '%s'".formatted(secret, patch));
  }

  private Shell shell() {
    String path = Need.KUBECTL.program().getParent() + ":" + System.getenv("PATH");
    return new Shell(
        set.cli().with(Map.of("KUBECONFIG", set.cli().kubeconfig().toString(), "PATH", path)),
        set.directory());
  }
}
