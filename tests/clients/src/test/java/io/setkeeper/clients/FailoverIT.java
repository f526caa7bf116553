package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** Failover and scaling as seen by clients that connect with the printed connection string. */
@Tag("long")
class FailoverIT {

  @RegisterExtension private static final TestSet set = TestSet.inSandbox().launcher().build();

  @ParameterizedTest
  @EnumSource
  void aWriterContinuesAfterThePrimarysPodIsDeletedAndLosesNoAcknowledgedWrite(Client client) {
    List<Long> acknowledged;
    try (var writer = client.startWriting(set)) {
      writer.awaitMore(20);
      String primary = Status.awaitHealthy(set.cli(), status -> true).path("primary").asString();

      set.cli().ok("delete", "pod/" + primary);

      Status.awaitHealthy(set.cli(), status -> isBack(status, primary));
      writer.awaitMore(20);
      acknowledged = writer.acknowledged();
    }
    assertThat(other(client).numbersFound(set)).containsAll(acknowledged);
  }

  @ParameterizedTest
  @EnumSource
  void aClientFollowsTheMembersAsTheyComeAndGo(Client client) {
    set.cli().ok("scale", "statefulset/mongo", "--replicas=5");
    Status.awaitHealthy(set.cli(), status -> voters(status) == 5);
    assertThat(client.membersSeen(set)).hasSize(5);

    set.cli().ok("scale", "statefulset/mongo", "--replicas=3");
    Status.awaitHealthy(set.cli(), status -> voters(status) == 3);
    assertThat(client.membersSeen(set)).hasSize(3);
  }

  private static boolean isBack(JsonNode status, String pod) {
    return !status.path("primary").asString().equals(pod)
        && status
            .path("members")
            .valueStream()
            .anyMatch(
                member ->
                    member.path("pod").asString().equals(pod)
                        && member.path("state").asString().equals("SECONDARY"));
  }

  private static long voters(JsonNode status) {
    return status
        .path("members")
        .valueStream()
        .filter(member -> member.path("votes").asInt() == 1)
        .count();
  }

  private static Client other(Client client) {
    return client == Client.MONGOSH ? Client.PYMONGO : Client.MONGOSH;
  }
}
