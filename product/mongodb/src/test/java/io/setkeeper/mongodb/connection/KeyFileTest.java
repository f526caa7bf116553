package io.setkeeper.mongodb.connection;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.reconcile.Reconciler;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.mongodb.FakeMongod;
import io.setkeeper.mongodb.KeyfileMongod;
import io.setkeeper.mongodb.Mongods;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests of a set whose mongods require authentication, over real sockets and with real
 * authentication. They check what is decided from the answers that a sidecar gets with the key
 * file.
 */
class KeyFileTest {
  private static final String PASSWORD = "correct horse";
  private final List<FakeMongod> mongods = new ArrayList<>();
  @TempDir private Path directory;
  private Path keyFile = Path.of("key");

  @BeforeEach
  void writeTheKey() throws IOException {
    keyFile = Files.writeString(directory.resolve("key"), KeyfileMongod.KEY);
  }

  @AfterEach
  void end() {
    mongods.forEach(FakeMongod::close);
  }

  @Test
  void threeEmptyMongodsAreInitiatedTogether() {
    start(new KeyfileMongod(true), new KeyfileMongod(false), new KeyfileMongod(false));
    try (Mongods connections = connections(Optional.of(keyFile))) {
      Decision decision =
          decide(connections, new PersistedState.Initiating("1", "mongo-0", "uid-0", claimUids()));
      assertThat(decision)
          .isInstanceOfSatisfying(
              Decision.Act.class,
              act ->
                  assertThat(act.action())
                      .isInstanceOfSatisfying(
                          Action.Initiate.class,
                          it ->
                              assertThat(it.config().members())
                                  .extracting(Member::id)
                                  .containsExactly(0, 1, 2)));
    }
  }

  @Test
  void aMongodWithDataIsNotTakenForEmpty() {
    start(new KeyfileMongod(true), new KeyfileMongod(false), new KeyfileMongod(false).withData());
    try (Mongods connections = connections(Optional.of(keyFile))) {
      assertThat(decide(connections, new PersistedState.None()).reason().why())
          .contains("mongo-2 already has data");
    }
  }

  @Test
  void withoutTheKeyFileAnInitiationWaitsAndNamesTheSetting() {
    start(new KeyfileMongod(true), new KeyfileMongod(false), new KeyfileMongod(false));
    try (Mongods connections = connections(Optional.empty())) {
      Decision decision = decideWithoutSet(connections, new PersistedState.None());
      assertThat(decision).isInstanceOf(Decision.Wait.class);
      assertThat(decision.reason().why()).contains("mongo-1", "SETKEEPER_KEY_FILE");
    }
  }

  @Test
  void newMembersAreAddedToASetWithUsers() {
    start(
        new KeyfileMongod(true).initiated().user("keeper", PASSWORD),
        new KeyfileMongod(false),
        new KeyfileMongod(false));
    try (Mongods connections = connections(Optional.of(keyFile))) {
      assertThat(decide(connections, initiated()))
          .isInstanceOfSatisfying(
              Decision.Act.class,
              act ->
                  assertThat(act.action())
                      .isInstanceOfSatisfying(
                          Action.Reconfig.class,
                          it ->
                              assertThat(it.to().members())
                                  .extracting(Member::host, Member::voting)
                                  .containsExactly(
                                      tuple(host(0), true),
                                      tuple(host(1), false),
                                      tuple(host(2), false))));
    }
  }

  @Test
  void aNewMemberWithDataIsNotAdded() {
    start(
        new KeyfileMongod(true).initiated().user("keeper", PASSWORD),
        new KeyfileMongod(false).withData());
    try (Mongods connections = connections(Optional.of(keyFile))) {
      Decision decision = decide(connections, initiated());
      assertThat(decision).isInstanceOf(Decision.Refuse.class);
      assertThat(decision.reason().what()).contains("mongo-1 has data of its own");
    }
  }

  @Test
  void withoutTheKeyFileAnAdditionWaitsAndNamesTheSetting() {
    start(new KeyfileMongod(true).initiated().user("keeper", PASSWORD), new KeyfileMongod(false));
    try (Mongods connections = connections(Optional.empty())) {
      Decision decision = decideWithoutSet(connections, initiated());
      assertThat(decision).isInstanceOf(Decision.Wait.class);
      assertThat(decision.reason().toString()).contains("mongo-1", "SETKEEPER_KEY_FILE");
    }
  }

  @Test
  void theKeyFileCreatesTheFirstUserWhoseCredentialsAreUsedFromThenOn() {
    KeyfileMongod primary = new KeyfileMongod(false).initiated();
    start(primary);
    try (Mongods connections = connections(Optional.of(keyFile))) {
      HostPort address = mongods.getFirst().address();
      assertThat(mongods.getFirst().askedBy(connections)).isInstanceOf(Mongod.InSet.class);
      assertThat(connections.lacksUser(address)).isTrue();
      // Retries as the sidecar does, because a busy machine may not answer in time.
      await()
          .atMost(1, MINUTES)
          .until(() -> connections.ensureUser(address), new Outcome.Done()::equals);
      assertThat(primary.passwords).containsEntry("keeper", PASSWORD);
      await()
          .atMost(1, MINUTES)
          .until(() -> mongods.getFirst().askedBy(connections), Mongod.InSet.class::isInstance);
      assertThat(connections.lacksUser(address)).isFalse();
    }
  }

