package io.setkeeper.core.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.StatefulSetView;
import org.junit.jupiter.api.Test;

/** Tests of the commands that Setkeeper prints. */
class KubectlCommandsTest {
  private static final StatefulSetView.Known SET =
      new StatefulSetView.Known("shop", "db", 3, 0, false, true, AnnotationSpec.NONE);

  @Test
  void itReachesTheSetWhateverNamespaceThePasterIsIn() {
    assertThat(KubectlCommands.annotate(SET, "setkeeper.io/start-afresh", "abc"))
        .isEqualTo(
            "kubectl annotate --overwrite --field-manager=flux-client-side-apply -n shop statefulset/db setkeeper.io/start-afresh=abc");
    assertThat(KubectlCommands.scale(SET))
        .isEqualTo("kubectl scale -n shop statefulset/db --replicas=N");
    assertThat(KubectlCommands.forget(SET, "db-2"))
        .startsWith("kubectl taint node NODE node.kubernetes.io/out-of-service=")
        .endsWith("kubectl delete -n shop pod/db-2 --force --grace-period=0");
  }

  @Test
  void aShellTakesAValueWithBlanksAsOne() {
    assertThat(
            KubectlCommands.annotate(
                SET, "setkeeper.io/recover-from", "db-0@3/17 without db-1,db-2"))
        .endsWith(" setkeeper.io/recover-from='db-0@3/17 without db-1,db-2'");
  }
}
