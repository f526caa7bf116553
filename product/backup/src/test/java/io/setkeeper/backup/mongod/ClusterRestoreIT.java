package io.setkeeper.backup.mongod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.backup.collection.CollectionRestoreJob;
import io.setkeeper.backup.oplog.ArchivedOplog;
import io.setkeeper.backup.restore.RestoreJob;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.CollectionSelection;
import io.setkeeper.repository.collection.WorkerProtocol;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.sharding.ClusterAddresses;
import io.setkeeper.testkit.Bank;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The restore of a cluster with authentication, by the next release of mongod. The base backup of
 * shard a is from before it was a shard. In the restored second, a has committed a transfer that b
 * has only prepared, a migration is half done, and b is draining.
 */
@Needs({Need.MONGOD, Need.FORMER_MONGOD, Need.RESTIC})
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
class ClusterRestoreIT {
  private final List<BareServer> servers = new ArrayList<>();
  private final Map<String, OpTime> copies = new HashMap<>();
  private final Map<String, Integer> ports = new HashMap<>();
  private final List<String> said = new ArrayList<>();
  private Path directory;
  private BareServer config;
  private BareServer a;
  private BareServer b;
  private BareServer router;
  private long renaming;
  private long resharding;
  private long inFlight;

  @BeforeAll
  void aClusterWorks(@TempDir Path temporary) throws Exception {
    directory = temporary;
    form();
    Bank bank = new Bank(router.client());
    bank.moveHalfTo("b");
    bank.transfer("teller", 1);
    router.run("{shardCollection: 'bank.cards', key: {_id: 1}}");

    a.run(
        """
        {configureFailPoint: 'failCommand', mode: 'alwaysOn', data: {errorCode: 6,
         failInternalCommands: true, failCommands: ['_shardsvrRenameCollectionParticipant']}}
        """);
    begin(() -> router.run("{renameCollection: 'attic.old', to: 'attic.new'}"));
    String rename = "{'_id.operationType': /^renameCollection/}";
    renaming = secondWith(() -> !a.notes("system.sharding_ddl_coordinators", rename).isEmpty());
    a.run("{configureFailPoint: 'failCommand', mode: 'off'}");
    patiently().until(() -> a.notes("system.sharding_ddl_coordinators", rename).isEmpty());

    config.run("{configureFailPoint: 'reshardingPauseCoordinatorBeforeCloning', mode: 'alwaysOn'}");
    begin(() ->
        router.run("{reshardCollection: 'bank.cards', key: {owner: 1}, numInitialChunks: 1}"));
    resharding = secondWith(() -> !config.notes("reshardingOperations", "{}").isEmpty());
    router.run("{abortReshardCollection: 'bank.cards'}");

    a.run("{configureFailPoint: 'hangBeforeMakingCommitDecisionDurable', mode: 'alwaysOn'}");
    begin(() -> router.run("{moveChunk: 'bank.cards', find: {_id: 1}, to: 'b'}"));
    patiently().until(() -> config.notes("chunks", "{shard: 'b'}").size() == 2);
    router.run("{removeShard: 'b'}");
    b.run("{configureFailPoint: 'hangBeforeCommitingTxn', mode: 'alwaysOn'}");
    begin(() -> bank.transfer("teller", 2));
    inFlight =
        secondWith(() ->
            !b.notes("transactions", "{state: 'prepared'}").isEmpty()
                && a.client().getDatabase("bank").getCollection("ledger").countDocuments() == 2);
    b.run("{configureFailPoint: 'hangBeforeCommitingTxn', mode: 'off'}");
    bank.transfer("teller", 3);
    for (BareServer set : List.of(config, a, b)) {
      set.archive(repository(set.name()), copyOf(set), inFlight);
      ports.put(set.name(), ClosedPort.free());
    }
  }

