package io.setkeeper.operations.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.SetRecord;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.OldStuckPod;
import io.setkeeper.operations.Trial;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.MongodVersion;
import io.setkeeper.status.SetStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The steps of a set whose pods follow each new template at once. */
class TlsRollOutTest {
  @TempDir private Path folder = Path.of("");
  private final Trial trial = new Trial();
  private final List<TlsMode> history = new ArrayList<>();
  private ObjectNode template = Template.plain();
  private List<ObjectNode> oldPods = List.of();

  /** Whether the replacement of the old pods ends after a look at them. */
  private boolean endsByItself;

  private TlsSecret secret = Template.SECRET;
  private List<String> plainClients = List.of();
  private int handled;

  /** What somebody else does after each look. */
  private Runnable meanwhile = () -> {};

  @AfterEach
  void close() {
    trial.close();
  }

  private void change(TlsMode mode, String... faults) throws IOException, InterruptedException {
    TlsGoal goal = new TlsGoal(mode, Optional.of(secret), false);
    trial.run(
        folder,
        this::look,
        patches ->
            new TlsRollOut(
                goal,
                new TlsChecks(goal, List.of(faults), () -> plainClients),
                seen -> Template.read(Json.at(seen.statefulSet(), "spec", "template")),
                this::pods,
                patches,
                new OldStuckPod(patches.kube(), patches.statefulSet()),
                _ -> List.of(),
                "",
                trial.said()::add));
  }

  private List<JsonNode> pods() {
    List<JsonNode> pods = List.copyOf(oldPods.isEmpty() ? List.of(template) : oldPods);
    oldPods = endsByItself ? List.of() : oldPods;
    return pods;
  }

  private ObservedSet look() {
    List<String> patches =
        trial.api().requests().stream().filter(it -> it.startsWith("PATCH")).toList();
    for (; handled < patches.size(); handled++) {
      ObjectNode patch = Json.parse(patches.get(handled).replaceFirst("^[^{]*", ""));
      template = Template.with(template, (ObjectNode) patch.at("/spec/template"));
      history.add(PresentTls.of(Template.read(template)).use().mode());
      oldPods = List.of();
    }
    ObjectNode set =
        Json.parse(
            """
            {"metadata": {"name": "db", "namespace": "shop", "resourceVersion": "1"},
             "spec": {"replicas": 3},
             "status": {"currentRevision": "a", "updateRevision": "a", "updatedReplicas": 3}}
            """);
    set.withObject("/spec").set("template", template);
    set.withObject("/status").put("updatedReplicas", oldPods.isEmpty() ? 3 : 1);
    meanwhile.run();
    return new ObservedSet(set, "mongo", NOBODY, HEALTHY);
  }

  private static final Snapshot NOBODY =
      new Snapshot(
          "db-0",
          new StatefulSetView.Absent(),
          List.of(),
          List.of(),
          new SetRecord.None(),
          new LeaseView.Free(),
          Map.of());

  private static final SetStatus HEALTHY =
      new SetStatus(
          "rs0",
          true,
          List.of(),
          Optional.of("db-0"),
          Optional.empty(),
          List.of(),
          new SetStatus.Keeping(Optional.of("db-0"), "Nothing to do", ""),
          List.of(),
          MongodVersion.UNKNOWN,
          List.of());

  private ObjectNode with(TlsMode mode) {
    return new TlsGoal(mode, Optional.of(Template.SECRET), false)
        .patch(Template.read(template), TlsUse.of(mode))
        .map(patch -> Template.with(template, patch))
        .orElse(template);
  }

  @Test
  void noModeIsLeftOut() throws Exception {
    change(TlsMode.PREFER);
    change(TlsMode.REQUIRE);
    change(TlsMode.DISABLED);

    assertThat(history)
        .containsExactly(
            TlsMode.ALLOW,
            TlsMode.PREFER,
            TlsMode.REQUIRE,
            TlsMode.PREFER,
            TlsMode.ALLOW,
            TlsMode.DISABLED);
    assertThat(template).isEqualTo(Template.plain());
  }

