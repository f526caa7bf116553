package io.setkeeper.server.mongod;

import static io.setkeeper.server.mongod.ReleaseServer.USUAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.remote.Environment;
import io.setkeeper.testkit.ClosedPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The mongod that {@code --mongod auto} chooses. Releases come from a local server. */
class AutomaticMongodTest {
  private final List<String> told = new ArrayList<>();
  @TempDir private Path directory = Path.of("");
  @AutoClose private final ClosedPort closed = ClosedPort.reserve();

  private MongodProgram choose(Map<String, String> environment) {
    return new AutomaticMongod(
            new Environment(environment), MachineTest.DEBIAN, () -> true, told::add)
        .choose();
  }

  private Path program(String path, String script) throws IOException {
    Path file = directory.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file;
  }

  private Map<String, String> offline() {
    return ReleaseServer.environment(directory, closed.number());
  }

  private static Map<String, String> with(Map<String, String> environment, String path) {
    Map<String, String> all = new HashMap<>(environment);
    all.put("PATH", path);
    return all;
  }

  @Test
  void theMongodOnThePathIsUsed() throws IOException {
    Path mongod = program("bin/mongod", "echo db version v7.0.5");

    assertThat(choose(with(offline(), "/nowhere:" + directory.resolve("bin"))))
        .isEqualTo(new MongodProgram.Native(mongod, "7.0.5"));
    assertThat(told).singleElement().asString().contains("7.0.5", "--mongod standin");
  }

  @Test
  void withoutOneOnThePathTheNewestDownloadIsUsed() throws IOException {
    program("cache/setkeeper/mongodb/8.0.9/mongod", "echo db version v8.0.9");
    program("cache/setkeeper/mongodb/8.0.17/mongod", "echo db version v8.0.17");
    program("cache/setkeeper/mongodb/7.0.28/mongod", "echo db version v7.0.28");

    assertThat(choose(offline()).toString()).endsWith("8.0.17/mongod");
  }

  @Test
  void withoutAnyTheCurrentReleaseIsDownloaded() throws Exception {
    try (ReleaseServer server = new ReleaseServer(directory, "echo db version v8.0.17", USUAL)) {
      assertThat(choose(server.environment())).isInstanceOf(MongodProgram.Native.class);
      assertThat(choose(server.environment())).isInstanceOf(MongodProgram.Native.class);
      assertThat(server.asked()).singleElement().asString().contains("-8.0.");
    }
  }

  @Test
  void offlineTheStandInServesAndOneLineSaysWhy() throws IOException {
    assertThat(choose(offline())).isEqualTo(new MongodProgram.StandIn());
    assertThat(told)
        .singleElement()
        .asString()
        .contains("stand-in", "no transactions", "can't be reached", "--mongod PATH");
  }

  @Test
  void aServerThatWasJustNotReachedIsNotAskedAgain() throws Exception {
    try (ReleaseServer server = new ReleaseServer(directory, "echo db version v8.0.17", USUAL)) {
      UnreachedServer.of(new Environment(server.environment())).write();

      assertThat(choose(server.environment())).isEqualTo(new MongodProgram.StandIn());
      assertThat(told).singleElement().asString().contains("could not be reached at");
      assertThat(server.asked()).isEmpty();
    }
  }

  @Test
  void aDownloadThatDoesNotStartHereIsReplacedByTheStandIn() throws Exception {
    String broken = "echo libcurl.so.4: cannot open >&2; exit 127";
    try (ReleaseServer server = new ReleaseServer(directory, broken, USUAL)) {
      assertThat(choose(server.environment())).isEqualTo(new MongodProgram.StandIn());
      assertThat(told).last().asString().contains("stand-in", "libcurl.so.4");

      assertThat(choose(server.environment())).isEqualTo(new MongodProgram.StandIn());
      assertThat(server.asked()).hasSize(1);
    }
  }

  @Test
  void anOldMongodOnThePathIsSkipped() throws Exception {
    program("bin/mongod", "echo db version v4.2.9");
    try (ReleaseServer server = new ReleaseServer(directory, "echo db version v8.0.17", USUAL)) {
      MongodProgram chosen =
          choose(with(server.environment(), directory.resolve("bin").toString()));
      assertThat(chosen.toString()).contains("cache");
    }
  }

  @Test
  void aProcessorWithoutAvxIsGivenAsTheReason() throws IOException {
    program("bin/mongod", "kill -ILL $$");

    assertThat(choose(with(offline(), directory.resolve("bin").toString())))
        .isEqualTo(new MongodProgram.StandIn());
    assertThat(told).singleElement().asString().contains("AVX");
  }

  @Test
  void nothingIsDownloadedWhereARealMongodCanNotFindThePods() throws Exception {
    try (ReleaseServer server = new ReleaseServer(directory, "echo db version v8.0.17", USUAL)) {
      Environment environment = new Environment(server.environment());

      assertThat(
              new AutomaticMongod(environment, MachineTest.DEBIAN, () -> false, told::add).choose())
          .isEqualTo(new MongodProgram.StandIn());
      assertThat(told).singleElement().asString().contains("libnss-wrapper");
      assertThat(server.asked()).isEmpty();
    }
  }

  @Test
  void withoutADirectoryForDownloadsTheStandInServes() {
    assertThat(choose(Map.of())).isEqualTo(new MongodProgram.StandIn());
    assertThat(told).singleElement().asString().contains("HOME is not set");
  }
}