  private void form() throws Exception {
    config = original("settings", "--configsvr");
    BareServer plain = original("a", "--quiet");
    b = original("b", "--shardsvr");
    repository("a").create();
    servers.forEach(BareServer::initiate);
    config.run("{createUser: 'admin', pwd: 'secret', roles: ['root']}");
    // A config server would abort at the deletion of this router.
    config
        .client()
        .getDatabase("config")
        .getCollection("mongos")
        .insertOne(
            Document.parse(
                "{_id: 'gone:27017', ping: {$date: 1000}, created: {$date: 1000}, up: {$numberLong: '1'}, waiting: true}"));
    new Bank(plain.client()).open();
    // A restore of other collections leaves out these, because they are large.
    Random random = new Random(1);
    plain
        .client()
        .getDatabase("bank")
        .getCollection("cards")
        .insertMany(
            IntStream.range(0, 10)
                .mapToObj(id -> new Document("_id", id).append("owner", id))
                .map(card -> card.append("photo", RandomWrites.noise(random, 200_000)))
                .toList());
    new RandomWrites(plain.client(), random).enlarge("attic.old", 2);
    new RandomWrites(plain.client(), random).enlarge("attic.large", 32);
    copy(plain);
    copy(config);
    a = kept(plain.asShard(Need.FORMER_MONGOD.program()));
    router = kept(BareServer.router(Need.FORMER_MONGOD.program(), config));
    router.run("{balancerStop: 1}");
    for (BareServer shard : List.of(a, b)) {
      shard.run("{ping: 1}");
      router.run("{addShard: '%s'}".formatted(shard.address()));
    }
    copy(b);
  }

  @AfterAll
  void end() {
    servers.forEach(BareServer::close);
  }

  @Test
  void theRestoredClusterFinishesWhatWasInProgressAndLeavesTheOriginalAlone() throws Exception {
    BareServer newConfig = restored("settings", "--configsvr");
    BareServer newA = restored("a", "--shardsvr");
    BareServer newB = restored("b", "--shardsvr");
    BareServer newRouter = kept(BareServer.router(Need.MONGOD.program(), newConfig));
    newB.run("{ping: 1}");
    Bank bank = new Bank(newRouter.client());
    bank.transfer("teller", 4);

    assertThat(bank.audit())
        .isEqualTo(new Bank.Audit(Bank.SUM, List.of(), Map.of("teller", List.of(1L, 2L, 4L))));
    assertThat(newRouter.client().getDatabase("bank").getCollection("cards").countDocuments())
        .isEqualTo(10);
    patiently().until(() -> newA.notes("migrationCoordinators", "{}").isEmpty());
    assertThat(newB.client().getDatabase("bank").getCollection("accounts").estimatedDocumentCount())
        .isEqualTo(50);
    assertThat(newB.settings("bank", "accounts")).contains("block_compressor=zstd");
    assertThat(List.of(newConfig, newA, newB)).map(BareServer::oplogLimit).containsOnly(995L);
    assertThat(newConfig.notes("shards", "{draining: {$ne: true}}"))
        .map(it -> it.get("host"))
        .containsExactly(newA.address(), newB.address());
    assertThat(said)
        .anyMatch(it -> it.startsWith("The shard b was being drained"))
        .anyMatch(it -> it.startsWith("The balancer was off"));
    assertThat(config.notes("shards", "{}"))
        .map(it -> it.get("host"))
        .containsExactly(a.address(), b.address());
    assertThat(new Bank(router.client()).audit().transfersOf("teller")).containsExactly(1L, 2L, 3L);
  }

  @Test
  void furtherMembersHaveTheNewAddressesAndJoinUnlessATransactionIsPrepared() throws Exception {
    Map<String, List<Integer>> members = new LinkedHashMap<>();
    for (String set : List.of("settings", "a", "b")) {
      members.put(set, List.of(ClosedPort.free(), ClosedPort.free()));
    }
    List<String> seeds =
        members.entrySet().stream()
            .map(it -> it.getKey() + "/127.0.0.1:" + it.getValue().getFirst())
            .toList();
    List<BareServer> started = new ArrayList<>();
    for (var set : members.entrySet()) {
      List<Integer> own = set.getValue();
      for (int i = 0; i < own.size(); i++) {
        Path volume = directory.resolve("member-" + i).resolve(set.getKey());
        restore(
            volume,
            inFlight,
            Map.of(
                "HOSTNAME",
                i == 0 ? "staging-127" : "staging-localhost",
                RestoreProtocol.ID,
                "id",
                RestoreProtocol.STAGING,
                "50,50",
                RestoreProtocol.HOSTS,
                "127.0.0.1:%d,localhost:%d".formatted(own.toArray()),
                ClusterAddresses.VARIABLE,
                new ClusterAddresses(seeds.getFirst(), seeds.subList(1, 3)).text()),
            "a",
            "b");
        String role = set.getKey().equals("settings") ? "--configsvr" : "--shardsvr";
        started.add(kept(BareServer.mongod(Need.MONGOD.program(), volume, own.get(i), role)));
      }
    }

    assertThat(said)
        .filteredOn(it -> it.startsWith(RestoreProtocol.INITIAL_SYNC))
        .singleElement()
        .asString()
        .endsWith("a transaction was prepared at the target time");
    started.get(1).assertFollows(started.get(0));
    started.get(3).assertFollows(started.get(2));
    assertThat(config.notes("shards", "{}"))
        .map(it -> it.get("host"))
        .containsExactly(a.address(), b.address());
  }

