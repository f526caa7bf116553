package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The test of the failures that other tests rely on. */
@Tag("cluster")
@Tag("long")
@ClusterNeeds(ClusterNeeds.Thing.WORKERS)
@ResourceLock(Nodes.LOCK)
class WorkersIT {
  @Test
  void eachCutDropsExactlyWhatItSaysAndANodeThatIsOffIsSilent() {
    try (Nodes nodes = Nodes.up()) {
      assertThat(nodes.check().lines()).isNotEmpty().allMatch(line -> line.startsWith("ok "));
    }
  }
}
