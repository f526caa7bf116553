package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoDatabase;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** A delayed member, and what waits for it, in a set with authentication and TLS. */
@Tag("long")
@Needs(Need.MONGOD)
class WaitsIT {
  @RegisterExtension private static final TestSet set = TestSet.inSandbox().secured().build();

  private static final String THIRD = "setkeeper.io/member-2";
  private static final String DELAYED = "{\"delay\": 3600}";

  private final MongoClient client = set.connect();
  private final MongoDatabase shop = client.getDatabase("shop");

  @AfterEach
  void theMemberGetsItsVoteBackWithoutItsDelay() {
    client.close();
    set.annotate(THIRD, "{}");
    Status.awaitHealthy(set.cli(), it -> voters(it) == 3);
  }

  @Test
  void aDelayedMemberHasNoVoteSoNoIndexBuildWaitsForIt() {
    set.annotate(THIRD, DELAYED);

    assertThat(awaitWarning("delayed-member").path("cause").asString()).contains("2 of 3");
    assertThat(voters(Status.of(set.cli()))).isEqualTo(2);
    awaitDone(createIndex("plain", ""));
  }

  @Test
  void aBuildThatWaitsForADelayedVoterEndsByThePrintedCommandOrWithTheVote() {
    set.annotate(THIRD, "{\"delay\": 3600, \"votes\": 1}");
    awaitWarning("delayed-voter");

    CompletableFuture<Document> first = createIndex("first", "");
    JsonNode warning = awaitWarning("index-build-waiting");
    assertThat(warning.path("cause").asString())
        .contains("a_1 on shop.first", "-2 is delayed by 3600 s");
    shop.runCommand(commandIn(warning));
    awaitDone(first);

    CompletableFuture<Document> second = createIndex("second", "");
    awaitWarning("index-build-waiting");
    set.annotate(THIRD, DELAYED);
    awaitDone(second);
    awaitEvent("Finishing the index build of a_1 on shop.second");
  }

  @Test
  void aBuildWhoseQuorumCountsARemovedMemberEnds() {
    set.annotate(THIRD, DELAYED);
    awaitWarning("delayed-member");
    CompletableFuture<Document> build = createIndex("chosen", ", commitQuorum: 3");
    awaitWarning("index-build-waiting");
    assertThat(Status.of(set.cli()).at("/vitals/indexBuilds/0/waitsFor/0/member").asString())
        .endsWith("-2");
    assertThat(build).isNotDone();

    set.scale(2);
    try {
      awaitDone(build);
      awaitEvent("Finishing the index build of a_1 on shop.chosen");
    } finally {
      set.scale(3);
    }
  }

  @Test
  void aDefaultWriteConcernThatNeedsTheDelayedMemberIsNamed() {
    MongoDatabase admin = client.getDatabase("admin");
    admin.runCommand(Document.parse("{setDefaultRWConcern: 1, defaultWriteConcern: {w: 3}}"));
    set.annotate(THIRD, DELAYED);

    admin.runCommand(commandIn(awaitWarning("default-write-concern-unmet")));

    TestSet.patiently("no warning").until(() -> warning("default-write-concern-unmet").isEmpty());
    assertThat(shop.getCollection("orders").insertOne(new Document()).wasAcknowledged()).isTrue();
  }

  /** mongod builds the index of an empty collection at once. */
  private CompletableFuture<Document> createIndex(String collection, String options) {
    shop.getCollection(collection).insertOne(new Document("a", 1));
    Document command =
        Document.parse(
            "{createIndexes: '%s', indexes: [{key: {a: 1}, name: 'a_1'}]%s}"
                .formatted(collection, options));
    return CompletableFuture.supplyAsync(
        () -> shop.runCommand(command), Thread::startVirtualThread);
  }

  private static int voters(JsonNode status) {
    return status.path("members").valueStream().mapToInt(it -> it.path("votes").asInt()).sum();
  }

  private static void awaitDone(CompletableFuture<Document> build) {
    TestSet.patiently("the index").until(build::isDone);
    assertThat(build).isCompleted();
  }

  private static void awaitEvent(String text) {
    TestSet.patiently(text)
        .until(() -> set.events().stream().anyMatch(it -> it.getMessage().contains(text)));
  }

  private static Document commandIn(JsonNode warning) {
    String remedy = warning.path("remedy").asString();
    return Document.parse(remedy.substring(remedy.indexOf('{'), remedy.lastIndexOf(')')));
  }

  private static JsonNode awaitWarning(String code) {
    return TestSet.patiently(code).until(() -> warning(code), Optional::isPresent).orElseThrow();
  }

  private static Optional<JsonNode> warning(String code) {
    return Status.of(set.cli())
        .path("warnings")
        .valueStream()
        .filter(it -> it.path("code").asString().equals(code))
        .findFirst();
  }
}
