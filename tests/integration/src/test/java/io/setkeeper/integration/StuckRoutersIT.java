package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.mongodb.MongoExecutionTimeoutException;
import com.mongodb.MongoNodeIsRecoveringException;
import com.mongodb.MongoSocketException;
import com.mongodb.client.MongoClient;
import io.setkeeper.fixture.Containers;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Shell;
import io.setkeeper.testkit.Writer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Clients behind two routers, with authentication and TLS, while a member is frozen. As on a dead
 * node, no connection is closed.
 */
@Needs(Need.MONGOD)
@Tag("long")
class StuckRoutersIT {
  private static final String SHARD = "shop-shard-0";
  private static final String CONFIG = "shop-config";

  @RegisterExtension private final TestSet sandbox = TestSet.inSandbox().stopped().build();

  private final Cli setkeeper = sandbox.cli();
  private final Path manifests = sandbox.directory().resolve("shop");
  private final List<ProcessHandle> frozen = new ArrayList<>();

  @AfterEach
  void killTheFrozen() {
    frozen.forEach(ProcessHandle::destroyForcibly);
  }

  @Test
  void writesThatHangOnTheShardsPrimaryAreRetriedOnItsSuccessor() throws IOException {
    String uri = up();
    try (Writer both = Writer.start(uri, "both");
        Writer last = Writer.start(throughTheLastRouter(uri), "last")) {
      freeze(primaryOf(SHARD));
      assertResumes("a frozen shard primary, client of both routers", both);
      assertResumes("a frozen shard primary, client of one router", last);
    }
    TestSet.patiently("the history")
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> setkeeper.ok("history", CONFIG),
            it -> it.contains("Restart the router shop-router-1"));
    assertThat(setkeeper.run("status").out()).doesNotContain("hang on", "crashing");
  }

  @Test
  void aNewCoordinatorRestartsTheOnlyRouterThatIsLeft() throws IOException {
    try (Writer writer = Writer.start(throughTheLastRouter(up()), "last")) {
      freeze(primaryOf(SHARD), primaryOf(CONFIG), "shop-router-0");
      assertResumes("a frozen shard primary, config primary and router", writer);
    }
  }

  /** Not for MongoDB 8.3, whose reload can time out before the restart. */
  @Test
  void writesThatWaitForTheShardListOfAFrozenConfigServerAreRetried() throws IOException {
    String uri = throughTheLastRouter(up());
    int secondary = primaryOf(CONFIG).endsWith("-0") ? 1 : 0;
    try (Writer writer = Writer.start(uri, "last");
        MongoClient router = sandbox.connect(throughTheLastRouter(uriOfTheSidecarsUser("shop")))) {
      assertThat(reloadTheShardList(router, 0)).hasMessageContaining("ShardNotFound");
      // Hold a reload first, because the router may never choose a server that is already frozen.
      holdReadsOfTheShardList(secondary);
      await()
          .pollInterval(Duration.ofMillis(10))
          .atMost(Duration.ofMinutes(2))
          .until(
              () -> reloadTheShardList(router, 2000),
              MongoExecutionTimeoutException.class::isInstance);
      freeze(CONFIG + "-" + secondary);

      assertThat(reloadTheShardList(router, 0))
          .as("the error of a restart")
          .isInstanceOfAny(MongoNodeIsRecoveringException.class, MongoSocketException.class);
      assertResumes("a frozen config server", writer);
    }
  }

  private void holdReadsOfTheShardList(int configServer) {
    String[] parts = uriOfTheSidecarsUser(CONFIG).split("[@/,]", -1);
    String uri =
        "mongodb://%s@%s/?directConnection=true".formatted(parts[2], parts[3 + configServer]);
    try (MongoClient member = sandbox.connect(uri)) {
      member
          .getDatabase("admin")
          .runCommand(
              Document.parse(
                  """
                  {configureFailPoint: "failCommand", mode: "alwaysOn",
                   data: {failCommands: ["find"], namespace: "config.shards",
                          failInternalCommands: true, blockConnection: true, blockTimeMS: 600000}}
                  """));
    }
  }

  private String uriOfTheSidecarsUser(String target) {
    return setkeeper
        .with(
            Map.of(
                "MONGODB_USERNAME", sandbox.secret("shop-auth", "username"),
                "MONGODB_PASSWORD", sandbox.secret("shop-auth", "password")))
        .ok("uri", "--login", target)
        .lines()
        .toList()
        .getLast();
  }

  /**
   * A router reloads the list when a command names an unknown shard, and then refuses it.
   *
   * @param limitMillis 0 for no limit
   */
  private static Throwable reloadTheShardList(MongoClient router, int limitMillis) {
    Document command =
        new Document("killOp", 1).append("op", "unknown:1").append("maxTimeMS", limitMillis);
    return catchThrowable(() -> router.getDatabase("admin").runCommand(command));
  }

  @Test
  @Needs(Need.KUBECTL)
  void inAPausedClusterThePrintedCommandRestartsTheRouter() throws IOException {
    try (Writer writer = Writer.start(throughTheLastRouter(up()), "last")) {
      Shell shell = Shell.of(setkeeper);
      shell.ok(
          "kubectl annotate statefulset/shop-router setkeeper.io/paused=true --kubeconfig "
              + setkeeper.kubeconfig());
      freeze(primaryOf(SHARD));
      String restart = "kubectl delete pod shop-router";
      String said =
          await()
              .atMost(Duration.ofMinutes(2))
              .until(() -> setkeeper.run("status").out(), it -> it.contains(restart + "-1"));
      Printed.commands(said, restart).forEach(shell::ok);
      assertResumes("a frozen shard primary, routers restarted by hand", writer);
    }
    assertThat(setkeeper.run("status").out()).doesNotContain("hang on");
    assertThat(setkeeper.ok("history", CONFIG)).doesNotContain("Restart the router");
  }

  /** A sandbox has one node, so only the annotation gives it the election timeout of production. */
  private String up() throws IOException {
    setkeeper
        .bare()
        .ok("create", "shop", "--shards=1", "--database=story", "-o", manifests.toString());
    for (String set : List.of(SHARD, CONFIG)) {
      Path file = manifests.resolve(set + ".yaml");
      Files.writeString(
          file,
          Files.readString(file)
              .replaceFirst(
                  "(?m)^ *sandbox.setkeeper.io/backups:",
                  "    setkeeper.io/election-timeout: 4s\n$0")
              .replaceFirst("( +- )\"--configsvr\"", "$0\n$1--setParameter=enableTestCommands=1"));
    }
    setkeeper.up("-f", manifests.toString());
    return setkeeper.ok("uri", "--login").lines().toList().getLast();
  }

  private static String throughTheLastRouter(String uri) {
    return uri.replaceFirst("@[^,/]*,", "@");
  }

  private String primaryOf(String set) {
    String status =
        setkeeper.awaitStatus(
            it -> Json.parse(it).path("healthy").asBoolean(), "statefulset/" + set);
    return Json.text(Json.parse(status), "primary");
  }

  /** The ID of a sandbox's container is that of its process. */
  private void freeze(String... pods) {
    Stream.of(pods)
        .map(sandbox::pod)
        .flatMap(Containers::statuses)
        .filter(it -> it.getState().getRunning() != null)
        .map(it -> Long.parseLong(it.getContainerID().replace("process://", "")))
        .forEach(pid -> frozen.add(ProcessHandle.of(pid).orElseThrow()));
    Run.ok(
        Stream.concat(Stream.of("kill", "-STOP"), frozen.stream().map(it -> "" + it.pid()))
            .toList());
  }

  private static void assertResumes(String fault, Writer writer) {
    writer.awaitMore(20);
    Writes.assertFlawless(fault, writer);
  }
}