  @Test
  void theKeyFileCreatesNoUserInASetWithOtherUsers() {
    start(new KeyfileMongod(true).initiated().user("admin", "theirs"));
    try (Mongods connections = connections(Optional.of(keyFile))) {
      HostPort address = mongods.getFirst().address();
      mongods.getFirst().askedBy(connections);
      // Retries as the sidecar does, because a busy machine may not answer in time.
      await()
          .atMost(1, MINUTES)
          .untilAsserted(() ->
              assertThat(connections.ensureUser(address).toString())
                  .contains("has users", "MONGODB_USERNAME"));
    }
  }

  @Test
  void aWrongKeyIsReported() throws IOException {
    Files.writeString(keyFile, "b3RoZXI=");
    start(new KeyfileMongod(false));
    try (Mongods connections = connections(Optional.of(keyFile))) {
      assertThat(mongods.getFirst().askedBy(connections))
          .isInstanceOfSatisfying(
              Mongod.Unknown.class,
              unknown ->
                  assertThat(unknown.why())
                      .contains("neither the sidecar's user nor the key in " + keyFile)
                      .doesNotContain("b3RoZXI="));
    }
  }

  /** While the key is changed, the file has the old and the new one. */
  @Test
  void eachKeyInTheFileIsTried() throws IOException {
    Files.writeString(keyFile, "- b3RoZXI=\n- " + KeyfileMongod.KEY.replace("\n", ""));
    start(new KeyfileMongod(false).initiated());
    try (Mongods withUser = connections(Optional.of(keyFile));
        Mongods withoutUser = new Mongods(keyOnly(), Timeouts.FAR, HostPort::host, () -> {})) {
      assertThat(answer(mongods.getFirst(), withUser)).isInstanceOf(Mongod.InSet.class);
      assertThat(answer(mongods.getFirst(), withoutUser)).isInstanceOf(Mongod.InSet.class);
    }
  }

  @Test
  void withTheKeyAloneNoUserIsMissing() {
    start(new KeyfileMongod(false).initiated());
    try (Mongods connections = new Mongods(keyOnly(), Timeouts.FAR, HostPort::host, () -> {})) {
      assertThat(answer(mongods.getFirst(), connections)).isInstanceOf(Mongod.InSet.class);
      assertThat(connections.lacksUser(mongods.getFirst().address())).isFalse();
    }
  }

  private MongodAccess keyOnly() {
    return new MongodAccess(Optional.empty(), Optional.empty(), Optional.of(keyFile));
  }

  @Test
  void anEmptyKeyFileIsReportedWithItsName() throws IOException {
    Files.writeString(keyFile, "\n");
    assertThatThrownBy(() -> connections(Optional.of(keyFile)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(keyFile + " holds no key");
  }

  private void start(KeyfileMongod... hosts) {
    for (KeyfileMongod host : hosts) {
      mongods.add(FakeMongod.start(host));
    }
  }

  private static Mongods connections(Optional<Path> keyFile) {
    Credentials user = Credentials.of("keeper", PASSWORD);
    return new Mongods(
        new MongodAccess(Optional.of(user), Optional.empty(), keyFile),
        Timeouts.FAR,
        HostPort::host,
        () -> {});
  }

  /** The decision once the driver's heartbeat has shown that the mongods are in no set. */
  private Decision decideWithoutSet(Mongods connections, PersistedState record) {
    return await()
        .atMost(1, MINUTES)
        .until(() -> decide(connections, record), it -> it.reason().toString().contains("no set"));
  }

  /** What a mongod answers. On a busy machine, authentication can take longer than the time-out. */
  private static Mongod answer(FakeMongod mongod, Mongods connections) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> mongod.askedBy(connections), it -> !it.toString().contains("no answer in time"));
  }

  /** The decision of the sidecar of mongo-0. */
  private Decision decide(Mongods connections, PersistedState record) {
    Map<String, Mongod> answers = new HashMap<>();
    List<Pod> pods = new ArrayList<>();
    List<Pvc> pvcs = new ArrayList<>();
    for (int i = 0; i < mongods.size(); i++) {
      answers.put("mongo-" + i, answer(mongods.get(i), connections));
      pods.add(
          new Pod(
              "mongo-" + i,
              i,
              "uid-" + i,
              host(i),
              Optional.of("10.0.0." + i),
              true,
              Optional.empty(),
              Optional.empty()));
      pvcs.add(pvc(i));
    }
    Snapshot snapshot =
        new Snapshot(
            "mongo-0",
            new StatefulSetView.Known(
                "default", "mongo", mongods.size(), 0, false, true, AnnotationSpec.NONE),
            pods,
            pvcs,
            record,
            new LeaseView.Free(),
            answers);
    return Reconciler.decide(snapshot, Policy.of("rs0"), Instant.EPOCH);
  }

  private PersistedState initiated() {
    Mongod primary;
    try (Mongods connections = connections(Optional.of(keyFile))) {
      primary = mongods.getFirst().askedBy(connections);
    }
    Mongod.InSet own = (Mongod.InSet) primary;
    ReplicaSetConfig config = own.config();
    return new PersistedState.Initiated("1", config.replicaSetId().orElseThrow(), 0)
        .havingCommitted(config)
        .reserving(mongods.size() - 1, new ConfigVersion(own.term(), config.version().version()));
  }

  private List<String> claimUids() {
    return mongods.stream().map(m -> pvc(mongods.indexOf(m)).uid()).toList();
  }

  private static HostPort host(int ordinal) {
    return HostPort.parse("mongo-%d.mongo.default.svc.cluster.local:27017".formatted(ordinal));
  }

  private static Pvc pvc(int ordinal) {
    return new Pvc("data-mongo-" + ordinal, ordinal, "claim-" + ordinal);
  }
}
