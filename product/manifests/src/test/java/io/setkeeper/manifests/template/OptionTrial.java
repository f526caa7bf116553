package io.setkeeper.manifests.template;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.check.Checks;
import io.setkeeper.manifests.check.Scope;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.modernize.Runs;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.TempDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.StringNode;

/**
 * The comparison of {@code check} with a real mongod.
 *
 * <p>A start takes a second. So each case is first tried without a data directory, which mongod
 * misses only after it has read its options. Cases that pass this and {@code check} share starts.
 */
final class OptionTrial {
  private static final int NO_DATA_DIRECTORY = 100;
  private static final int MOST_IN_A_START = 20;

  private final Path mongod;
  private final String version;
  private final Path directory;
  private final List<String> differences = new ArrayList<>();

  /** Writes the files that the cases name into an empty directory. */
  OptionTrial(Path mongod, String version, Path directory) throws IOException {
    this.mongod = mongod;
    this.version = version;
    this.directory = directory;
    Authority authority = Authority.named("ca");
    authority.ca(directory);
    authority.revoke(directory, authority.issue("revoked").certificate());
    Files.writeString(directory.resolve("member.pem"), authority.memberPem("localhost"));
    Files.setPosixFilePermissions(
        Files.writeString(directory.resolve("key"), "sixOrMore"),
        PosixFilePermissions.fromString("rw-------"));
  }

  /** The cases that {@code check} passes and mongod refuses, or the reverse. */
  List<String> differences(List<OptionCase> cases) throws IOException {
    List<List<OptionCase>> groups = new ArrayList<>();
    for (OptionCase one : cases) {
      Optional<String> finding = finding(one);
      Run early = withoutData(one);
      if (early.exitCode() != NO_DATA_DIRECTORY) {
        compare(one, finding, Optional.of(complaint(early.all())));
      } else if (finding.isPresent()) {
        compare(one, finding, failure(one));
      } else {
        groups.stream()
            .filter(it -> it.size() < MOST_IN_A_START && finding(joined(it).and(one)).isEmpty())
            .findFirst()
            .ifPresentOrElse(it -> it.add(one), () -> groups.add(new ArrayList<>(List.of(one))));
      }
    }
    for (List<OptionCase> group : groups) {
      bisect(group);
    }
    return differences;
  }

  private void bisect(List<OptionCase> group) throws IOException {
    Optional<String> failure = failure(joined(group));
    int before = differences.size();
    if (failure.isPresent() && group.size() > 1) {
      bisect(group.subList(0, group.size() / 2));
      bisect(group.subList(group.size() / 2, group.size()));
    }
    if (differences.size() == before) {
      compare(joined(group), finding(joined(group)), failure);
    }
  }

  private static OptionCase joined(List<OptionCase> group) {
    return group.stream().reduce(OptionCase.ofWords(), OptionCase::and);
  }

  private void compare(OptionCase one, Optional<String> finding, Optional<String> failure) {
    if (finding.isPresent() != failure.isPresent()) {
      differences.add(
          "%s: %s%n    check: %s%n    mongod: %s%n"
              .formatted(version, one, finding.orElse("passes"), failure.orElse("starts")));
    }
  }

  /** Why {@code check} says that mongod does not start. */
  private Optional<String> finding(OptionCase one) {
    String arguments =
        arguments(one, "/data/db", 27017).stream()
            .map(it -> StringNode.valueOf(it).toString())
            .collect(Collectors.joining(", "));
    String set =
        Runs.withSidecar("- {name: keeper, image: setkeeper/keeper}")
            .replace("mongo:8.0", "mongo:" + version)
            .replace("--replSet, rs0", arguments);
    String text = one.file().isEmpty() ? set : Runs.withConfigFile(set, one.file());
    Bundle files = new Bundle(List.of(ParsedFile.of("set.yaml", text)), "default");
    return Checks.run(Scope.ofFiles(files, Optional.empty())).stream()
        .filter(it ->
            it.is(CheckCode.INVALID_OPTION, CheckCode.REMOVED_OPTION, CheckCode.UNRECOGNIZED_OPTION)
                || (it.isError() && it.is(CheckCode.KEY_FILE)))
        .map(Diagnostic::cause)
        .findFirst();
  }

  /** Runs mongod until it has read its options. */
  Run withoutData(OptionCase one) throws IOException {
    return Run.of(command(one, directory.resolve("missing"), ClosedPort.free()), Run.SHORT);
  }

  /** Why mongod does not get as far as accepting connections. */
  private Optional<String> failure(OptionCase one) throws IOException {
    int port = ClosedPort.free();
    Instant deadline = Instant.now().plus(Run.SHORT);
    try (TempDirectory data = TempDirectory.create("options-");
        Background server = Background.start(command(one, data.path(), port))) {
      while (!server.endsWithin(Duration.ofMillis(50)) && Instant.now().isBefore(deadline)) {
        if (accepts(port)) {
          return Optional.empty();
        }
      }
      return Optional.of(complaint(server.out() + server.err()));
    }
  }

  private static boolean accepts(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }

  private ProcessBuilder command(OptionCase one, Path data, int port) throws IOException {
    Path file = Files.writeString(directory.resolve("mongod.conf"), one.file());
    List<String> words = arguments(one, data.toString(), port);
    if (!one.file().isEmpty()) {
      words.add("--config=" + file);
    }
    return Run.builder(
        directory, Map.of(), Stream.concat(Stream.of(mongod.toString()), words.stream()).toList());
  }

  private static List<String> arguments(OptionCase one, String data, int port) {
    List<String> words = new ArrayList<>(one.words());
    words.addAll(List.of("--port=" + port, "--dbpath=" + data, "--unixSocketPrefix=."));
    if (!one.words().isEmpty() || !one.file().contains("replSet")) {
      words.add("--replSet=rs0");
    }
    return words;
  }

  private static String complaint(String output) {
    return output
        .lines()
        .filter(it -> !it.matches(".*\"s\":\"[IWD].*"))
        .map(it -> it.replaceFirst(".*?\"msg\":", ""))
        .map(it -> it.substring(0, Math.min(it.length(), 300)))
        .findFirst()
        .orElse("exits");
  }
}
