package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The documented deletion of a set from {@code create}. */
@Tag("long")
@Needs({Need.MONGOD, Need.KUBECTL})
class DeleteSetIT {
  private static final String LIST =
      "kubectl get statefulset,pod,pvc,configmap,lease,secret,service -n shop -o name";

  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  @ParameterizedTest
  @CsvSource({
    "'', data-shop-0, shop/private",
    "--shards 1 --routers 1, data-shop-shard-0-0, setkeeper.io/cluster=shop --cascade"
  })
  void theCommandLeavesNothingOfTheSetAndCanBeRepeated(String options, String pvc, String inCommand)
      throws IOException {
    String path = Need.KUBECTL.program().getParent() + ":" + System.getenv("PATH");
    Shell shell =
        new Shell(
            set.cli().with(Map.of("KUBECONFIG", set.cli().kubeconfig().toString(), "PATH", path)),
            set.directory());
    shell.ok(
        "setkeeper create shop -n shop --replicas 1 --sidecar-image registry.example.org/keeper:1 "
            + options);
    shell.ok("setkeeper modernize --in-place shop --user migrator --roles dbOwner");
    Path files = set.directory().resolve("shop");
    set.cli().up("-f", files.toString(), "-f", files.resolve("private").toString());
    shell.ok(
        """
        echo '{"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "shop-rehearsal"}}' | kubectl create -n shop -f -\
        """);
    assertThat(shell.ok(LIST)).contains(pvc, "-setkeeper", "secret/shop-migrator");
    String command =
        Printed.block(Files.readString(Checkout.ROOT.resolve("docs/operate/stop.md")), inCommand)
            .replace(" --context prod", "");

    shell.ok(command);

    assertThat(shell.ok(LIST)).doesNotContain("shop");
    shell.ok(command);
  }
}
