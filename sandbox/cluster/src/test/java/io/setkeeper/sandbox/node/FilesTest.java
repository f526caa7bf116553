package io.setkeeper.sandbox.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.sandbox.image.CannotRunException;
import io.setkeeper.sandbox.network.Addresses;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** The files that the node maintains. */
class FilesTest {
  @TempDir Path directory;

  private Addresses addresses() throws IOException {
    return new Addresses("127.79.1", directory.resolve("addresses.json"));
  }

  @Test
  void aPodNameKeepsItsAddressAfterARestart() throws IOException {
    assertThat(addresses().of("default/mongo-0", Set.of())).isEqualTo("127.79.1.10");
    assertThat(addresses().of("default/mongo-1", Set.of())).isEqualTo("127.79.1.11");
    assertThat(addresses().of("default/mongo-0", Set.of())).isEqualTo("127.79.1.10");
  }

  @Test
  void whenAllAddressesAreAssignedThatOfADeletedPodIsReused() throws IOException {
    Addresses addresses = addresses();
    Set<String> living =
        IntStream.range(1, 190).mapToObj(i -> "default/p-" + i).collect(Collectors.toSet());
    addresses.of("default/gone", Set.of());
    living.forEach(pod -> addresses.of(pod, living));
    assertThat(addresses.of("default/new", living)).isEqualTo("127.79.1.10");
    living.add("default/new");
    assertThatThrownBy(() -> addresses.of("default/another", living))
        .isInstanceOf(CannotRunException.class)
        .hasMessageContaining("190 pods");
  }

  @Test
  void theFilesOfAnActiveTlsSecretHideTheIssuedOnes() {
    ObjectNode pod =
        Json.parse(
            """
            {"spec": {"volumes": [{"name": "tls", "projected": {"sources": [
              {"secret": {"name": "tls"}}, {"secret": {"name": "tls-active", "optional": true}}]}}]}}
            """);
    ObjectNode issued = Json.parse("{\"data\": {\"ca.crt\": \"b25l\"}}");
    ObjectNode active = Json.parse("{\"data\": {\"ca.crt\": \"dHdv\"}}");

    new PodDirectories(directory)
        .update(pod, "tls", (_, name) -> Optional.of(issued).filter(_ -> name.equals("tls")));
    assertThat(directory.resolve("volumes/tls/ca.crt")).hasContent("one");

    new PodDirectories(directory)
        .update(pod, "tls-active", (_, name) -> Optional.of(name.equals("tls") ? issued : active));
    assertThat(directory.resolve("volumes/tls/ca.crt")).hasContent("two");
  }

  @Test
  void aChangedSecretIsWrittenAgain() throws IOException {
    ObjectNode pod =
        Json.parse(
            """
            {"spec": {"volumes": [
              {"name": "key", "secret": {"secretName": "access", "defaultMode": 256}},
              {"name": "other", "secret": {"secretName": "other"}}]}}
            """);
    for (String base64 : new String[] {"b25l", "dHdv"}) {
      ObjectNode secret = Json.parse("{\"data\": {\"key\": \"%s\"}}".formatted(base64));
      new PodDirectories(directory).update(pod, "access", (_, _) -> Optional.of(secret));
    }

    assertThat(directory.resolve("volumes/key/key")).hasContent("two");
    assertThat(directory.resolve("volumes/key")).isDirectoryContaining("glob:**/key");
    assertThat(directory.resolve("volumes/other")).doesNotExist();
  }

  @Test
  void aLongLogIsRotated() throws IOException {
    try (LogFile log = new LogFile(directory, 10)) {
      log.startNewFile();
      for (String line : new String[] {"first 1\n", "second 2\n", "third 3\n"}) {
        log.write(line.getBytes(StandardCharsets.UTF_8), line.length());
      }
    }
    assertThat(directory.resolve("log")).hasContent("third 3\n");
    assertThat(directory.resolve("log.previous")).hasContent("second 2\n");
  }

  @Test
  void theLastLinesOfALogAreWhole() throws IOException {
    try (LogFile log = new LogFile(directory, 1000)) {
      log.startNewFile();
      log.write("one\ntwo\nthree\n".getBytes(StandardCharsets.UTF_8), 14);
      assertThat(log.tail(8, 5)).isEqualTo("o\nthree");
      assertThat(log.tail(100, 2)).isEqualTo("two\nthree");
    }
  }

  @Test
  void aProcessOfACrashedServerIsEnded() throws IOException {
    Process process = new ProcessBuilder("sleep", "600").start();
    new ProcessTable(directory).add(process.toHandle());
    assertThat(new ProcessTable(directory).endLeftovers(Duration.ofSeconds(10))).isEqualTo(1);
    assertThat(process.isAlive()).isFalse();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void anotherProcessWithTheSameIdIsNotEnded() throws IOException {
    Process process = new ProcessBuilder("sleep", "600").start();
    try {
      Files.writeString(directory.resolve(Long.toString(process.pid())), "2026-01-01T00:00:00Z");
      assertThat(new ProcessTable(directory).endLeftovers(Duration.ofSeconds(10))).isZero();
      assertThat(process.isAlive()).isTrue();
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void theVolumeOfAnOptionalSecretThatIsGoneIsEmpty() {
    ObjectNode pod =
        Json.parse(
            """
            {"spec": {"volumes": [{"name": "keys", "secret":
              {"secretName": "gone", "optional": true, "items": [{"key": "ca", "path": "ca"}]}}]}}\
            """);

    new PodDirectories(directory).update(pod, "gone", (_, _) -> Optional.empty());

    assertThat(directory.resolve("volumes/keys")).isEmptyDirectory();
  }
}
