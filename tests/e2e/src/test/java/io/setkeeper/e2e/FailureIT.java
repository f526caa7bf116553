package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.setkeeper.fixture.Containers;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Authority;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tests of what {@code status} and an Event say about a mongod that fails. */
@Tag("cluster")
@ClusterNeeds({ClusterNeeds.Thing.MONGOD, ClusterNeeds.Thing.KUBELET})
class FailureIT {
  private static final String DIRECTORY = "/trial";

  @Test
  void anUnknownOptionIsNamed() {
    try (TestSet set = setOfOne("bad-option", pod -> add(pod, "--no-such-option"))) {
      isDown(set, "does not accept its options", "--no-such-option");
    }
  }

  @Test
  @Tag("long")
  void anExpiredCertificateIsNamedWithItsSecret() {
    Authority authority = Authority.rsa();
    Instant expiry = Instant.now().minus(Duration.ofDays(275));
    Map<String, String> secret =
        Map.of(
            "ca",
            authority.pem(),
            "own",
            authority.issue("member", "mongo-0", expiry).combinedPem());
    Consumer<PodSpec> withTls =
        pod -> {
          mount(pod, new VolumeBuilder().withNewSecret().withSecretName("tls").endSecret());
          add(
              pod,
              "--tlsMode=allowTLS",
              "--tlsCAFile=" + DIRECTORY + "/ca",
              "--tlsCertificateKeyFile=" + DIRECTORY + "/own");
        };
    try (TestSet set = setOfOne("expired", withTls)) {
      set.putSecret("tls", secret);
      awaitEnd(set);
      assertThat(set.clusterCli().run("status").out())
          .contains("secret/tls: its certificate expired at", "Write a renewed certificate");
    }
  }

  @Test
  @Tag("long")
  @ClusterNeeds(ClusterNeeds.Thing.SMALL_VOLUMES)
  void aFullVolumeIsNamed() {
    Consumer<PodSpec> onATinyVolume =
        pod -> {
          mount(
              pod,
              new VolumeBuilder()
                  .withNewEmptyDir()
                  .withMedium("Memory")
                  .withSizeLimit(new Quantity("32Ki"))
                  .endEmptyDir());
          add(pod, "--dbpath=" + DIRECTORY);
        };
    try (TestSet set = setOfOne("full", onATinyVolume)) {
      isDown(set, "its volume is full", "Expand the volumes");
    }
  }

  @Test
  @Tag("long")
  void aLackOfMemoryIsNamedWithTheLimit() {
    var little =
        new ResourceRequirementsBuilder().addToLimits("memory", new Quantity("24Mi")).build();
    try (TestSet set = setOfOne("no-memory", pod -> mongod(pod).setResources(little))) {
      isDown(set, "needs more memory", "24Mi");
    }
  }

  @Test
  @Tag("long")
  @ClusterNeeds(ClusterNeeds.Thing.RELEASES)
  void dataOfAnotherReleaseIsNamed() {
    List<String> newestFirst = Target.fromProperties().releaseImages().reversed();
    try (TestSet set =
        setOfOne("other-release", pod -> mongod(pod).setImage(newestFirst.getFirst()))) {
      set.awaitWhole(1, 1);
      set.edit(it -> {
        mongod(it.getSpec().getTemplate().getSpec()).setImage(newestFirst.get(1));
        return it;
      });
      isDown(set, "its data", "MongoDB");
    }
  }

  private static TestSet setOfOne(String namespace, Consumer<PodSpec> change) {
    return TestSet.inNamespace(namespace).replicas(1).changingPod(change).start();
  }

  private static Container mongod(PodSpec pod) {
    return Containers.named(pod, "mongo");
  }

  private static void add(PodSpec pod, String... options) {
    mongod(pod).getCommand().addAll(List.of(options));
  }

  private static void mount(PodSpec pod, VolumeBuilder volume) {
    pod.getVolumes().add(volume.withName("trial").build());
    mongod(pod)
        .getVolumeMounts()
        .add(new VolumeMountBuilder().withName("trial").withMountPath(DIRECTORY).build());
  }

  private static void awaitEnd(TestSet set) {
    TestSet.patiently("an Event about the end of mongod")
        .untilAsserted(
            () -> assertThat(set.events()).extracting(Event::getReason).contains("MongodEnded"));
  }

  /** The Event may say less than {@code status}, because it has only the end of the log. */
  private static void isDown(TestSet set, String... why) {
    awaitEnd(set);
    String status =
        TestSet.patiently("a status with the reason")
            .pollInterval(Duration.ofSeconds(5))
            .until(
                () -> set.clusterCli().run("status").out(),
                said -> said.contains("keeps crashing"));
    String problem = status.substring(status.lastIndexOf("pod/mongo-0: "));
    System.out.println("Status: " + problem.strip());
    assertThat(problem).contains(why);
  }
}
