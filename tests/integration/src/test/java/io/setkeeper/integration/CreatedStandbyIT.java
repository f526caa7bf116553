package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Shell;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code create --standby-of} for a set with authentication and TLS, in a second namespace. */
@Needs({Need.MONGOD, Need.KUBECTL})
class CreatedStandbyIT {
  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  /** Only a sidecar with its own JVM resolves the names of another set's pods. */
  private final Cli setkeeper = set.cli().with(Map.of("SETKEEPER_SIDECARS", "processes"));

  @Test
  void thePrintedCommandsStartAStandbyThatReplicates() {
    String files = set.directory().resolve("shop").toString();
    setkeeper.bare().ok("create", "shop", "-n", "prod", "--replicas=1", "-o", files);
    setkeeper.up("-f", files);
    Shell shell = new Shell(setkeeper.with(set.environment()), set.directory());

    String created =
        shell.ok(
            "setkeeper create shop -n dr --standby-of prod/statefulset/shop --replicas 1 -o dr --context "
                + set.kubectl().ok("config", "current-context"));
    for (String command :
        List.of("kubectl create namespace", "kubectl create -f", "kubectl apply")) {
      shell.follow(created, command);
    }

    assertThat(setkeeper.awaitStatus(it -> it.contains("\"state\":\"replicating\""), "-n", "dr"))
        .contains("\"role\":\"standby\"");
  }
}
