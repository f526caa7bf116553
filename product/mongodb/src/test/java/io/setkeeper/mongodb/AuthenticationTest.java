package io.setkeeper.mongodb;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.AccessFailure;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.Timeouts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.AbstractStringAssert;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

/**
 * Tests of authentication over a real socket, and of the access to a mongod that has no user yet.
 */
class AuthenticationTest {
  private static final String PASSWORD = "correct horse";
  private static final ReplicaSetConfig ALONE =
      ReplicaSetConfig.initial(
          "rs0", List.of(Member.voter(0, HostPort.parse("mongo-0.mongo:27017"))));

  @Test
  void aMemberIsProbedWithTheCredentials() {
    try (FakeMongod mongod =
            FakeMongod.start(new KeyfileMongod(false).initiated().user("keeper", PASSWORD));
        Mongods mongods = mongods("keeper", PASSWORD)) {
      assertThat(mongod.askedBy(mongods)).isInstanceOf(Mongod.InSet.class);
      assertThat(mongods.lacksUser(mongod.address())).isFalse();
    }
  }

  /** On a busy node, authentication may take longer than any command. */
  @Test
  void aSlowAuthenticationIsAwaitedAndNotRestartedWithEachCommand() {
    KeyfileMongod keyfile = new KeyfileMongod(false).initiated().user("keeper", PASSWORD);
    CountDownLatch resume = new CountDownLatch(1);
    AtomicInteger authentications = new AtomicInteger();
    Timeouts little = new Timeouts(Duration.ofSeconds(5), Duration.ofMillis(500));
    try (FakeMongod mongod =
            FakeMongod.start(client -> {
              FakeMongod.Conversation conversation = keyfile.greet(client);
              return command -> {
                if (command.containsKey("saslStart")) {
                  authentications.incrementAndGet();
                  await().atMost(1, MINUTES).until(() -> resume.getCount() == 0);
                }
                return conversation.answer(command);
              };
            });
        Mongods mongods =
            new Mongods(access("keeper", PASSWORD), little, HostPort::host, () -> {})) {
      for (int question = 0; question < 3; question++) {
        assertThat(mongods.ask(mongod.address())).isInstanceOf(Mongod.Unknown.class);
      }
      resume.countDown();
      assertThat(mongod.askedBy(mongods)).isInstanceOf(Mongod.InSet.class);
      assertThat(authentications).hasValue(1);
    }
  }

  @Test
  void aWrongPasswordIsReportedButNotPrinted() {
    try (FakeMongod mongod =
            FakeMongod.start(new KeyfileMongod(false).initiated().user("keeper", PASSWORD));
        Mongods mongods = mongods("keeper", "battery staple")) {
      assertThat(mongod.askedBy(mongods))
          .isEqualTo(
              new Mongod.Unknown(
                  "it rejects the credentials (18 AuthenticationFailed: Authentication"
                      + " failed.): check MONGODB_USERNAME, MONGODB_PASSWORD and the user's"
                      + " database, MONGODB_DATABASE",
                  false,
                  AccessFailure.WRONG_CREDENTIALS));
    }
  }

  /**
   * Each failed authentication is a line in mongod's log, and may be an alarm of the people who
   * watch it.
   */
  @Test
  void refusedCredentialsAreNotRetriedWithEachCommand() {
    KeyfileMongod keyfile = new KeyfileMongod(false).initiated().user("keeper", PASSWORD);
    try (FakeMongod mongod = FakeMongod.start(keyfile);
        Mongods mongods = mongods("keeper", "battery staple")) {
      await().atMost(1, MINUTES).until(() -> isAskedWithoutCredentials(mongod, mongods));
      assertThat(mongods.authRefusal(mongod.address())).isPresent();
    }
  }

  private static boolean isAskedWithoutCredentials(FakeMongod mongod, Mongods mongods) {
    long before = authentications(mongod);
    assertWhyUnknown(mongod, mongods).contains("rejects the credentials");
    return before > 0 && authentications(mongod) == before;
  }