  @Test
  void shardedCollectionsAreCopiedBackWithWholeTransactionsAndWithoutOrphans() throws Exception {
    CollectionSelection selection =
        new CollectionSelection(
            new CollectionName("bank", "*"), new CollectionName("before", "*"), true, List.of());
    router.run("{enableSharding: 'before', primaryShard: 'a'}");
    router.run("{shardCollection: 'before.ledger', key: {other: 1}}");

    List<String> log = restoreCollections(selection, inFlight);

    assertThat(log).endsWith("Finished: restored 112 documents");
    assertThat(log)
        .filteredOn(it -> it.startsWith("Warning"))
        .singleElement()
        .asString()
        .endsWith("shard key");
    List<Document> accounts =
        router
            .client()
            .getDatabase("before")
            .getCollection("accounts")
            .find()
            .into(new ArrayList<>());
    assertThat(accounts.stream().mapToLong(it -> it.get("balance", Number.class).longValue()).sum())
        .isEqualTo(Bank.SUM);
    assertThat(config.notes("collections", "{_id: /^before/}"))
        .map(it -> it.get("_id"))
        .containsExactlyInAnyOrder("before.accounts", "before.cards", "before.ledger");
  }

  @Test
  void aCollectionIsCopiedBackWithoutTheFilesOfOneThatIsBeingMigrated() throws Exception {
    CollectionSelection selection =
        new CollectionSelection(
            new CollectionName("bank", "ledger"),
            new CollectionName("part", "ledger"),
            false,
            List.of());

    assertThat(restoreCollections(selection, inFlight))
        .anyMatch(it -> it.startsWith("The restore needs"))
        .noneMatch(it -> it.startsWith("Using the whole base backup"))
        .endsWith("Finished: restored 2 documents");
  }

  @Test
  void aCollectionThatIsGettingTheSelectedNameKeepsItsDocuments() throws Exception {
    CollectionSelection selection =
        new CollectionSelection(
            new CollectionName("attic", "new"),
            new CollectionName("attic", "before"),
            false,
            List.of());

    assertThat(restoreCollections(selection, renaming))
        .anyMatch(it -> it.startsWith("Starting again with all collections"))
        .endsWith("Finished: restored 2 documents");
  }

  @Test
  void aSecondOfReshardingIsRefusedAndLeavesNoFiles() {
    Path volume = directory.resolve("resharding/settings");

    assertThatThrownBy(() -> restore(volume, resharding, "a", "b"))
        .hasMessage(
            "the cluster can't be restored to that second: a collection was being moved or resharded");
    assertThat(volume.toFile().list()).containsExactly("setkeeper-restore");
  }

  @Test
  void aRestoreThatLeavesOutAShardIsRefused() {
    assertThatThrownBy(() -> restore(directory.resolve("partial/settings"), inFlight, "a"))
        .hasMessageEndingWith("its shards were [a, b], and not [a]");
  }

  @Test
  void aRestoreTestReadsAShardWithAPreparedTransaction() throws Exception {
    try (CloneMongod restoreTest = recovered(b)) {
      assertThat(Fingerprint.of(restoreTest.client()).collections()).containsKey("bank.accounts");
    }
  }

  @Test
  void aRestoreTestReadsTheMetadataWhoseAddressesNoMemberMayStartWith() throws Exception {
    try (CloneMongod restoreTest = recovered(config)) {
      assertThat(Fingerprint.of(restoreTest.client()).collections().get("config.chunks"))
          .startsWith("BsonString");
      assertThatThrownBy(
              () -> new ClusterRewrite(addresses("a", "b"), false, said::add).check(restoreTest))
          .hasMessageContaining("still has the address");
    }
  }

