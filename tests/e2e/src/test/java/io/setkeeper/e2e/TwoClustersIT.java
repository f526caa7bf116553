package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Backups;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.TempDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The reference set and its standby in two Kubernetes clusters. {@code prod} is active at first. It
 * runs in the second cluster, so that the cluster of the other tests is never powered off.
 *
 * <p>Each step needs the earlier ones. With {@code -De2e.keep=true}, both sites stay until the last
 * step has passed, and the next run skips the work that the {@link Journal} lists.
 */
@Tag("cluster")
@Tag("long")
@Tag("standby")
@Needs({Need.PYMONGO, Need.RESTIC, Need.S3})
@ClusterNeeds({
  ClusterNeeds.Thing.NODE,
  ClusterNeeds.Thing.RELEASES,
  ClusterNeeds.Thing.BACKUPS,
  ClusterNeeds.Thing.POD_SECURITY
})
@Isolated("it runs two control planes and six members, and measures stalls")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TwoClustersIT {
  private static final boolean KEEPS = Boolean.getBoolean("e2e.keep");
  private static final String ROLLING_RESTART = "upgrade.prod";
  private static final String POWER_OFF = "promote.power-off";
  private static final String POWER_ON = "return.power-on";
  private static final String STRAY_WRITE = "stray-write";
  private static final String FIRST_WRITE = "first-write";
  private static final String LAST_STEP = "rejoin";

  private final Target target = Target.fromProperties();
  private final Path state = target.kubeconfig().resolveSibling("two-clusters");
  private final Journal journal =
      new Journal(
          state.resolve("done"), target.checkout().resolve("tests/e2e/target/two-clusters.log"));

  private TwoClusters clusters;
  private Site prod;
  private Site dr;
  private Optional<Application> application = Optional.empty();
  private Optional<String> failedStep = Optional.empty();

  @BeforeAll
  void startClusters(@TempDir Path directory) throws IOException {
    boolean continues = KEEPS && Files.exists(state);
    if (!continues && Files.exists(state)) {
      new TempDirectory(state).close();
    }
    journal.note((continues ? "Continuing with " : "Starting in ") + state);
    clusters = new TwoClusters(target, state, directory);
    if (!continues) {
      clusters.deleteSecond();
    }
    if (isProdOn()) {
      clusters.powerOnSecond();
    }
    prod = Site.open("prod", clusters.second(), state, journal);
    dr = Site.open("dr", clusters.first(), state, journal);
    if (!continues) {
      dr.set().deleteNamespace();
    }
    if (!journal.isDone(POWER_OFF) || journal.isDone("return")) {
      clusters.connect();
    }
    for (Site site : runningSites()) {
      new ApplicationPod(site.set()).loadImage(directory);
      site.deleteClients();
    }
  }

  private boolean isProdOn() {
    return !journal.isDone(POWER_OFF) || journal.isDone(POWER_ON);
  }

  private List<Site> runningSites() {
    return isProdOn() ? List.of(prod, dr) : List.of(dr);
  }

  @AfterAll
  void deleteClusters() {
    if (KEEPS && !journal.isDone(LAST_STEP)) {
      clusters.close();
      journal.note("Both sites stay for the next run with -De2e.keep=true");
      return;
    }
    try (TempDirectory _ = new TempDirectory(state);
        TwoClusters _ = clusters) {
      clusters.deleteSecond();
      prod.set().client().close();
      dr.set().close();
    }
  }

  @Test
  @Order(1)
  void aRunningSetGetsRoutableNamesWithThePrintedCommands() throws Exception {
    step(
        "names",
        () -> {
          journal.once(
              "names.create",
              () ->
                  prod.create(
                      clusters.bucket(),
                      formerImage(),
                      "--oplog-size %dMi".formatted(Installation.OPLOG_MEBIBYTES)));
          prod.awaitHealthy();
          String refusal =
              journal.once(
                  "names.refusal",
                  () ->
                      dr.refused(dr.creation(clusters.bucket(), formerImage(), standbyOptions())));
          underAWriter("names.rename", prod, () -> renameAsPrinted(refusal));
        });
  }

  private void renameAsPrinted(String refusal) throws Exception {
    String said = refusal.replaceAll("shop-\\{ordinal}\\S*:27017", prod.memberNames());
    List<String> changes =
        Printed.commands(said, "setkeeper modernize --in-place shop --member-names");
    assertThat(changes).as(said).hasSize(2);
    String apply = "\n" + Printed.command(said, "kubectl apply -f shop");
    prod.terminal().type(changes.getFirst() + apply);
    new MemberCertificates(prod.shop())
        .renewWith(prod.terminal(), Printed.command(said, "setkeeper rotate certificates"));
    prod.terminal().type(changes.getLast() + apply);
    prod.awaitAllVotes(3);
    prod.terminal().type(Printed.command(said, "setkeeper status", "--wait"));
  }

  @Test
  @Order(2)
  void theStandbyIsCreatedWithThePrintedCommandsAndBothSitesTakeBackups() throws Exception {
    step(
        "standby",
        () ->
            underAWriter(
                "standby.sync",
                prod,
                () -> {
                  journal.once(
                      "standby.create",
                      () -> dr.create(clusters.bucket(), formerImage(), standbyOptions()));
                  dr.awaitHealthy();
                  applyAgain(prod, dr);
                  awaitArchives(Instant.EPOCH);
                }));
  }

  @Test
  @Order(3)
  void theUpgradeTakesTheStandbyThenTheActiveSiteThenTheFcv() throws Exception {
    String former = formerImage().replaceFirst(".*:", "");
    String next = target.releaseImages().getLast().replaceFirst(".*:", "");
    String upgrade = "upgrade statefulset/shop -f shop --to " + next;
    step(
        "upgrade",
        () -> {
          underAWriter("upgrade.dr", prod, () -> dr.setkeeper(upgrade));
          underAWriter(
              ROLLING_RESTART,
              prod,
              () -> {
                journal.once("upgrade.command", () -> prod.setkeeper(upgrade));
                UpgradeIT.runs(prod.set(), next, former);
              });
          underAWriter(
              "upgrade.finish",
              prod,
              () ->
                  prod.terminal()
                      .type(
                          Printed.command(
                              journal.result("upgrade.command"), "setkeeper upgrade", "--finish")));
          UpgradeIT.runs(prod.set(), next, next);
          assertThat(dr.set().pods())
              .map(it ->
                  dr.set().mongods().run(it, new Document("buildInfo", 1)).getString("version"))
              .hasSize(3)
              .allMatch(it -> it.startsWith(next + "."));
          applyAgain(prod, dr);
        });
  }

  /**
   * Its volumes have their own file systems, so that its CronJob does not see this machine's disk.
   */
  private String standbyOptions() {
    return "--standby-of %s/statefulset/shop --join-context %s --member-names '%s' --storage-class %s"
        .formatted(
            Site.NAMESPACE, prod.cluster().context(), dr.memberNames(), DiskFault.STORAGE_CLASS);
  }

  private String formerImage() {
    return target.releaseImages().reversed().get(1);
  }

  @Test
  @Order(4)
  void bothSitesRenewTheirCertificatesWithoutARestart() throws Exception {
    step(
        "certificates",
        () -> {
          for (Site site : List.of(dr, prod)) {
            Map<String, String> containers = site.shop().containers();
            underAWriter("certificates." + site.name(), prod, () -> renewCertificate(site));
            assertThat(site.shop().containers()).isEqualTo(containers);
          }
        });
  }

  private static void renewCertificate(Site site) throws Exception {
    new MemberCertificates(site.shop())
        .renewWith(site.terminal(), site.command("rotate certificates statefulset/shop -f shop"));
  }

  @Test
  @Order(5)
  void aCutLinkIsReportedOnBothSitesAndWritesContinue() throws Exception {
    step(
        "cut",
        () ->
            underAWriter(
                "cut.link",
                prod,
                () -> {
                  Map<String, Long> terms = prod.set().terms();
                  clusters.cut();
                  prod.awaitStandby("active", "disconnected");
                  dr.awaitStandby("standby", "disconnected");
                  assertThat(prod.status()).contains("no member of the standby answers");
                  writer().awaitWrites();

                  clusters.connect();
                  awaitRoles(prod, dr);
                  assertThat(prod.set().terms()).isEqualTo(terms);
                }));
  }

  @Test
  @Order(6)
  void aSwitchMakesTheStandbyActiveWithoutAFailedOrLostWrite() throws Exception {
    switchStep("switch", dr, prod);
  }

  @Test
  @Order(7)
  void theSameCommandSwitchesBack() throws Exception {
    switchStep("switch-back", prod, dr);
  }

  private void switchStep(String name, Site to, Site from) throws Exception {
    step(
        name,
        () -> {
          underAWriter(
              name + ".command",
              to,
              () -> {
                journal.once(name + ".output", () -> to.setkeeper("standby switch shop"));
                awaitRoles(to, from);
              });
          journal.note(
              "Figures: two clusters, %s: longest stall %s ms; rolling restart: %s"
                  .formatted(
                      name,
                      journal.result(name + ".command"),
                      journal.isDone(ROLLING_RESTART)
                          ? journal.result(ROLLING_RESTART) + " ms"
                          : "not measured"));
          underAWriter(
              name + ".apply",
              to,
              () -> {
                Instant switched = Instant.now();
                applyAgain(to, from);
                to.startWrite(name);
                var _ = to.awaitWrite(name);
                awaitArchives(switched);
              });
        });
  }

  @Test
  @Order(8)
  void promoteIsRefusedWhileTheActiveSiteAnswers() throws Exception {
    step(
        "refusal",
        () ->
            underAWriter(
                "refusal.command",
                prod,
                () -> {
                  assertThat(dr.refused("promote shop --yes")).contains("setkeeper standby switch");
                  prod.awaitAllVotes(6);
                }));
  }

  @Test
  @Order(9)
  void afterAPowerFailureThePromotedStandbyLacksOnlyWritesAfterTheReportedTime() throws Exception {
    step(
        "promote",
        () -> {
          journal.once(POWER_OFF, this::powerOffWithUnreplicatedWrites);
          String said = journal.once("promote.command", this::promote);

          Instant reported = reportedTime(said);
          Map<String, Instant> missing = missingWrites();
          journal.note("The data is from %s. Missing writes: %s".formatted(reported, missing));
          assertThat(missing.values()).isNotEmpty().allMatch(it -> !it.isBefore(reported));
        });
  }

  /**
   * Returns the application's log. The link fails first, so that some writes are certain to be
   * lost.
   */
  private String powerOffWithUnreplicatedWrites() {
    writer().awaitWrites();
    clusters.cut();
    writer().awaitWrites();
    String log = writer().timedLog();
    clusters.powerOffSecond();
    application = Optional.empty();
    journal.note("prod is powered off");
    return log;
  }

  private String promote() {
    dr.startWrite(FIRST_WRITE);
    String command = dr.awaitRemedy("setkeeper promote") + " --yes";
    Instant begun = Instant.now();
    String said = dr.terminal().type(command);
    Duration running = Duration.between(begun, Instant.now());
    Instant written = dr.awaitWrite(FIRST_WRITE);
    assertThat(written).as("the first write on the standby").isAfter(begun);
    journal.note(
        "Figures: two clusters, promote: %.1f s to an acknowledged write, %d s to the end of the command"
            .formatted(Duration.between(begun, written).toMillis() / 1000.0, running.toSeconds()));
    return said;
  }

  private static Instant reportedTime(String said) {
    return Instant.parse(said.replaceFirst("(?s).*acknowledged before (\\S+Z).*", "$1"));
  }

  /** The writes that the promoted site lacks, with the times of their acknowledgements. */
  private Map<String, Instant> missingWrites() throws IOException {
    Set<String> stored = dr.storedOn(dr.set().primary());
    return journal
        .result(POWER_OFF)
        .lines()
        .map(line -> line.split(" ", -1))
        .filter(words -> words[1].equals("acknowledged") && !stored.contains(words[2]))
        .collect(Collectors.toMap(words -> words[2], words -> Instant.parse(words[0])));
  }

  @Test
  @Order(10)
  void thePromotedSetHasAllVotesArchivesItsOplogAndRunsItsCronJob() throws Exception {
    step(
        "promoted",
        () ->
            underAWriter(
                "promoted.checks",
                dr,
                () -> {
                  Instant promoted = Instant.now();
                  dr.awaitAllVotes(3);
                  dr.applyAgain();
                  dr.awaitStandby("active", "missing");
                  new MemberCertificates(dr.shop()).renewByTheCronJob(dr.terminal());
                  awaitArchives(promoted);
                }));
  }

  @Test
  @Order(11)
  void theOldSiteReturnsAndIsFencedOnceTheLinkIsBack() throws Exception {
    step(
        "return",
        () -> {
          journal.once(
              POWER_ON,
              () -> {
                clusters.powerOnSecond();
                prod.deleteClients();
                return "";
              });
          journal.once(
              "return.write",
              () -> {
                prod.startWrite(STRAY_WRITE);
                return prod.awaitWrite(STRAY_WRITE).toString();
              });
          underAWriter(
              "return.fence",
              dr,
              () -> {
                Instant connected = Instant.now();
                clusters.connect();
                TestSet.patiently("the removal of the old site's members")
                    .ignoreExceptions()
                    .until(this::isProdRemoved);
                journal.note(
                    "Figures: two clusters, fencing: all old members removed within %d s"
                        .formatted(Duration.between(connected, Instant.now()).toSeconds()));
                prod.awaitStandby("standby", "fenced");
                prod.terminal().type("kubectl apply -f shop");
                dr.awaitAllVotes(3);
                assertThat(dr.storedOn(dr.set().primary()))
                    .contains(FIRST_WRITE)
                    .doesNotContain(STRAY_WRITE);
              });
        });
  }

  /** Whether all three mongods answer that they are no members. */
  private boolean isProdRemoved() {
    return prod.set().pods().stream()
            .map(it -> prod.set().mongods().probe(it).runCommand(new Document("isMaster", 1)))
            .filter(it -> !it.getBoolean("ismaster") && !it.containsKey("setName"))
            .count()
        == 3;
  }

  @Test
  @Order(12)
  void rejoinSavesWhatOnlyTheOldSiteHasAndMakesItAStandbyWithBackups() throws Exception {
    step(
        LAST_STEP,
        () -> {
          journal.once("rejoin.remedy", () -> prod.awaitRemedy("setkeeper standby rejoin"));
          underAWriter(
              "rejoin.command",
              dr,
              () ->
                  prod.terminal().type(journal.result("rejoin.remedy") + " --yes --save-to saved"));
          assertThat(contentOf(prod.terminal().shell().directory().resolve("saved")))
              .contains(STRAY_WRITE)
              .contains(missingWrites().keySet());

          underAWriter(
              "rejoin.checks",
              dr,
              () -> {
                prod.awaitHealthy();
                applyAgain(dr, prod);
                for (String pod : List.of("shop-0", "shop-1", "shop-2")) {
                  assertThat(prod.storedOn(pod))
                      .as(pod)
                      .contains(FIRST_WRITE)
                      .doesNotContain(STRAY_WRITE);
                }
                long rejoined = Instant.now().getEpochSecond();
                TestSet.patiently("the oplog archive of the rejoined site")
                    .until(prod.set().backups()::report, it -> Backups.reaches(it, rejoined));
                assertThat(prod.setkeeper("backup now statefulset/shop"))
                    .contains("found identical data");
              });
        });
  }

  private static String contentOf(Path directory) throws IOException {
    StringBuilder content = new StringBuilder();
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        content.append(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return content.toString();
  }

  /**
   * Runs a step. After a failure, it logs the state of the sites, and the later steps fail at once.
   */
  private void step(String name, Scenario step) throws Exception {
    assertThat(failedStep).as("an earlier step that failed: see %s", journal.log()).isEmpty();
    journal.note("=== " + name);
    try {
      journal.once(
          name,
          () -> {
            step.run();
            return "";
          });
    } catch (Exception | AssertionError e) {
      failedStep = Optional.of(name);
      journal.note("=== %s failed: %s".formatted(name, e));
      runningSites().forEach(Site::logState);
      throw e;
    } finally {
      // The port-forwards cost processor time, and don't survive a power failure.
      prod.set().mongods().close();
      dr.set().mongods().close();
    }
  }

  /**
   * Runs a part of a step. No write may fail, or be missing on the site that is active afterwards.
   * The part's result in the journal is the longest stall in milliseconds.
   */
  private void underAWriter(String name, Site active, Scenario part) throws Exception {
    journal.once(
        name,
        () -> {
          Application writer = writer();
          writer.awaitWrites();
          var _ = writer.takeLongestStall();
          Instant begun = Instant.now();
          part.run();
          writer.awaitWrites();
          long stall = writer.takeLongestStall().toMillis();
          assertThat(writer.missingIn(active.shop().database("shop"))).as("lost writes").isEmpty();
          journal.note(
              "Figures: two clusters, %s: %d s, longest stall %d ms"
                  .formatted(name, Duration.between(begun, Instant.now()).toSeconds(), stall));
          return Long.toString(stall);
        });
  }

  /** The application. It runs in prod without a restart until the power fails, and then in dr. */
  private Application writer() {
    if (application.isEmpty()) {
      Site site = journal.isDone(POWER_OFF) ? dr : prod;
      site.shop().awaitRollouts();
      Application started = new Application(site.set(), "app-" + Instant.now().getEpochSecond());
      var _ = started.start();
      application = Optional.of(started);
    }
    return application.orElseThrow();
  }

  /** Applies the manifests of both sites again, which must keep their roles. */
  private static void applyAgain(Site active, Site standby) {
    active.applyAgain();
    standby.applyAgain();
    awaitRoles(active, standby);
  }

  private static void awaitRoles(Site active, Site standby) {
    active.awaitStandby("active", "replicating");
    standby.awaitStandby("standby", "replicating");
    active.awaitAllVotes(6);
  }

  private void awaitArchives(Instant time) {
    journal.note("Waiting for the oplog archives to reach " + time);
    runningSites().forEach(it -> it.shop().awaitArchive(time));
  }
}
