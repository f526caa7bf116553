package io.setkeeper.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Everything that a release consists of, installed and used as its readers would do it. */
@Tag("packages")
class ReleaseIT {
  private static final Path CHECKOUT =
      Path.of(System.getProperty("setkeeper.checkout")).toAbsolutePath().normalize();
  private static final String VERSION = System.getProperty("setkeeper.version");
  private static final Path BUILT = CHECKOUT.resolve("deploy/release/target");

  @TempDir private Path directory = Path.of("");
  private NewUser user = new NewUser(directory);

  @BeforeEach
  void arrive() throws IOException {
    user = NewUser.in(directory);
  }

  /**
   * JUnit can't delete a read-only directory, and warns of each link that leads out of this one.
   */
  @AfterEach
  void tidyUp() throws Exception {
    shell("chmod -R u+w %1$s; rm -r %1$s/programs".formatted(directory));
  }

  private static String shell(String command) throws IOException, InterruptedException {
    return NewUser.said(new ProcessBuilder("bash", "-euc", command));
  }

  private String unpacked(String archive) throws IOException, InterruptedException {
    shell("tar xzf %s -C %s".formatted(BUILT.resolve(archive), directory));
    shell("chmod -R a-w %s/setkeeper-%s".formatted(directory, VERSION));
    return "%s/setkeeper-%s/bin/setkeeper".formatted(directory, VERSION);
  }

  @Test
  void anArchiveWithItsOwnJavaRunsTheRecipeFromAReadOnlyDirectory() throws Exception {
    String archive = "setkeeper-%s-%s.tar.gz".formatted(VERSION, Platform.ofThisMachine());
    String setkeeper = unpacked(archive);

    assertThat(shell("find %s/setkeeper-%s -type l".formatted(directory, VERSION)))
        .as("links, which Krew can't unpack")
        .isEmpty();
    assertThat(user.ok(Map.of(), setkeeper, "up", "--detach")).contains("rs0 is healthy");
    assertThat(user.ok(Map.of(), setkeeper, "status")).contains("rs0 is healthy: 3 members");
    assertThat(user.ok(Map.of(), setkeeper, "down", "--volumes")).contains("is stopped");

    String installed = user.home().resolve(".local/bin/setkeeper").toString();
    assertThat(user.ok(Map.of(), setkeeper, "install")).contains("is installed in");
    assertThat(user.ok(Map.of(), installed, "version")).isEqualTo("setkeeper " + VERSION + "\n");
    assertThat(user.ok(Map.of(), installed, "uninstall")).contains("is removed");
  }

  @Test
  void anArchiveWithoutJavaRunsOnOneThatItFinds() throws Exception {
    String setkeeper = unpacked("setkeeper-%s.tar.gz".formatted(VERSION));
    Map<String, String> java = Map.of("JAVA_HOME", System.getProperty("java.home"));

    assertThat(user.ok(java, setkeeper, "up", "--replicas=1", "--", "printenv", "MONGODB_URI"))
        .contains("mongodb://127.0.0.1:");
  }

  @Test
  @Needs(Need.DPKG)
  void theDebianPackageInstallsTheCommandAndRemovesItAgain() throws Exception {
    Path root = Files.createDirectories(directory.resolve("root/var/lib/dpkg/updates"));
    Path system = directory.resolve("root");
    Files.createFile(root.resolveSibling("status"));
    Files.createDirectories(root.resolveSibling("info"));
    String dpkg =
        "dpkg --root=%s --force-not-root --force-depends --log=/dev/null ".formatted(system);
    String debian = DebianPackage.name(order(), Platform.ofThisMachine());
    shell(dpkg + "-i " + BUILT.resolve(debian));

    String setkeeper = system.resolve("usr/bin/setkeeper").toString();
    assertThat(user.ok(Map.of(), setkeeper, "up", "--detach")).contains("rs0 is healthy");
    assertThat(user.ok(Map.of(), setkeeper, "status")).contains("rs0 is healthy: 3 members");
    assertThat(user.ok(Map.of(), setkeeper, "down", "--volumes")).contains("is stopped");
    assertThat(system.resolve("usr/share/bash-completion/completions/setkeeper")).isRegularFile();

    shell(dpkg + "-r setkeeper");
    assertThat(system.resolve("usr")).doesNotExist();
  }

  private static ReleaseOptions order() {
    return ReleaseOptions.of(
        "checkout=" + CHECKOUT,
        "work=" + BUILT,
        "output=" + BUILT,
        "version=" + VERSION,
        "time=2026-01-01T00:00:00Z",
        "url=https://example.org",
        "aot=yes",
        "archives=yes");
  }

  /** The clone builds itself, so this test has this user's Maven. */
  @Test
  void aCloneInstallsItselfAndUninstallLeavesNothing() throws Exception {
    Path prefix = directory.resolve("prefix");
    shell("git clone -q file://%s %s/clone".formatted(CHECKOUT, directory));
    String said = shell("%s/clone/setkeeper install --prefix %s".formatted(directory, prefix));
    assertThat(said).contains("is installed in " + prefix.resolve("bin"));

    String setkeeper = prefix.resolve("bin/setkeeper").toString();
    assertThat(user.ok(Map.of(), setkeeper, "up", "--replicas=1", "--", "printenv", "MONGODB_URI"))
        .contains("mongodb://127.0.0.1:");
    assertThat(
            shell(
                "source %s/share/bash-completion/completions/setkeeper; COMP_LINE='setkeeper stat' COMP_WORDS=(setkeeper stat) COMP_CWORD=1; _complete_setkeeper; echo ${COMPREPLY[@]}"
                    .formatted(prefix)))
        .isEqualTo("status\n");

    shell(setkeeper + " uninstall --prefix " + prefix);
    try (Stream<Path> left = Files.walk(prefix)) {
      assertThat(left.filter(path -> !Files.isDirectory(path)).toList()).isEqualTo(List.of());
    }
  }
}
