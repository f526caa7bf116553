package io.setkeeper.e2e;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Run;
import java.nio.file.Path;
import java.util.List;

/**
 * A pod with PyMongo that runs {@code shop.py}. It meets the Pod Security Standard "restricted".
 */
record ApplicationPod(TestSet set) {
  private static final String IMAGE = "setkeeper/shop:1";
  private static final String RESTRICTED =
      """
      runAsNonRoot: true
      allowPrivilegeEscalation: false
      capabilities: {drop: [ALL]}
      seccompProfile: {type: RuntimeDefault}
      """;

  /** Builds the image, and loads it into the node. */
  void loadImage(Path directory) {
    String tarball = directory.resolve("shop.tar").toString();
    Path script = Checkout.ROOT.resolve("tests/e2e/src/test/resources/application/image.py");
    Run.ok(List.of(Need.PYMONGO.program().toString(), "-B", script.toString(), IMAGE, tarball));
    Run.ok(List.of(set.target().node().orElseThrow().script().toString(), "load", tarball));
  }

  /** The lines that the documentation gives for the spec of an application's pod. */
  static String documented() {
    return new Page("docs/deploy/create.md").block("yaml", "shop-app-connection");
  }

  /** Creates a pod whose spec has these lines. */
  void start(String name, String lines, List<String> arguments) {
    PodSpec spec = Serialization.unmarshal(lines, PodSpec.class);
    spec.setRestartPolicy("Never");
    spec.setTerminationGracePeriodSeconds(1L);
    spec.getContainers().getFirst().setArgs(arguments);
    spec.setAutomountServiceAccountToken(false);
    spec.getContainers().getFirst().setImage(IMAGE);
    spec.getContainers()
        .getFirst()
        .setSecurityContext(Serialization.unmarshal(RESTRICTED, SecurityContext.class));
    set.apply(
        new PodBuilder().withNewMetadata().withName(name).endMetadata().withSpec(spec).build());
  }

  /** Runs a pod whose spec has these lines until it exits, and returns its log. */
  List<String> run(String name, String lines) {
    start(name, lines, List.of());
    return awaitLog(name);
  }

  /** Waits until a pod exits, and returns its log. */
  List<String> awaitLog(String name) {
    TestSet.patiently("the end of pod " + name)
        .until(() -> set.pod(name).getStatus().getPhase().matches("Succeeded|Failed"));
    return set.client()
        .pods()
        .inNamespace(set.namespace())
        .withName(name)
        .getLog()
        .lines()
        .toList();
  }
}
