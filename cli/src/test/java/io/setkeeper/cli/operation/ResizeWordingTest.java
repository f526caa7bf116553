package io.setkeeper.cli.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.storage.ResizeReason;
import io.setkeeper.operations.storage.resize.VolumeReason;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResizeWordingTest {
  @Test
  void theTimesOfAnOplogThatIsTooShortDiffer() {
    StepReason why =
        VolumeReason.OPLOG_TOO_SHORT.with(Duration.ofSeconds(20), Duration.ofSeconds(30), "1Mi");

    assertThat(remedy(why))
        .contains("covers 20 seconds", "about 30 seconds", "oplog.setkeeper.io/size");
  }

  @Test
  void aRemedyRepeatsTheRequestAsACommand() {
    StepReason request =
        VolumeReason.REQUEST.with(
            List.of(VolumeReason.WITH_SIZE.with("200Gi")),
            List.of(),
            List.of(VolumeReason.WITH_PVC.with("data")),
            List.of(VolumeReason.WITH_NEW_VOLUMES.with()));

    assertThat(remedy(VolumeReason.KEPT_BY_ARGO.with("shop", request)))
        .contains(
            "argocd app set shop --sync-policy none; then: setkeeper resize statefulset/db --storage 200Gi --claim data --new-volumes --suspended ");
  }

  @Test
  void aRemedyNamesTheCommandThatRemovesItsObstacle() {
    assertThat(remedy(ResizeReason.TOO_FEW_MEMBERS.with(2, 3)))
        .endsWith("setkeeper scale statefulset/db --replicas=3");
    assertThat(
            remedy(
                VolumeReason.ONLY_IN_CONFIG.with(
                    "db-2", "setkeeper.io/member-2", "{\"hidden\":true}")))
        .endsWith(
            "-n shop statefulset/db 'setkeeper.io/member-2={\"hidden\":true}' --kubeconfig /srv/box/kubeconfig");
    assertThat(remedy(VolumeReason.KEPT_BY_FLUX.with("kustomization", "apps", "flux", "REQUEST")))
        .contains("flux suspend kustomization apps -n flux; then: REQUEST --suspended");
    assertThat(remedy(VolumeReason.CANT_GROW.with("disks", "REQUEST")))
        .contains("REQUEST --new-volumes");
  }

  private static String remedy(StepReason why) {
    return WordingTest.WORDING.remedy(why).orElseThrow();
  }
}