  /** Runs the worker, and returns its log. */
  private List<String> restoreCollections(CollectionSelection selection, long second)
      throws Exception {
    Map<String, String> variables = new HashMap<>(environment());
    variables.putAll(
        Map.of(
            RestoreProtocol.ID,
            "id",
            BackupSettings.OF,
            "shop/settings",
            BackupSettings.PROGRAM,
            Need.MONGOD.program().toString(),
            BackupSettings.DATA,
            Files.createTempDirectory(directory, "worker").toString(),
            BackupSettings.RESTORE_TO,
            Long.toString(second),
            WorkerProtocol.PARTS,
            "shop/settings=settings shop/a=a shop/b=b",
            WorkerProtocol.HOSTS,
            router.address().replace("router/", ""),
            WorkerProtocol.SELECTION,
            selection.toJson(),
            "MONGODB_USERNAME",
            "admin",
            "MONGODB_PASSWORD",
            "secret"));
    List<String> log = new ArrayList<>();
    new CollectionRestoreJob(new BackupSettings(variables), directory.resolve("work"), log::add)
        .run();
    return log;
  }

  private CloneMongod recovered(BareServer set) throws InterruptedException {
    Repository repository = repository(set.name());
    Path oplog = directory.resolve(set.name() + "-oplog");
    repository.restore(repository.list().segments().getFirst().id(), oplog);
    return new Restoration(
            Need.MONGOD.program(), directory.resolve("copy-" + set.name()), ReplayMode.SMALL_CACHE)
        .recover(copyOf(set), new ArchivedOplog(List.of(oplog), Limit.endOf(inFlight)));
  }

  private BareServer original(String set, String role) throws IOException {
    return kept(
        BareServer.mongod(
            Need.FORMER_MONGOD.program(), directory.resolve(set), ClosedPort.free(), role));
  }

  private BareServer restored(String set, String role) throws Exception {
    Path volume = directory.resolve("restored").resolve(set);
    restore(volume, inFlight, "a", "b");
    return kept(
        BareServer.mongod(
            Need.MONGOD.program(), volume, Objects.requireNonNull(ports.get(set)), role));
  }

  private BareServer kept(BareServer server) {
    servers.add(server);
    return server;
  }

  private void copy(BareServer set) throws Exception {
    Path files = directory.resolve("copy-" + set.name());
    copies.put(
        set.name(),
        repository(set.name()).save(files, set.name(), set.copyTo(files), Optional.empty()).at());
  }

  private OpTime copyOf(BareServer set) {
    return Objects.requireNonNull(copies.get(set.name()));
  }

  private void restore(Path volume, long second, String... shards) throws Exception {
    restore(volume, second, Map.of(), shards);
  }

  private void restore(Path volume, long second, Map<String, String> more, String... shards)
      throws Exception {
    String set = String.valueOf(volume.getFileName());
    Map<String, String> variables = new HashMap<>(environment());
    variables.putAll(
        Map.of(
            "HOSTNAME",
            "127",
            BackupSettings.OF,
            "shop/" + set,
            BackupSettings.PROGRAM,
            Need.MONGOD.program().toString(),
            BackupSettings.DATA,
            volume.toString(),
            BackupSettings.RESTORE_PART_AS,
            "127.0.0.1:" + ports.get(set),
            BackupSettings.RESTORE_TO,
            Long.toString(second),
            ClusterAddresses.VARIABLE,
            addresses(shards).text(),
            "MONGODB_USERNAME",
            "sidecar",
            "MONGODB_PASSWORD",
            "new"));
    variables.put(
        RestoreProtocol.FILE_OPTIONS,
        "--wiredTigerCollectionBlockCompressor=zstd\ndeclaredOplogSize=995");
    variables.putAll(more);
    new RestoreJob(
            new BackupSettings(variables), Files.createTempDirectory(directory, "work"), said::add)
        .run();
  }

  private ClusterAddresses addresses(String... shards) {
    UnaryOperator<String> address = set -> set + "/127.0.0.1:" + ports.get(set);
    return new ClusterAddresses(address.apply("settings"), Stream.of(shards).map(address).toList());
  }

  private Map<String, String> environment() {
    return Map.of(
        "PATH",
        System.getenv().getOrDefault("PATH", ""),
        "RESTIC_REPOSITORY",
        directory.resolve("repository").toString(),
        "RESTIC_PASSWORD",
        "secret");
  }

  private Repository repository(String set) {
    return new Repository(environment(), "shop/" + set, directory.resolve("restic"));
  }

  /** Begins work that a fail point holds up. */
  private static void begin(Runnable work) {
    var _ = CompletableFuture.runAsync(work, Thread::startVirtualThread);
  }

  /** A second that has ended in a state. */
  private static long secondWith(Callable<Boolean> state) {
    patiently().until(state);
    long second = Instant.now().getEpochSecond();
    patiently().until(() -> Instant.now().getEpochSecond() > second);
    return second;
  }

  private static ConditionFactory patiently() {
    return Awaitility.await().atMost(Duration.ofMinutes(1));
  }
}
