package io.setkeeper.status.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Snapshot;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ExplainTest {
  private static String text(Snapshot snapshot) {
    return String.join("\n", ExplainText.lines(Snapshots.account(snapshot)));
  }

  @Test
  void aWholeSetHasNothingToDo() {
    assertThat(text(Snapshots.of(false, 3, Snapshots.hosts(3))))
        .contains("Replica set rs0 of a test, at 2026-01-01T12:00:00Z")
        .contains("StatefulSet       shop/db: replicas: 3")
        .contains("Lease             free (last held by db-0)")
        .contains("Config of rs0 (term 2, version 7), committed")
        .contains("Desired: 3 members, 3 votes, as in the current config.")
        .contains("Next, by the sidecar of db-0: Nothing to do\n  because ")
        .contains("Config: unchanged.")
        .contains("Quorum: 3 of 3 voters healthy, majority 2; unchanged by this step");
  }

  @Test
  void aPausedSetIsExplainedAsIfItWereNotPaused() {
    assertThat(text(Snapshots.of(true, 5, Snapshots.hosts(3))))
        .contains("paused by annotation")
        .contains("db-4   running   10.0.0.4   no config yet, and empty")
        .contains("Desired: 5 members, 5 votes. The remaining changes:")
        .contains(
            "Paused by annotation: no sidecar changes anything. Without the annotation:\nNext, by")
        .contains("+ db-3.db.shop.svc.cluster.local:27017: added (_id 3, votes 0, priority 0)");
  }

  @Test
  void aSetFormedByTheOldSidecarUnderAddressesIsExplainedBeforeItIsAdopted() {
    Snapshot snapshot = Snapshots.of(false, 3, Snapshots.addresses(3));
    Snapshot legacy = Snapshots.with(snapshot, new PersistedState.None(), snapshot.mongods());

    assertThat(text(legacy))
        .contains("State ConfigMap   none: no sidecar has written one yet")
        .contains("1     10.0.0.1:27017   db-1   SECONDARY   1       1          1s")
        .contains("host 10.0.0.1:27017 -> db-1.db.shop.svc.cluster.local:27017")
        .contains("Next, by the sidecar of db-0: Recording set 65aa")
        .contains("WARNING: the config identifies 3 members by pod IP")
        .contains("If the pods run another sidecar, do it before you switch");
    assertThat(
            ExplainJson.of(Snapshots.account(legacy)).path("config").path("members").valueStream())
        .allMatch(member -> member.path("namedByAddress").asBoolean());
  }

  @Test
  void aSetNamedByItsPodsHasNoWarning() {
    SetExplanation account = Snapshots.account(Snapshots.of(false, 3, Snapshots.hosts(3)));

    assertThat(String.join("\n", ExplainText.lines(account))).doesNotContain("WARNING");
    assertThat(ExplainJson.of(account).path("config").path("members").valueStream())
        .noneMatch(member -> member.path("namedByAddress").asBoolean());
  }

  @Test
  void anUnreachableMongodIsNamedAndTheRestIsExplained() {
    Snapshot snapshot = Snapshots.of(false, 3, Snapshots.hosts(3));
    Map<String, Mongod> mongods = new HashMap<>(snapshot.mongods());
    mongods.put("db-2", new Mongod.Unknown("through the API server's port-forward: no", false));

    assertThat(text(Snapshots.with(snapshot, snapshot.record(), mongods)))
        .contains("unknown: through the API server's port-forward: no")
        .contains("Next, by the sidecar of db-0: ");
  }

  @Test
  void withoutAPrimaryASidecarWhoseMongodAnswersIsChosen() {
    Snapshot snapshot = Snapshots.of(false, 3, Snapshots.hosts(3));
    Map<String, Mongod> mongods = new HashMap<>(snapshot.mongods());
    mongods.put("db-0", new Mongod.Unknown("Connection refused", true));

    SetExplanation account =
        Snapshots.account(Snapshots.with(snapshot, snapshot.record(), mongods));

    assertThat(account.snapshot().self()).isIn("db-1", "db-2");
    assertThat(account.config()).isPresent();
  }

  @Test
  void jsonHasTheSameFacts() {
    JsonNode json = ExplainJson.of(Snapshots.account(Snapshots.of(true, 5, Snapshots.hosts(3))));

    assertThat(json.path("next").path("kind").asString()).isEqualTo("act");
    assertThat(json.path("next").path("diff")).hasSize(2);
    assertThat(json.path("next").path("quorumBefore").path("majority").asInt()).isEqualTo(2);
    assertThat(json.path("statefulSet").path("paused").asBoolean()).isTrue();
    assertThat(json.path("config").path("members").path(1).path("pod").asString())
        .isEqualTo("db-1");
    assertThat(json.path("wanted")).hasSize(5);
  }
}
