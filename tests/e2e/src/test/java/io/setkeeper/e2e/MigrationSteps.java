package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.Seen;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Printed;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bson.Document;

/**
 * The steps of a migration to the set {@code shop}. Each one types a command that the previous one
 * printed. An application with the source's connection string writes all the time.
 */
final class MigrationSteps implements AutoCloseable {
  /** What goes wrong during a step. */
  enum Fault {
    NONE,
    /** The command and the source's primary are killed. */
    KILLS
  }

  private final String name;
  private final Installation.Created installation;
  private final Terminal terminal;
  private final ReferenceSet shop;
  private final TestSet set;
  private final MigrationSource source;
  private final Bookkeeper oldClient;
  private final Bookkeeper newClient;
  private List<String> sourceVoters = List.of();
  private String sourcePrimary = "";
  private String said = "";

  /**
   * @param name that of the {@link MigrationSource}
   */
  MigrationSteps(String name, TestSet members, Installation.Created installation) {
    this.name = name;
    this.installation = installation;
    terminal = installation.terminal();
    shop = ReferenceSet.withoutTls(members);
    set = shop.members();
    source = MigrationSource.named(name, set, terminal);
    oldClient = new Bookkeeper(set, "old-client");
    newClient = new Bookkeeper(set, "new-client");
  }

  /** The source has the previous version of MongoDB, so that the result can be upgraded. */
  private String image() {
    return set.target().releaseImages().reversed().get(1);
  }

  /** Starts the source and its application. The image of {@link ApplicationPod} must be loaded. */
  void startSource() throws IOException {
    source.start(image());
    sourceVoters = voters();
    terminal.type(
        "kubectl create secret generic old-connection -n shop '--from-literal=uri=%s'"
            .formatted(source.uri()));
    oldClient.start("old-connection");
  }

  /** Writes the manifests. Only this command needs a route to a source outside the cluster. */
  void create() throws IOException {
    Document before = config();
    said =
        installation.write(
            source instanceof MigrationSource.Machines ? terminal.inside(source.node()) : terminal,
            source.createCommand(),
            set.target().withMongod(image()));
    assertThat(config()).isEqualTo(before);
  }

  void join(Fault fault) throws Exception {
    step(
        "join",
        fault,
        () -> {
          terminal.type(Printed.command(said, "kubectl create -f"));
          terminal.type(Printed.command(said, "kubectl apply"));
          if (fault == Fault.KILLS) {
            TestSet.patiently("a new member")
                .pollInterval(Duration.ofSeconds(3))
                .until(() -> members().size() > sourceVoters.size());
            crash(primary());
          }
          set.awaitReady(3);
          assertOnlyTheSourceServes();
        });
  }

  void migrate(Fault fault) throws Exception {
    step(
        "migrate",
        fault,
        () -> {
          String command = Printed.command(said, "setkeeper migrate", "-f shop");
          sourcePrimary = primary();
          if (fault == Fault.KILLS) {
            terminal.command(command).killAt("Step: Make the new members visible");
            terminal.command(command).killAt("Step: Move the votes");
            crash(sourcePrimary);
          }
          said = terminal.type(command);

          assertThat(set.now()).as("a primary among the pods").isPresent();
          assertThat(members())
              .hasSize(source.hosts().size() + 3)
              .allSatisfy(it ->
                  assertThat(it.getInteger("votes"))
                      .isEqualTo(source.hosts().contains(it.getString("host")) ? 0 : 1));
          assertThat(Backups.report(set.pods()).has("proof")).as("a restore test").isTrue();
        });
  }

