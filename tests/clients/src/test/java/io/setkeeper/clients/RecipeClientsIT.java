package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Run;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** The recipe as kubectl changes it, and as clients with the printed connection string see it. */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RecipeClientsIT {

  @RegisterExtension private static final TestSet set = TestSet.inSandbox().launcher().build();

  /** A pod that was scaled down may still be terminating. */
  @BeforeEach
  void threeHealthyMembers() {
    TestSet.patiently("three pods").until(() -> set.pods().size() == 3);
    Status.awaitMembers(set.cli(), 3);
  }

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

  @Test
  void theMembersAndEveryClientFollowTheReplicas() {
    for (int replicas : List.of(5, 3)) {
      Run scaled = set.kubectl().run("scale", "statefulset/mongo", "--replicas=" + replicas);

      assertThat(scaled.succeeded().out()).isEqualTo("statefulset.apps/mongo scaled\n");
      Status.awaitHealthy(
          set.cli(), it -> it.path("members").size() == replicas && voters(it) == replicas);
      for (Client client : Client.values()) {
        assertThat(client.membersSeen(set)).as("%s", client).hasSize(replicas);
      }
    }
  }

  @Test
  void aDeletedPodComesBackWithItsNameAndPvc() {
    String uid = set.pod("mongo-2").getMetadata().getUid();

    assertThat(set.kubectl().ok("delete", "pod", "mongo-2")).startsWith("pod \"mongo-2\" deleted");

    set.awaitSuccessor("mongo-2", uid);
    Status.awaitMembers(set.cli(), 3);
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void theDataIsKeptWhenTheManifestsAreDeletedAndCreatedAgain() {
    mongosh("db.kept.insertOne({_id: 1}, {writeConcern: {w: 'majority'}})");

    set.kubectl().ok("delete", "-f", "examples/mongo");
    TestSet.patiently("the deletion of the pods").until(() -> set.pods().isEmpty());
    String created = set.kubectl().ok("create", "-f", "examples/mongo");

    assertThat(created.lines())
        .containsExactlyInAnyOrder(
            "service/mongo created",
            "statefulset.apps/mongo created",
            "storageclass.storage.k8s.io/fast created");
    Status.awaitMembers(set.cli(), 3);
    assertThat(mongosh("db.kept.countDocuments()")).isEqualTo("1");
  }

  private static String mongosh(String script) {
    List<String> command = List.of("mongosh", "--quiet", set.cli().ok("uri"), "--eval", script);
    return Run.of(Checkout.ROOT, set.environment(), command).succeeded().out().strip();
  }

  private static boolean isBack(JsonNode status, String pod) {
    return !status.path("primary").asString().equals(pod)
        && status
            .path("members")
            .valueStream()
            .anyMatch(member ->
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
