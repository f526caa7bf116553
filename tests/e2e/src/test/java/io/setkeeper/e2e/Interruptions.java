package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.LimitRange;
import io.fabric8.kubernetes.api.model.LimitRangeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** What can interrupt a command that replaces pods: it is killed, and a member does not start. */
record Interruptions(TestSet set, Cli setkeeper) {
  private static final String WHY = "Insufficient ephemeral-storage";

  /** New pods ask for more disk space than any node has. */
  private static final LimitRange TOO_MUCH_DISK =
      new LimitRangeBuilder()
          .withNewMetadata()
          .withName("too-much-disk")
          .endMetadata()
          .withNewSpec()
          .addNewLimit()
          .withType("Container")
          .addToDefaultRequest("ephemeral-storage", new Quantity("100Ti"))
          .endLimit()
          .endSpec()
          .build();

  Interruptions(TestSet set) {
    this(set, set.cli());
  }

  /**
   * Interrupts a command, and then lets it finish its work. A sandbox starts every pod, whatever it
   * asks for, so there the command is only killed.
   *
   * @return the output of the last call
   */
  String survivedBy(String... words) throws IOException {
    set.awaitReady(3);
    if (set.target().sandbox().isPresent()) {
      setkeeper.killAt("Replacing the ", words);
    } else {
      holdUpTheFirstPod(words);
    }
    return setkeeper.ok(words);
  }

  /**
   * Runs a command twice. The first call is killed while it waits for a pod that does not start.
   * The second one must stop there, and say why. Then the pod gets a successor that starts.
   */
  private void holdUpTheFirstPod(String... words) throws IOException {
    List<String> before = set.uids();
    set.apply(TOO_MUCH_DISK);
    try {
      setkeeper.killAt(WHY, words);

      Run stopped =
          setkeeper.run(Stream.concat(Stream.of(words), Stream.of("--timeout", "2s")).toList());
      assertThat(stopped.err()).contains(WHY, "the same command");
      assertThat(stopped.exitCode()).isNotZero();
    } finally {
      set.client().resource(TOO_MUCH_DISK).inNamespace(set.namespace()).delete();
    }
    List<Pod> replaced =
        set.pods().stream().filter(pod -> !before.contains(pod.getMetadata().getUid())).toList();
    assertThat(replaced).hasSize(1);

    set.delete(replaced.getFirst().getMetadata().getName());
  }
}