  private static long authentications(FakeMongod mongod) {
    return mongod.asked().stream().filter(c -> c.containsKey("saslStart")).count();
  }

  @Test
  void aPasswordIsNeverPrinted() {
    assertThat(Credentials.of("keeper", PASSWORD)).asString().isEqualTo("keeper@admin");
    assertThat(new MongodAccess(Optional.of(Credentials.of("keeper", PASSWORD)), Optional.empty()))
        .asString()
        .doesNotContain(PASSWORD);
  }

  @Test
  void withoutCredentialsTheMessageNamesTheSettings() {
    try (FakeMongod mongod =
            FakeMongod.start(new KeyfileMongod(false).initiated().user("keeper", PASSWORD));
        Mongods mongods = new Mongods(() -> {})) {
      assertThat(mongod.askedBy(mongods))
          .isEqualTo(
              new Mongod.Unknown(
                  "it requires authentication (13 Unauthorized: command replSetGetStatus requires"
                      + " authentication): set MONGODB_USERNAME and MONGODB_PASSWORD",
                  false,
                  AccessFailure.NO_CREDENTIALS));
      assertThat(mongods.lacksCredentials()).isTrue();
    }
  }

  @Test
  void aSetThatRequiresAuthenticationIsInitiatedUnderTheLocalhostExceptionAndGetsItsUser() {
    KeyfileMongod keyfile = new KeyfileMongod(true);
    try (FakeMongod mongod = FakeMongod.start(keyfile);
        Mongods mongods = mongods("keeper", PASSWORD)) {
      assertThat(mongod.askedBy(mongods))
          .isEqualTo(new Mongod.Uninitiated(Mongod.Contents.UNSEEN, Optional.empty()));
      assertThat(mongods.ensureUser(mongod.address())).isInstanceOf(Outcome.Stale.class);
      assertThat(mongods.initiate(mongod.address(), ALONE, false)).isEqualTo(new Outcome.Done());
      assertThat(mongod.askedBy(mongods))
          .isEqualTo(
              new Mongod.Unknown("the set has no user yet, so its config can't be read", false));
      assertThat(mongods.lacksUser(mongod.address())).isTrue();
      assertThat(mongods.ensureUser(mongod.address())).isEqualTo(new Outcome.Done());
      assertThat(keyfile.passwords).containsEntry("keeper", PASSWORD);
      assertThat(mongod.askedBy(mongods)).isInstanceOf(Mongod.InSet.class);
      assertThat(mongods.lacksUser(mongod.address())).isFalse();
    }
  }

  @Test
  void theSidecarsUserIsRootAndIsWrittenToAMajority() {
    try (FakeMongod mongod = FakeMongod.start(new KeyfileMongod(true).initiated());
        Mongods mongods = mongods("keeper", PASSWORD)) {
      mongods.ensureUser(mongod.address());
      BsonDocument created =
          mongod.asked().stream()
              .filter(c -> c.containsKey("createUser"))
              .findFirst()
              .orElseThrow();
      assertThat(created.getArray("roles"))
          .containsExactly(BsonDocument.parse("{role: 'root', db: 'admin'}"));
      assertThat(created.getDocument("writeConcern").getString("w").getValue())
          .isEqualTo("majority");
    }
  }

  @Test
  void anExistingUserIsNotCreatedAgain() {
    try (FakeMongod mongod =
            FakeMongod.start(new KeyfileMongod(true).initiated().user("keeper", PASSWORD));
        Mongods mongods = mongods("keeper", PASSWORD)) {
      assertThat(mongods.ensureUser(mongod.address())).isEqualTo(new Outcome.Done());
      assertThat(mongod.asked()).noneMatch(c -> c.containsKey("createUser"));
    }
  }

  @Test
  void anotherUserEndsTheLocalhostExceptionAndAuthenticationIsRequiredAgain() {
    KeyfileMongod keyfile = new KeyfileMongod(true).initiated();
    try (FakeMongod mongod = FakeMongod.start(keyfile);
        Mongods mongods = mongods("keeper", PASSWORD)) {
      mongod.askedBy(mongods);
      keyfile.user("admin", "theirs");
      assertWhyUnknown(mongod, mongods).contains("rejects the credentials");
      assertThat(mongods.lacksUser(mongod.address())).isFalse();
    }
  }

