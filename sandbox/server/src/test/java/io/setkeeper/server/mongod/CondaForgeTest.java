package io.setkeeper.server.mongod;

import static io.setkeeper.server.mongod.FakeTool.INSTALLS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.system.FileTree;
import io.setkeeper.testkit.ClosedPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases from conda-forge, where MongoDB's server has none. The tools are shell scripts. */
class CondaForgeTest {
  private final List<String> told = new CopyOnWriteArrayList<>();
  private final Map<String, String> variables = new HashMap<>();
  @AutoClose private final ClosedPort closed = ClosedPort.reserve();
  @TempDir private Path directory = Path.of("");

  private FakeTool tool(String name, String script) throws IOException {
    return FakeTool.at(directory.resolve("bin").resolve(name), script);
  }

  private Environment environment() {
    Map<String, String> all = new HashMap<>(ReleaseServer.environment(directory, closed.number()));
    all.put("PATH", directory.resolve("bin").toString());
    all.putAll(variables);
    return new Environment(all);
  }

  private MongodProgram resolve(String version) {
    return new MongodChoice(version).resolve(environment(), told::add);
  }

  private MongodProgram auto() {
    return new AutomaticMongod(environment(), MachineTest.DEBIAN, () -> true, told::add).choose();
  }

  private Path cache() {
    return MongodCache.of(environment()).directory();
  }

  private MongodProgram installed() {
    return new MongodProgram.Native(cache().resolve("8.0.23-conda-forge/mongod"), "8.0.23");
  }

  private List<Path> installations() throws IOException {
    try (Stream<Path> entries = Files.list(cache().resolve("conda-forge"))) {
      return entries.toList();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"micromamba", "mamba", "conda", "pixi"})
  void offlineEachToolInstallsMongodAndMongosFromTheChannelByItsName(String name) throws Exception {
    FakeTool tool = tool(name, INSTALLS);

    assertThat(resolve("8.0")).isEqualTo(installed());
    assertThat(MongodBinary.check(cache().resolve("8.0.23-conda-forge/mongos"))).isNotNull();
    assertThat(String.join(" ", tool.calls()))
        .contains("--channel conda-forge ", " mongodb=8.0.*")
        .doesNotContain("://");
    assertThat(told).singleElement().asString().contains("with " + name, "can't be reached");
  }

  @Test
  void anExactVersionIsAskedForExactlyAndNoOtherIsTaken() throws Exception {
    FakeTool tool = tool("micromamba", INSTALLS);

    assertThatThrownBy(() -> resolve("8.0.2")).hasMessageContaining("it has installed 8.0.23");
    assertThat(tool.calls()).singleElement().asString().endsWith(" mongodb==8.0.2");
    assertThat(installations()).isEmpty();
    assertThat(resolve("8.0.23")).isEqualTo(installed());
  }

  @Test
  void aSecondStartAsksNeitherTheServerNorTheTool() throws Exception {
    FakeTool tool = tool("micromamba", INSTALLS);
    resolve("8.0");
    try (ReleaseServer server = new ReleaseServer(directory, "exit 1", ReleaseServer.USUAL)) {
      variables.putAll(server.environment());

      assertThat(List.of(resolve("8.0"), resolve("8.0.23"), auto())).containsOnly(installed());
      assertThat(server.requests()).isZero();
      assertThat(tool.calls()).hasSize(1);
    }
  }

  @Test
  void mongoDbsOwnDownloadComesFirst() throws Exception {
    FakeTool tool = tool("micromamba", INSTALLS);
    try (ReleaseServer server =
        new ReleaseServer(directory, "echo db version v8.0.9", ReleaseServer.USUAL)) {
      variables.putAll(server.environment());

      assertThat(resolve("8.0.9")).hasToString(cache().resolve("8.0.9/mongod").toString());
      assertThat(tool.calls()).isEmpty();
    }
  }

  @Test
  void aReleaseThatTheServerLacksComesFromTheChannel() throws Exception {
    tool("micromamba", INSTALLS);
    try (ReleaseServer server =
        new ReleaseServer(directory, "exit 1", ReleaseServer.only("none"))) {
      variables.putAll(server.environment());

      assertThat(resolve("8.0")).isEqualTo(installed());
    }
  }

  @Test
  void aDownloadThatDoesNotStartIsReplacedByTheSameReleaseFromTheChannel() throws Exception {
    tool("micromamba", INSTALLS);
    try (ReleaseServer server = new ReleaseServer(directory, "exit 127", ReleaseServer.USUAL)) {
      variables.putAll(server.environment());

      assertThat(List.of(resolve("8.0.23"), resolve("8.0.23"))).containsOnly(installed());
      assertThat(server.asked()).hasSize(1);
    }
  }

  @Test
  void aSystemForWhichMongoDbPublishesNothingGetsItFromTheChannel() throws Exception {
    tool("micromamba", INSTALLS);
    Machine power = new Machine("Linux", "ppc64le", "ID=debian");

    assertThat(new AutomaticMongod(environment(), power, () -> true, told::add).choose())
        .isEqualTo(installed());
    assertThat(told).first().asString().contains("publishes none for this system");
  }