  @Test
  void aFaultOfTheCertificateIsNamedBeforeAnythingChanges() {
    assertThatThrownBy(() -> change(TlsMode.PREFER, "the certificate lacks a name"))
        .hasMessageContaining("Secret mongo-tls: the certificate lacks a name");
    assertThat(history).isEmpty();
  }

  @Test
  void clientsWithoutTlsAreNamedBeforeTheyAreShutOut() {
    plainClients = List.of("10.0.0.7 (shop)");

    assertThatThrownBy(() -> change(TlsMode.REQUIRE))
        .hasMessageContaining("10.0.0.7 (shop)")
        .hasMessageContaining("tls=true");
    assertThat(history).containsExactly(TlsMode.ALLOW, TlsMode.PREFER);
  }

  @Test
  void aStepIsTakenBackInItsMiddle() throws Exception {
    template = with(TlsMode.ALLOW);
    ObjectNode allowed = template;
    template = with(TlsMode.PREFER);
    oldPods = List.of(allowed, allowed, template);

    change(TlsMode.DISABLED);

    assertThat(history).containsExactly(TlsMode.ALLOW, TlsMode.DISABLED);
  }

  /** Otherwise the first pod with the other Secret could not reach the others. */
  @Test
  void allMembersHaveAnotherSecretBeforeTheyUseIt() throws Exception {
    template = with(TlsMode.ALLOW);
    secret = new TlsSecret("other-tls", TlsSecret.CERTIFICATE, TlsSecret.CA);

    change(TlsMode.PREFER);

    assertThat(history).containsExactly(TlsMode.ALLOW, TlsMode.PREFER);
    assertThat(PresentTls.of(Template.read(template)).secret()).contains(secret);
  }

  @Test
  void podsThatUseTlsAreReplacedBeforeAnyGetsAnotherSecret() throws Exception {
    template = with(TlsMode.PREFER);
    ObjectNode preferred = template;
    template = with(TlsMode.ALLOW);
    oldPods = List.of(preferred, preferred, template);
    endsByItself = true;
    secret = new TlsSecret("other-tls", TlsSecret.CERTIFICATE, TlsSecret.CA);

    change(TlsMode.PREFER);

    assertThat(history).containsExactly(TlsMode.ALLOW, TlsMode.PREFER);
  }

  /** A pod whose node is gone stays for ever. */
  @Test
  void aDeletedPodThatDoesNotGoIsNamed() throws Exception {
    String pod =
        """
        {"metadata": {"name": "db-2", "uid": "p", "ownerReferences": [{"uid": ""}]}}
        """;
    trial
        .api()
        .with("GET /api/v1/namespaces/shop/pods", "{\"items\": [%s]}".formatted(pod))
        .with("GET /api/v1/namespaces/shop/pods/db-2", pod)
        .with("DELETE /api/v1/namespaces/shop/pods/db-2", pod);

    try (Kube kube = Kube.open(trial.api().kubeconfig(folder))) {
      Ref set = Ref.to(Kind.STATEFUL_SET, "shop", "db");

      assertThatThrownBy(() -> new OldStuckPod(kube, set, Duration.ZERO).startAgain(look()))
          .hasMessageContaining("Pod db-2 was deleted, and is still there");
    }
  }

  @Test
  void aProbeThatWouldFailIsNamed() {
    ((ObjectNode) template.at("/spec/containers/0"))
        .set(
            "readinessProbe",
            Json.parse(
                """
                {"exec": {"command": ["sh", "-c", "mongosh --eval 'db.hello()'"]}}
                """));

    assertThatThrownBy(() -> change(TlsMode.REQUIRE))
        .hasMessageContaining("the readinessProbe of container mongo calls MongoDB's shell");
  }

  @Test
  void aCallStopsWhenSomebodyElseSwitchesTlsOff() {
    template = with(TlsMode.ALLOW);
    oldPods = List.of(Template.plain(), template);
    meanwhile = () -> template = Template.plain();

    assertThatThrownBy(() -> change(TlsMode.PREFER)).hasMessageContaining("Somebody else");
    assertThat(history).isEmpty();
  }
}