  void back(Fault fault) throws Exception {
    step(
        "back",
        fault,
        () -> {
          String command = Printed.command(said, "setkeeper migrate", "--back");
          if (fault == Fault.KILLS) {
            terminal.command(command).killAt("Step: Return the votes");
            crash(
                TestSet.patiently("a primary in the source")
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(100))
                    .until(this::primaryOfTheFirstPod, source.hosts()::contains));
          }
          said = terminal.type(command);
          assertOnlyTheSourceServes();
        });
  }

  /** Starts an application with the connection Secret, and removes the source's members. */
  void finish(Fault fault) throws Exception {
    newClient.start("shop-app-connection");
    step(
        "finish",
        fault,
        () -> {
          String command = Printed.command(said, "setkeeper migrate", "--finish");
          assertThat(terminal.type(command + " --dry-run"))
              .containsPattern("still connected.*" + oldClient.name());
          if (fault == Fault.KILLS) {
            source.kill(sourcePrimary);
            terminal.command(command).killAt("Step: Remove the source members");
          }
          said = terminal.type(command);
          assertThat(set.seen().members()).hasSize(3);
          assertThat(terminal.type("cat shop/*.yaml")).doesNotContain("join.setkeeper.io");
        });
  }

  void removeSource() throws Exception {
    step("removal of the source", Fault.NONE, () -> source.remove(said));
  }

  /** Restarts the pods, to measure the stall with which those of the other steps are compared. */
  void restart() throws Exception {
    step(
        "rolling restart",
        Fault.NONE,
        () -> {
          terminal.type(new Page("docs/operate/restart.md").command("kubectl rollout restart"));
          shop.awaitRollouts();
        });
  }

  /** Stops both applications, and checks their data. */
  void stopClients() {
    oldClient.stop(shop.database("shop"));
    newClient.stop(shop.database("shop"));
  }

  /** Makes the result a reference set. */
  void enableTls() {
    assertThat(terminal.run("setkeeper status -n shop").out()).contains("setkeeper tls on");
    Page tls = new Page("docs/security/tls.md");
    terminal.type(tls.command("setkeeper tls on"));
    terminal.type(tls.command("setkeeper tls on .*--require"));
  }

  /** Runs a step, and then applies the manifests again, as a GitOps tool would. */
  private void step(String step, Fault fault, Scenario scenario) throws Exception {
    Instant begun = Instant.now();
    scenario.run();
    Duration time = Duration.between(begun, Instant.now());
    installation.applyAgain();
    terminal.type(
        new Page("docs/deploy/migrate.md")
            .command("setkeeper status .*--wait")
            .replaceFirst("--timeout \\S+", "--timeout 5m"));
    oldClient.awaitProgress();
    System.out.printf(
        "Figures: %s, %s%s: %d s, longest stalls: %s%n",
        name,
        step,
        fault == Fault.KILLS ? " with kills" : "",
        time.toSeconds(),
        oldClient.stallsSince(begun));
  }

  /** Kills a member, and restarts it when another one is primary. */
  private void crash(String host) throws IOException {
    source.kill(host);
    assertThat(primary()).isNotEqualTo(host);
    source.restart(host);
  }

  private void assertOnlyTheSourceServes() {
    assertThat(voters()).containsExactlyInAnyOrderElementsOf(sourceVoters);
    assertThat(members()).filteredOn(it -> it.getBoolean("hidden")).hasSize(3);
  }

  private String primary() {
    return source.run("{hello: 1}").getString("me");
  }

  /** The primary that a pod sees. This answers much faster than {@link #primary}. */
  private String primaryOfTheFirstPod() {
    return set.mongods().ask(set.pod("shop-0")).stream()
        .flatMap(it -> it.members().stream())
        .filter(it -> it.state().equals("PRIMARY"))
        .map(Seen.Member::host)
        .findFirst()
        .orElse("");
  }

  private List<String> voters() {
    return members().stream()
        .filter(it -> it.getInteger("votes") > 0)
        .map(it -> "%s with priority %s".formatted(it.get("host"), it.get("priority")))
        .toList();
  }

  private List<Document> members() {
    return config().getList("members", Document.class);
  }

  private Document config() {
    return source.run("{replSetGetConfig: 1}").get("config", Document.class);
  }

  @Override
  public void close() {
    try (source) {
      set.mongods().close();
      set.client().close();
    }
  }
}
