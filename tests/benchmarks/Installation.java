import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A benchmark for how long it takes from an archive to a healthy set of three.
 *
 * <p>Build the archives first (docs/start/install.md). Then run it from the checkout with JDK 25
 * and nothing else running: {@code java -cp 'cli/target/dist/lib/*'
 * tests/benchmarks/Installation.java [--runs N] [--mongod PATH]}. It prints the size of each
 * archive, too.
 */
public final class Installation {
  private static final Path ARCHIVES = Path.of("deploy/release/target");
  private static final double MB = 1e6;

  private Installation() {}

  public static void main(String[] args) throws Exception {
    int runs = Integer.parseInt(Harness.option(args, "--runs", "5"));
    Harness harness = new Harness(100);
    for (Path archive : archives()) {
      String name = archive.getFileName().toString();
      harness.note(name + ", MB", Files.size(archive) / MB);
      for (int run = 0; run < runs; run++) {
        measure(archive, name, Harness.mongod(args), harness);
      }
    }
    harness.print();
  }

  private static List<Path> archives() throws IOException {
    try (Stream<Path> files = Files.list(ARCHIVES)) {
      return files.filter(file -> file.toString().endsWith(".tar.gz")).sorted().toList();
    }
  }

  private static void measure(Path archive, String name, String mongod, Harness harness)
      throws Exception {
    Path directory = Files.createTempDirectory("setkeeper-benchmark-");
    Path release = Files.createDirectory(directory.resolve("release"));
    String setkeeper = release.resolve("bin/setkeeper").toString();
    List<String> state = List.of("--state", directory.resolve("state").toString());
    try {
      double unpacked =
          Harness.seconds(() ->
              run(
                  List.of("tar", "xzf", archive.toString(), "-C", release.toString()),
                  List.of("--strip-components=1")));
      harness.note(name + ", unpacked, s", unpacked);
      double healthy =
          Harness.seconds(
              () -> run(List.of(setkeeper, "up", "--detach", "--mongod", mongod), state));
      harness.note(name + ", unpacked and healthy, s", unpacked + healthy);
    } finally {
      run(List.of(setkeeper, "down", "--volumes"), state);
      Harness.delete(directory);
    }
  }

  private static void run(List<String> command, List<String> more) throws Exception {
    List<String> all = new ArrayList<>(command);
    all.addAll(more);
    Process process =
        new ProcessBuilder(all)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    if (process.waitFor() != 0) {
      throw new IllegalStateException(all + " failed");
    }
  }
}
