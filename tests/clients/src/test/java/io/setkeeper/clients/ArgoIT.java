package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The chart, rendered as Argo CD does: by {@code helm template}, with the cluster's kinds. */
@Needs({Need.HELM_3, Need.HELM_4})
class ArgoIT {
  @ParameterizedTest
  @EnumSource(names = {"HELM_3", "HELM_4"})
  void anApplicationNeverGetsADefaultUnaskedOrAHook(Need helm) {
    assertThat(render(helm, "secureDefaults=true,withoutCluster=omit").err())
        .contains("Set mongod.image: to docker.io/library/mongo:8.0.");
    assertThat(render(helm, "mongod.image=mongo:7.0").err()).contains("set secureDefaults=false");
    assertThat(render(helm, "mongod.image=mongo:7.0,secureDefaults=false").succeeded().out())
        .contains("image: \"mongo:7.0\"")
        .doesNotContain("helm.sh/hook");
  }

  private static Run render(Need helm, String values) {
    return Run.of(
        Checkout.ROOT,
        Map.of(),
        List.of(
            helm.program().toString(),
            "template",
            "deploy/chart",
            "--name-template=mongo",
            "--api-versions=apps/v1",
            "--api-versions=apps/v1/StatefulSet",
            "--set=" + values));
  }
}
