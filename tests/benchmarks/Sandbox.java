import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A sandbox in a new directory. {@link #close} removes both. */
final class Sandbox implements AutoCloseable {
  private final Path directory;
  private final Path state;

  Sandbox(String name) throws IOException {
    directory = Files.createTempDirectory("setkeeper-" + name + "-");
    state = directory.resolve("state");
  }

  Path directory() {
    return directory;
  }

  Path kubeconfig() {
    return state.resolve("kubeconfig");
  }

  /** Runs {@code ./setkeeper} on this sandbox and returns its output. */
  String setkeeper(String... arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--state", state.toString()));
    return runAsIs(all.toArray(String[]::new));
  }

  /** Runs {@code ./setkeeper} with only these arguments and returns its output. */
  String runAsIs(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("./setkeeper"));
    command.addAll(List.of(arguments));
    Path said = directory.resolve("said");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(said.toFile()).start();
    process.onExit().join();
    return Files.readString(said).strip();
  }

  /** The addresses by pod, from the hosts file that the sandbox writes for its processes. */
  Map<String, String> pods() throws IOException {
    Map<String, String> found = new TreeMap<>();
    for (String line : Files.readAllLines(state.resolve("hosts"))) {
      String[] words = line.strip().split("\\s+");
      if (words.length > 1 && words[1].matches("mongo-[0-9]+\\..*")) {
        found.put(words[1].split("\\.")[0], words[0]);
      }
    }
    return found;
  }

  @Override
  public void close() throws IOException {
    setkeeper("down", "--volumes");
    Harness.delete(directory);
  }
}
