package io.setkeeper.cli.create;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.authoring.create.AdmissionPolicy;
import io.setkeeper.cli.InProcess;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.EvictionAnnotations;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The tests of the policy's text and of the advice to install it. StorageIT enforces it. */
class AdmissionPolicyTest {
  private static final String API = "GET /apis/admissionregistration.k8s.io/v1";
  private static final String COMMAND = "setkeeper admission-policy | kubectl apply";

  @AutoClose private final FakeApi api;
  @TempDir private Path directory = Path.of("");

  AdmissionPolicyTest() throws IOException {
    api = new FakeApi();
  }

  @Test
  void theCommandPrintsThePoliciesAndBindingsThatCheckLooksFor() {
    assertThat(policy())
        .map(Json::name)
        .containsExactlyElementsOf(
            AdmissionPolicy.NAMES.stream().flatMap(name -> List.of(name, name).stream()).toList());
  }

  /** Sidecars of several versions share one policy, so it must keep the keys of earlier ones. */
  @Test
  void itAllowsExactlyTheKeysThatTheSidecarWrites() throws Exception {
    String writable =
        Fields.objects(policy().getFirst(), "spec", "variables").stream()
            .filter(it -> Json.text(it, "name").equals("writable"))
            .map(it -> Json.text(it, "expression"))
            .findFirst()
            .orElseThrow();
    Set<String> written = keysIn("kubernetes", "OwnPod");
    written.addAll(keysIn("keeper", "ActiveTlsWriter"));
    written.addAll(keysIn("keeper", "users/ConnectionSecrets"));

    assertThat(Pattern.compile("[a-z.]+/[a-z-]+").matcher(writable).results())
        .map(MatchResult::group)
        .containsExactlyInAnyOrderElementsOf(written);
    assertThat(policy().get(2).toString())
        .contains(keysIn("manifests", "backup/SnapshotObjects"))
        .contains(EvictionAnnotations.ALL.keySet());
  }

  @Test
  void createPrintsTheCommandUnlessKubernetesIsTooOld() {
    assertThat(create("any")).contains("(1.30 or later)", "administrator", COMMAND + " -f -\n");
    assertThat(create("new", "--kubernetes=1.30")).contains(COMMAND);
    assertThat(create("old", "--kubernetes=1.29")).doesNotContain(COMMAND);
  }

  @Test
  void checkWarnsUntilAClusterThatHasPoliciesEnforcesBoth() throws IOException {
    create("shop");
    api.with(API, "{\"resources\": [{\"name\": \"validatingwebhookconfigurations\"}]}");
    assertThat(check()).doesNotContain("admission-policy");

    api.with(API, "{\"resources\": [{\"name\": \"validatingadmissionpolicies\"}]}");
    assertThat(check()).contains("[admission-policy]", COMMAND + " --kubeconfig ");

    install("setkeeper-sidecar", "Deny");
    install("setkeeper-snapshot", "Warn");
    assertThat(check()).contains("[admission-policy]");

    install("setkeeper-snapshot", "Deny");
    assertThat(check()).doesNotContain("admission-policy");
  }

  @Test
  void checkDoesNotWarnSomebodyWhoMayNotReadPolicies() throws IOException {
    create("shop");
    api.with(API, "{\"resources\": [{\"name\": \"validatingadmissionpolicies\"}]}")
        .forbidding(API + "/validatingadmissionpolicies/setkeeper-sidecar", "forbidden");

    assertThat(check()).doesNotContain("admission-policy");
  }

  private static List<? extends JsonNode> policy() {
    return ParsedFile.of("policy.yaml", run("admission-policy").out()).trees();
  }

  /** The keys of Setkeeper's labels and annotations that a source file names. */
  private static Set<String> keysIn(String module, String type) throws Exception {
    String file = "product/%1$s/src/main/java/io/setkeeper/%1$s/%2$s.java".formatted(module, type);
    Set<String> keys = new HashSet<>();
    for (MatchResult it :
        Pattern.compile("\\b(Labels|Annotations)\\.([A-Z_]+)\\b")
            .matcher(Files.readString(Path.of("..", file)))
            .results()
            .toList()) {
      Class<?> owner = it.group(1).equals("Labels") ? Labels.class : Annotations.class;
      keys.add(String.valueOf(owner.getField(it.group(2)).get(null)));
    }
    return keys;
  }

  private void install(String name, String action) {
    api.with(API + "/validatingadmissionpolicies/" + name, "{}")
        .with(
            API + "/validatingadmissionpolicybindings/" + name,
            "{\"spec\": {\"validationActions\": [\"%s\"]}}".formatted(action));
  }

  private String create(String name, String option) {
    return run(
            "create",
            name,
            "--output-dir=" + directory.resolve(name),
            "--sidecar-image=example.org/a/keeper:1",
            option)
        .out();
  }

  private String create(String name) {
    return create(name, "--namespace=shop");
  }

  private String check() throws IOException {
    String kubeconfig = "--kubeconfig=" + api.kubeconfig(directory);
    return run("check", directory.resolve("shop").toString(), kubeconfig).out();
  }

  private static Run run(String... words) {
    return InProcess.run(List.of(words)).succeeded();
  }
}
