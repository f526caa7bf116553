package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Endpoints;
import io.setkeeper.fixture.Manifests;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tests of the files in deploy/, applied as a user does. */
@Tag("long")
class DeployIT {
  @TempDir private Path directory = Path.of("");

  @Test
  @Tag("cluster")
  @ClusterNeeds(ClusterNeeds.Thing.KUBECTL)
  void kubectlAppliesTheOverlayForThisVersionOfKubernetes() throws IOException {
    Target target = Target.fromProperties();
    try (TestSet set = TestSet.in(target, "deployed", "mongo")) {
      applyKustomization(set, overlay(target));

      formsAndItsServiceFollowsThePrimary(set);
    }
  }

  @Test
  @Tag("sandbox")
  @ClusterNeeds(ClusterNeeds.Thing.SANDBOX)
  void upAppliesTheManifests() throws IOException {
    Target target = Target.fromProperties();
    try (TestSet set = TestSet.in(target, "deployed", "mongo")) {
      Manifests.copy(
          target.checkout().resolve("deploy/manifests"),
          directory,
          text -> text.replaceAll("(?m)^metadata:$", "$0\n  namespace: " + set.namespace()));
      Files.delete(directory.resolve("kustomization.yaml"));

      Cli.launcher()
          .ok(
              "up",
              "--detach",
              "--timeout=10m",
              "--filename=" + directory,
              "--state=" + target.sandbox().orElseThrow());

      assertThat(Status.of(set.cli()).path("members")).hasSize(3);
      formsAndItsServiceFollowsThePrimary(set);
    }
  }

  private static void formsAndItsServiceFollowsThePrimary(TestSet set) {
    set.awaitWhole(3, 3);
    TestSet.patiently("the Service mongo-primary leads to the primary's pod alone")
        .untilAsserted(
            () -> assertThat(behind(set, "mongo-primary")).containsExactly(set.primary()));

    String uid = set.pod("mongo-0").getMetadata().getUid();
    set.statefulSet().rolling().restart();
    set.awaitSuccessor("mongo-0", uid); // It is replaced last.
    set.awaitWhole(3, 3);
    TestSet.patiently("the Service follows the primary")
        .untilAsserted(
            () -> assertThat(behind(set, "mongo-primary")).containsExactly(set.primary()));
  }

  /** Applies the kustomization from docs/deploy/kustomize.md, in the syntax of kubectl 1.20. */
  static void applyKustomization(TestSet set, String base) throws IOException {
    Target target = set.target();
    Path own = Files.createDirectory(set.directory().toRealPath().resolve("own"));
    Path overlay = target.checkout().toRealPath().resolve("deploy").resolve(base);
    Files.writeString(
        own.resolve("kustomization.yaml"),
        """
        apiVersion: kustomize.config.k8s.io/v1beta1
        kind: Kustomization
        namespace: %s
        bases:
        - %s
        images:
        - {name: mongo, %s}
        - {name: localhost/setkeeper/keeper, %s}
        """
            .formatted(
                set.namespace(),
                own.relativize(overlay),
                image(target.mongodImage()),
                image(target.keeperImage())));
    target.kubectl().ok("apply", "-k", own.toString());
  }

  private static String image(String image) {
    int tag = image.lastIndexOf(':');
    return tag > image.lastIndexOf('/')
        ? "newName: %s, newTag: \"%s\"".formatted(image.substring(0, tag), image.substring(tag + 1))
        : "newName: " + image;
  }

  /**
   * Returns the overlay for the version. PodDisruptionBudgets are in policy/v1 since 1.21, and
   * every node knows native sidecars since 1.32.
   */
  private static String overlay(Target target) {
    int minor = target.minorVersion();
    return minor < 21
        ? "overlays/legacy-1.20"
        : minor < 32 ? "manifests" : "overlays/native-sidecar";
  }

  /** Returns the pods behind a Service. */
  private static List<String> behind(TestSet set, String service) {
    Endpoints endpoints =
        set.client().endpoints().inNamespace(set.namespace()).withName(service).get();
    return endpoints == null || endpoints.getSubsets() == null
        ? List.of()
        : endpoints.getSubsets().stream()
            .flatMap(subset -> subset.getAddresses().stream())
            .map(address -> address.getTargetRef().getName())
            .toList();
  }
}
