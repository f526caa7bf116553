package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.kubernetes.ApiResponse;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class EventsTest {
  private static final String EVENTS = "/api/v1/namespaces/default/events";
  private static final Instant NOON = Instant.parse("2026-11-25T12:00:00.123Z");

  private Instant now = NOON;

  @AutoClose
  private final FakeApi api =
      FakeApi.withStore()
          .has(
              "/apis/apps/v1/namespaces/default/statefulsets/mongo",
              """
              {"apiVersion": "apps/v1", "kind": "StatefulSet",
               "metadata": {"name": "mongo", "namespace": "default", "uid": "s-1"}}
              """);

  @AutoClose private final KubernetesClient client = ReadingProgram.client(api);
  private final Events events = new Events(client, "default", "mongo-0", (InstantSource) () -> now);

  @Test
  void anEventHasItsObjectReasonMessageAndReporter() {
    assertThat(add()).isEqualTo(new Outcome.Done());
    JsonNode event = only();
    assertThat(event.path("involvedObject").path("uid").asString()).isEqualTo("s-1");
    assertThat(event.path("involvedObject").path("kind").asString()).isEqualTo("StatefulSet");
    assertThat(event.path("type").asString()).isEqualTo("Normal");
    assertThat(event.path("reason").asString()).isEqualTo("NewcomersWithoutVote");
    assertThat(event.path("message").asString()).isEqualTo("Adding mongo-1: it is wanted");
    assertThat(event.path("firstTimestamp").asString()).isEqualTo("2026-11-25T12:00:00Z");
    assertThat(event.path("reportingInstance").asString()).isEqualTo("mongo-0");
    assertThat(event.path("count").asInt()).isEqualTo(1);
  }

  @Test
  void aRepeatedEventIsCounted() {
    add();
    now = NOON.plusSeconds(60);
    add();
    assertThat(only().path("count").asInt()).isEqualTo(2);
    assertThat(only().path("firstTimestamp").asString()).isEqualTo("2026-11-25T12:00:00Z");
    assertThat(only().path("lastTimestamp").asString()).isEqualTo("2026-11-25T12:01:00Z");
  }

  @Test
  void anotherSidecarCountsTheSameEvent() {
    add();
    new Events(client, "default", "mongo-1", () -> now)
        .onStatefulSet(
            "mongo", Events.Type.NORMAL, "newcomers-without-vote", "Adding mongo-1: it is wanted");
    assertThat(only().path("count").asInt()).isEqualTo(2);
  }

  @Test
  void anEventThatAnotherSidecarCreatesAtTheSameMomentIsCounted() {
    add();
    api.once("get events", ApiResponse.NOT_FOUND);
    assertThat(add()).isEqualTo(new Outcome.Done());
    assertThat(only().path("count").asInt()).isEqualTo(2);
  }

  @Test
  void anotherMessageIsAnotherEvent() {
    add();
    events.onStatefulSet("mongo", Events.Type.WARNING, "initiate-once", "Not initiating: why");
    assertThat(api.objects().list(EVENTS)).hasSize(2);
  }

  @Test
  void aMessageIsCutToTheApiServersLimit() {
    events.onStatefulSet("mongo", Events.Type.WARNING, "initiate-once", "x".repeat(5000));
    assertThat(only().path("message").asString()).hasSize(1024);
  }

  @Test
  void withoutTheRightToCreateEventsTheMessageNamesIt() {
    api.forbidding("create events");
    assertThat(add())
        .isInstanceOfSatisfying(
            Outcome.Refused.class,
            refused ->
                assertThat(refused.why())
                    .contains("may not create events")
                    .contains("resources: [events], verbs: [create]"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"get", "patch"})
  void withoutTheRightToReadOrPatchEventsTheMessageNamesIt(String verb) {
    add();
    api.forbidding(verb + " events");
    assertThat(add())
        .isInstanceOfSatisfying(
            Outcome.Refused.class,
            refused -> assertThat(refused.why()).contains("may not " + verb + " events"));
    assertThat(only().path("count").asInt()).isOne();
  }

  private Outcome add() {
    return events.onStatefulSet(
        "mongo", Events.Type.NORMAL, "newcomers-without-vote", "Adding mongo-1: it is wanted");
  }

  private JsonNode only() {
    assertThat(api.objects().list(EVENTS)).hasSize(1);
    return api.objects().list(EVENTS).getFirst();
  }
}