  @Test
  void aRemoteMongodWithoutUsersIsNotTakenForEmpty() {
    try (FakeMongod mongod = FakeMongod.start(new KeyfileMongod(false));
        Mongods mongods = mongods("keeper", PASSWORD)) {
      await()
          .atMost(1, MINUTES)
          .untilAsserted(() ->
              assertWhyUnknown(mongod, mongods)
                  .contains("can't check whether it is empty", "SETKEEPER_KEY_FILE"));
    }
  }

  @Test
  void aUserOfAnotherDatabaseIsNotCreated() {
    Credentials elsewhere = new Credentials("keeper", PASSWORD, "shop", Optional.empty());
    try (FakeMongod mongod = FakeMongod.start(new KeyfileMongod(true).initiated());
        Mongods mongods =
            new Mongods(
                new MongodAccess(Optional.of(elsewhere), Optional.empty()),
                HostPort::host,
                () -> {})) {
      assertThat(mongods.ensureUser(mongod.address()))
          .isInstanceOfSatisfying(
              Outcome.Refused.class,
              refused -> assertThat(refused.why()).contains("keeper@shop", "by hand"));
    }
  }

  @Test
  void anUnknownMechanismIsRefusedWithTheListOfMechanisms() {
    assertThatThrownBy(
            () -> new Credentials("keeper", PASSWORD, "admin", Optional.of("MONGODB-CR")))
        .hasMessage(
            "no mechanism 'MONGODB-CR'; there are SCRAM-SHA-256, SCRAM-SHA-1, MONGODB-X509, PLAIN");
  }

  @Test
  void anArbiterHoldsNoUsersAndGetsNone() {
    try (FakeMongod mongod = FakeMongod.start(new KeyfileMongod(true).arbiter());
        Mongods mongods = mongods("keeper", PASSWORD)) {
      assertWhyUnknown(mongod, mongods).contains("it is an arbiter", "stores no users");
      assertThat(mongods.isArbiter(mongod.address())).isTrue();
      assertThat(mongods.lacksUser(mongod.address())).isFalse();
    }
  }

  @Test
  void aNewMongodThatBecameAnArbiterIsNotTakenForASetWithoutUsers() {
    KeyfileMongod keyfile = new KeyfileMongod(true);
    try (FakeMongod mongod = FakeMongod.start(keyfile);
        Mongods mongods = mongods("keeper", PASSWORD)) {
      assertThat(mongod.askedBy(mongods)).isInstanceOf(Mongod.Uninitiated.class);
      keyfile.arbiter();
      assertWhyUnknown(mongod, mongods).contains("it is an arbiter");
    }
  }

  @Test
  void aRemoteArbiterIsNotReportedAsAWrongPassword() {
    try (FakeMongod mongod = FakeMongod.start(new KeyfileMongod(false).arbiter());
        Mongods mongods = mongods("keeper", PASSWORD)) {
      await()
          .atMost(1, MINUTES)
          .untilAsserted(() ->
              assertWhyUnknown(mongod, mongods)
                  .contains("it is an arbiter")
                  .doesNotContain("MONGODB_PASSWORD"));
    }
  }

  /** The reason why the mongod's state is unknown. */
  private static AbstractStringAssert<?> assertWhyUnknown(FakeMongod mongod, Mongods mongods) {
    return assertThat(mongod.askedBy(mongods))
        .asInstanceOf(InstanceOfAssertFactories.type(Mongod.Unknown.class))
        .extracting(Mongod.Unknown::why, InstanceOfAssertFactories.STRING);
  }

  private static Mongods mongods(String user, String password) {
    return new Mongods(access(user, password), Timeouts.FAR, HostPort::host, () -> {});
  }

  private static MongodAccess access(String user, String password) {
    return new MongodAccess(Optional.of(Credentials.of(user, password)), Optional.empty());
  }
}
