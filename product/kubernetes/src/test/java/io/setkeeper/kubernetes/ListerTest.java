package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.state.Pvc;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the set's PVCs are either all found or unknown. */
class ListerTest {
  @Test
  void pvcsWithoutLabelsAreFoundOnEveryPageAndAtAnyOrdinal() {
    assertThat(pvcs(CrowdedApi.Lists.IN_PAGES, Duration.ofMinutes(1)))
        .containsExactly(
            new Pvc("data-mongo-0", 0, "uid-data-mongo-0"),
            new Pvc("logs-mongo-1", 1, "uid-logs-mongo-1"),
            new Pvc("data-mongo-4711", 4711, "uid-data-mongo-4711"));
  }

  @ParameterizedTest
  @CsvSource({
    "SECOND_PAGE_EXPIRES, 410 the token is too old",
    "CUT_OFF, Unexpected end-of-input",
    "ENDLESS_ERROR, 502 xxx"
  })
  void aListThatFailsLeavesThePvcsUnknown(CrowdedApi.Lists lists, String why) {
    assertUnknown(pvcs(lists, Duration.ofMinutes(1)), why);
  }

  @Test
  void aServerThatFallsSilentWithinAListLeavesThePvcsUnknown() {
    // On a busy machine, an earlier request may run into the short time limit.
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() ->
            assertUnknown(
                pvcs(CrowdedApi.Lists.FALLING_SILENT, Duration.ofSeconds(1)), "is incomplete"));
  }

  private static void assertUnknown(List<Pvc> pvcs, String why) {
    assertThat(pvcs).singleElement().matches(pvc -> !pvc.listed());
    assertThat(pvcs.getFirst().name()).contains("list persistentvolumeclaims", why);
  }

  private static List<Pvc> pvcs(CrowdedApi.Lists lists, Duration timeout) {
    try (CrowdedApi api = new CrowdedApi((int) Lister.PAGE, lists);
        KubernetesClient client = ReadingProgram.client(api.port(), timeout)) {
      return new ClusterReader(client, ReadingProgram.SCOPE).read().pvcs();
    }
  }
}
