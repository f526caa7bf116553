package io.setkeeper.manifests.desired;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.backup.SnapshotObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.modernize.ExplanatoryComments;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.text.Yaml;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.ExpectedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The generator of the files in {@code deploy} that have the objects beside the StatefulSet. {@code
 * -Dexpected=write} rewrites them.
 */
class KustomizeFilesTest {
  private static final Path DEPLOY = Checkout.ROOT.resolve("deploy");

  @Test
  void theBaseHasTheDesiredObjects() throws IOException {
    DesiredObjects desired = desired(base());
    List<DesiredObject> all = new ArrayList<>(DesiredObjects.objects(desired.all()).toList());
    all.replaceAll(it -> it.kind().equals("Role") ? withOwnPodsLast(it, desired) : it);
    ObjectNode governing = desired.governingService();
    Json.with(governing, "metadata", "labels").put("name", "mongo"); // as in the recipe

    check(
        "manifests/access.yaml",
        """
        docs/security/rbac.md says what fails without each permission.
        For another namespace, set `namespace:` in your own kustomization.yaml, which also changes the RoleBinding.
        Kustomize does not rename the objects in the Role: see docs/deploy/kustomize.md#rename-the-set.
        """,
        take(all, "ServiceAccount", "Role", "RoleBinding"));
    check(
        "manifests/services.yaml",
        "The governing Service gives each member its stable name, such as mongo-0.mongo.NAMESPACE.svc.cluster.local.",
        Yaml.block(governing) + "\n---\n" + take(all, "Service"));
    check(
        "manifests/network-policy.yaml",
        """
        To admit the clients of another namespace:
          kubectl label namespace shop setkeeper.io/client=true --field-manager=flux-client-side-apply
        The overlay `monitoring` opens the sidecar's port. docs/deploy/networking.md says how to allow further ports.
        """,
        take(all, "NetworkPolicy"));
    check("manifests/disruption-budget.yaml", "", take(all, "PodDisruptionBudget"));
    assertThat(all).as("the objects without a file").isEmpty();
  }

  @Test
  void theOverlayForSnapshotsHasTheirPermissions() throws IOException {
    ObjectNode statefulSet = base();
    ObjectNode backup =
        read("overlays/backup/statefulset.yaml").findValues("value").stream()
            .filter(it -> Json.text(it, "name").equals("backup"))
            .findFirst()
            .orElseThrow()
            .asObject();
    PodEditor.env(backup).add(PodEditor.variable(SnapshotObjects.CLASS, "snapshots"));
    PodEditor.of(statefulSet).containers().add(backup);
    DesiredObjects desired = desired(statefulSet);

    check(
        "overlays/backup-snapshots/access.yaml",
        """
        The permissions with which the sidecar takes a VolumeSnapshot for a backup, and starts a pod that saves it.
        The admission policy restricts them: docs/security/rbac.md#admission-policy.
        """,
        new Permissions(desired.set(), desired.bundle())
            .ofSnapshots()
            .map(DesiredObject::yaml)
            .collect(Collectors.joining("---\n")));
  }

  /** Users' kustomizations address the rules by their index, as the manual shows. */
  private static DesiredObject withOwnPodsLast(DesiredObject role, DesiredObjects desired) {
    List<Grant> grants =
        new Permissions(desired.set(), desired.bundle())
            .sidecarGrants().stream()
                .sorted(Comparator.comparing(it -> it.verbs().equals("patch")))
                .toList();
    return role.withBody(() -> Grant.rules(grants));
  }

  private static ObjectNode base() throws IOException {
    return read("manifests/statefulset.yaml").asObject();
  }

  private static JsonNode read(String file) throws IOException {
    return Yaml.parse(Files.readString(DEPLOY.resolve(file)));
  }

  private static DesiredObjects desired(JsonNode statefulSet) {
    Bundle alone = new Bundle(List.of(ParsedFile.ofLive("", List.of(statefulSet))), "default");
    return new DesiredObjects(
        alone.sets().findFirst().orElseThrow(), alone, ModernizeOptions.unchanged("default"));
  }

  /** Removes the objects of these kinds from a list, and returns their text. */
  private static String take(List<DesiredObject> all, String... kinds) {
    List<DesiredObject> taken =
        all.stream().filter(it -> List.of(kinds).contains(it.kind())).toList();
    all.removeAll(taken);
    return taken.stream()
        .map(it -> ExplanatoryComments.sentences(it.why()) + it.yaml())
        .collect(Collectors.joining("---\n"));
  }

  private static void check(String file, String advice, String objects) {
    String head =
        "Generated from statefulset.yaml. To change it, add a patch to your own kustomization.yaml.\n";
    ExpectedFile.check(DEPLOY.resolve(file), Yaml.comment(head + advice) + "\n" + objects);
  }
}
