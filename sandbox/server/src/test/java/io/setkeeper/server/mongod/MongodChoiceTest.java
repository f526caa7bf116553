package io.setkeeper.server.mongod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.server.RecordedMongod;
import io.setkeeper.server.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MongodChoiceTest {
  private final List<String> told = new ArrayList<>();
  @TempDir private Path directory = Path.of("");

  private MongodProgram resolve(String word, Map<String, String> environment) {
    return new MongodChoice(word).resolve(new Environment(environment), told::add);
  }

  private Path program(String name, String script) throws IOException {
    Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file;
  }

  @Test
  void aPathWithoutAFileIsNamed() {
    assertThatThrownBy(() -> resolve("/no/such/mongod", Map.of()))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("/no/such/mongod");
  }

  @Test
  void aMongodThatDoesNotStartIsQuoted() throws IOException {
    Path broken = program("broken", "echo libcurl.so.4: cannot open >&2; exit 127");
    assertThatThrownBy(() -> resolve(broken.toString(), Map.of()))
        .hasMessageContaining("does not start")
        .hasMessageContaining("libcurl.so.4");
  }

  @Test
  void aProgramThatIsNotMongodIsRefused() throws IOException {
    Path other = program("other", "echo I am a teapot");
    assertThatThrownBy(() -> resolve(other.toString(), Map.of())).hasMessageContaining("teapot");
  }

  @Test
  void aMongodBefore44IsRefused() throws IOException {
    Path old = program("old", "echo db version v4.2.9");
    assertThatThrownBy(() -> resolve(old.toString(), Map.of()))
        .hasMessageContaining("4.4 or later");
  }

  @Test
  void anyOtherValueIsRefused() {
    assertThatThrownBy(() -> resolve("latest", Map.of()))
        .hasMessageContaining("--mongod can't be 'latest'");
  }

  @Test
  void aSandboxThatStartsSaysWhichMongodItRuns() throws IOException {
    Path mongod = program("mongod-8", "echo db version v8.0.4");
    new MongodChoice(mongod.toString()).announce(new Environment(Map.of()), told::add);
    new MongodChoice("standin").announce(new Environment(Map.of()), told::add);

    assertThat(told).hasSize(2).first().isEqualTo("mongod: mongod 8.0.4 at " + mongod);
    assertThat(told).last().asString().contains("stand-in", "for a real one", "down --volumes");
  }

  @Test
  void aRunningSandboxAcceptsTheVersionThatItRuns() {
    StateDirectory state = new StateDirectory(directory);
    RecordedMongod.write(state, new MongodProgram.Native(Path.of("/usr/bin/mongod"), "8.0.4"));

    RecordedMongod.checkRunning(state, "8.0");
    RecordedMongod.checkRunning(state, "8.0.4");
    assertThatThrownBy(() -> RecordedMongod.checkRunning(state, "7.0"))
        .hasMessageContaining("not with --mongod 7.0");
  }

  @Test
  void volumesOfTheStandInAreNotGivenToARealMongod() {
    StateDirectory state = new StateDirectory(directory);
    RecordedMongod.write(state, new MongodProgram.StandIn());

    assertThat(RecordedMongod.word(state, Optional.empty(), new Environment(Map.of())))
        .isEqualTo("standin");
    RecordedMongod.check(state, new MongodProgram.StandIn());
    MongodProgram real = new MongodProgram.Native(Path.of("/usr/bin/mongod"), "8.0.4");
    assertThatThrownBy(() -> RecordedMongod.check(state, real)).hasMessageContaining("--volumes");
  }

  private static String word(StateDirectory state, Optional<String> given) {
    Environment environment = new Environment(Map.of(MongodChoice.DEFAULT_VARIABLE, "8.0"));
    return RecordedMongod.word(state, given, environment);
  }

  @Test
  void aNewSandboxUsesTheMongodThatTheEnvironmentNames() {
    StateDirectory state = new StateDirectory(directory);

    assertThat(RecordedMongod.word(state, Optional.empty(), new Environment(Map.of())))
        .isEqualTo("auto");
    assertThat(word(state, Optional.empty())).isEqualTo("8.0");
    assertThat(word(state, Optional.of("auto"))).isEqualTo("auto");
    assertThat(word(state, Optional.of("7.0"))).isEqualTo("7.0");
  }

  @Test
  void anExistingSandboxKeepsItsMongodUnlessAnotherOneIsNamed() {
    StateDirectory state = new StateDirectory(directory);
    RecordedMongod.write(state, new MongodProgram.StandIn());

    assertThat(word(state, Optional.empty())).isEqualTo("standin");
    assertThat(word(state, Optional.of("auto"))).isEqualTo("standin");
    assertThat(word(state, Optional.of("7.0"))).isEqualTo("7.0");
  }

  @Test
  void aSandboxWhoseMongodWasDeletedGetsTheSameVersionAgain() throws IOException {
    StateDirectory state = new StateDirectory(directory);
    Path mongod = program("mongod-8", "echo db version v8.0.4");
    RecordedMongod.write(state, new MongodProgram.Native(mongod, "8.0.4"));

    assertThat(word(state, Optional.empty())).isEqualTo(mongod.toString());
    Files.delete(mongod);
    assertThat(word(state, Optional.empty())).isEqualTo("8.0.4");
  }
}