  @ParameterizedTest
  @CsvSource({"MAMBA_EXE,micromamba", "MAMBA_EXE,mamba", "CONDA_EXE,conda"})
  void aToolThatIsAShellFunctionIsFoundByItsVariable(String variable, String name)
      throws Exception {
    FakeTool tool = FakeTool.at(directory.resolve("elsewhere").resolve(name), INSTALLS);
    variables.put(variable, tool.program().toString());

    assertThat(resolve("8.0")).isEqualTo(installed());
    assertThat(told).singleElement().asString().contains("with " + name);
  }

  @Test
  void theToolGetsTheUsersSettings() throws Exception {
    tool("conda", "[ \"$CONDARC\" = mine ] || exit 1\n" + INSTALLS);
    variables.put("CONDARC", "mine");

    assertThat(resolve("8.0")).isEqualTo(installed());
  }

  @Test
  void aToolThatFailsIsQuotedAndLeavesOnlyItsLog() throws Exception {
    tool("mamba", INSTALLS + "echo Linking; echo 'error: disk is full' >&2; echo Bye; exit 3");

    assertThatThrownBy(() -> resolve("8.0"))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll(
            "can't be reached", "exit code 3: error: disk is full", "mamba.log");
    assertThat(cache().resolve("mamba.log")).content().contains("Linking");
    assertThat(installations()).isEmpty();
  }

  @Test
  void aToolThatAsksAQuestionFailsAndTheNextOneIsTried() throws Exception {
    tool("conda", "echo 'Do you accept?'; read answer || exit 1");
    tool("pixi", INSTALLS);

    assertThat(resolve("8.0")).isEqualTo(installed());
    assertThat(told).last().asString().contains("with pixi", "Do you accept?");
  }

  @Test
  void aToolThatHangsIsEndedWithItsChildren() throws Exception {
    Path child = directory.resolve("child");
    tool("micromamba", INSTALLS + "sleep 600 & echo $! >'%s'; wait".formatted(child));
    ToolRun.Timing timing = new ToolRun.Timing(Duration.ofMillis(100), Duration.ofSeconds(3));
    List<String> reasons = new ArrayList<>(List.of("offline"));

    assertThat(
            new CondaForge(environment(), timing, told::add)
                .fetch(new WantedVersion("8.0"), MongodCache.of(environment()), reasons))
        .isEmpty();
    assertThat(reasons).last().asString().contains("micromamba", "not done after");
    assertThat(told).anyMatch(line -> line.contains("still running"));
    assertThat(installations()).isEmpty();
    long pid = Long.parseLong(Files.readString(child).strip());
    // A process that has ended has no command, also if nobody has collected it yet.
    await().until(() -> ProcessHandle.of(pid).flatMap(p -> p.info().command()).isEmpty());
  }

  @Test
  void twoInstallationsAtOnceLeaveOne() throws Exception {
    tool("micromamba", INSTALLS + "until [ $(wc -l <\"$0.calls\") -ge 2 ]; do sleep 0.05; done");
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<MongodProgram> one = threads.submit(() -> resolve("8.0"));
      Future<MongodProgram> other = threads.submit(() -> resolve("8.0"));

      assertThat(List.of(one.get(), other.get())).containsOnly(installed());
    }
    assertThat(installations()).hasSize(1);
    assertThat(MongodProgram.parse(installed().toString())).isEqualTo(installed());
  }

  @Test
  void whatAKilledProcessHasLeftIsNeverUsedAndIsDeletedLater() throws Exception {
    Path left = cache().resolve("conda-forge/killed");
    FakeTool.at(left.resolve("env/bin/mongod"), "echo db version v8.0.99");
    Files.setLastModifiedTime(left, FileTime.fromMillis(1_000));
    tool("micromamba", INSTALLS);

    assertThat(resolve("8.0")).isEqualTo(installed());
    assertThat(left).doesNotExist();
  }

  @Test
  void anOldInstallationOutlastsLaterOnes() throws Exception {
    tool("micromamba", INSTALLS);
    resolve("8.0");
    Files.setLastModifiedTime(installations().getFirst(), FileTime.fromMillis(1_000));
    tool("micromamba", INSTALLS.replace("8.0.23", "7.0.34"));
    resolve("7.0");

    assertThat(MongodProgram.parse(installed().toString())).isEqualTo(installed());
  }

  @Test
  void anInstallationThatTheUserHasDeletedIsMadeAgain() throws Exception {
    tool("micromamba", INSTALLS);
    resolve("8.0");
    FileTree.delete(cache().resolve("conda-forge"));

    assertThat(MongodProgram.parse(resolve("8.0").toString())).isEqualTo(installed());
  }

  @Test
  void aToolThatIsInstalledAfterAFallBackToTheStandInIsUsedAtOnce() throws Exception {
    assertThat(auto()).isEqualTo(new MongodProgram.StandIn());
    assertThat(told).singleElement().asString().contains("install micromamba, mamba, conda or");
    tool("pixi", INSTALLS);

    assertThat(auto()).isEqualTo(installed());
    assertThat(told).last().asString().contains("mongod 8.0.23");
  }

  @Test
  void aToolThatHasJustFailedIsRunAgainOnlyForANamedRelease() throws Exception {
    FakeTool tool = tool("micromamba", "exit 1");
    assertThat(List.of(auto(), auto())).containsOnly(new MongodProgram.StandIn());
    assertThat(told).last().asString().contains("conda-forge failed at", "--mongod 8.0");
    assertThat(tool.calls()).hasSize(1);
    tool("micromamba", INSTALLS);

    assertThat(List.of(resolve("8.0"), auto())).containsOnly(installed());
  }
}
