package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test of which releases get the maintenance CronJob, and the token only in the sidecar. */
class MaintenanceTest {
  private static final String CRON_JOB = "CronJob mongo-maintain";
  private static final String TLS = "tls.secret=certificates";

  @ParameterizedTest
  @CsvSource({
    "replicas=3, false",
    "tls.secret=a, true",
    "maintenance.maxStorage=1Ti, true",
    "maintenance.autoSpread=true, true",
    "tls.secret=a maintenance.enabled=false, false"
  })
  void aNewSetHasTheCronJobIfThereIsSomethingToMaintain(String values, boolean isExpected) {
    assertThat(Chart.render("mongo", "1.31.0", values.split(" ", -1)).containsKey(CRON_JOB))
        .isEqualTo(isExpected);
  }

  @Test
  void anExistingReleaseChangesOnlyOnRequestAndThenStaysSo() {
    Release old =
        Release.ofOlderChart(
            TLS, "maintenance.enabled=false", "serviceAccount.sidecarOnlyToken=false");
    Release kept = old.upgrade(TLS);
    assertThat(kept.objects()).doesNotContainKey(CRON_JOB);
    assertThat(Documents.pod(kept.objects())).isEqualTo(Documents.pod(old.objects()));

    Release changed =
        kept.upgrade(TLS, "maintenance.enabled=true", "serviceAccount.sidecarOnlyToken=true")
            .upgrade(TLS);
    assertThat(changed.statefulSet().toString())
        .contains("keeper-token", "maintain.setkeeper.io/schedule");
  }

  @Test
  void theJobsHaveTheNodeAffinityOfTheMembersAndExpire() {
    String term =
        "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].";

    assertThat(
            Chart.render("mongo", "1.31.0", TLS, term + "key=pool", term + "operator=Exists")
                .get(CRON_JOB))
        .asString()
        .contains(
            "nodeAffinity", "pool", "ttlSecondsAfterFinished", "terminationGracePeriodSeconds")
        .doesNotContain("podAntiAffinity");
  }
}
