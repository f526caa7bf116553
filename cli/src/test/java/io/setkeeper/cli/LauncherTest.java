package io.setkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The launcher in a fake checkout, with a {@code java} and an {@code mvn} that print how they are
 * called.
 */
class LauncherTest {
  private static final Path LAUNCHER = Path.of("../setkeeper").toAbsolutePath().normalize();
  private static final Path BUILDER = LAUNCHER.resolveSibling(".build/build.sh");

  /** A fake Maven that creates what the launcher looks for, and records each build. */
  private static final String MVN =
      """
      #!/bin/sh
      case "$1" in --version) echo "Apache Maven VERSION (abc)"; exit 0;; esac
      echo "mvn JAVA_HOME=$JAVA_HOME" >>"$PWD/calls"
      sleep 0.3
      mkdir -p cli/target/dist/lib cli/target/dist/jvm
      echo 1 >cli/target/dist/version; echo >cli/target/dist/jvm/cli; echo >cli/target/dist/built
      echo "[INFO] Building Setkeeper: core 1 [2/9]"
      """;

  @TempDir private Path directory = Path.of("");
  private Path checkout = Path.of("");
  private Path bin = Path.of("");

  @BeforeEach
  void lay() throws IOException {
    checkout = Files.createDirectories(directory.resolve("check out"));
    bin = Files.createDirectories(directory.resolve("bin"));
    Files.createDirectories(checkout.resolve("cli/src/main"));
    Files.createDirectories(checkout.resolve("examples/mongo"));
    Files.createDirectories(checkout.resolve("deploy/chart/monitoring"));
    Files.writeString(checkout.resolve("pom.xml"), "<project/>");
    Files.copy(LAUNCHER, checkout.resolve("setkeeper"), StandardCopyOption.COPY_ATTRIBUTES);
    Files.createDirectories(checkout.resolve(".build"));
    Files.copy(BUILDER, checkout.resolve(".build/build.sh"));
    jdk(directory.resolve("jdk"), "25.0.1");
    script(bin.resolve("mvn"), MVN.replace("VERSION", "3.10.0"));
  }

  private static void jdk(Path home, String version) throws IOException {
    Files.createDirectories(home.resolve("bin"));
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    script(home.resolve("bin/java"), "#!/bin/sh\necho \"java $*\"\n");
    script(home.resolve("bin/javac"), "#!/bin/sh\n");
  }

  private static void script(Path file, String text) throws IOException {
    Files.createDirectories(file.resolveSibling("."));
    Files.writeString(file, text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private record Result(int code, String said) {}

  private ProcessBuilder launcher(Path program, String... args) {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of(args));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("PATH", bin + ":/usr/bin:/bin");
    builder.environment().put("HOME", directory.resolve("home").toString());
    builder.environment().put("JAVA_HOME", directory.resolve("jdk").toString());
    return builder.directory(directory.toFile());
  }

  private static Result end(Process process) throws IOException, InterruptedException {
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), said);
  }

  private Result run(String... args) throws IOException, InterruptedException {
    return end(launcher(checkout.resolve("setkeeper"), args).start());
  }

  private long builds() throws IOException {
    Path calls = checkout.resolve("calls");
    return Files.exists(calls) ? Files.readAllLines(calls).size() : 0;
  }

  @Test
  void theFirstCallBuildsAndPassesOnItsArguments() throws Exception {
    Result result = run("status", "-o", "json");

    assertThat(result.code()).isZero();
    assertThat(result.said())
        .contains("building it from its sources")
        .contains("setkeeper-cli-1.jar status -o json");
    assertThat(Files.readString(checkout.resolve("calls")))
        .contains(directory.resolve("jdk").toString());
  }

  @Test
  void theBuildShowsEachModuleWithTheElapsedTime() throws Exception {
    assertThat(run("version").said()).containsPattern("(?m)^ +\\d+ s  core \\[2/9]$");
  }

  @Test
  void theSecondCallBuildsNothing() throws Exception {
    run("version");
    Result second = run("version");

    assertThat(second.said()).doesNotContain("building");
    assertThat(builds()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "C", "POSIX", "xx_XX.UTF-8"})
  void whereTheLocaleHasOnlyAsciiTheProgramGetsOneWithUtf8(String locale) throws Exception {
    script(directory.resolve("jdk/bin/java"), "#!/bin/sh\nLC_ALL=$LC_ALL locale charmap\n");
    ProcessBuilder launcher = launcher(checkout.resolve("setkeeper"), "version");
    launcher.environment().put("LC_ALL", locale);

    assertThat(end(launcher.start()).said()).endsWith("\nUTF-8\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cli", "product/core", "sandbox/server", "tests/simulator"})
  void aChangedSourceIsBuilt(String module) throws Exception {
    run("version");
    Path source =
        Files.writeString(
            Files.createDirectories(checkout.resolve(module + "/src/main")).resolve("New.java"),
            "class New {}");
    Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(60)));
    run("version");

    assertThat(builds()).isEqualTo(2);
  }

  @Test
  void twoConcurrentCallsBuildOnce() throws Exception {
    Process one = launcher(checkout.resolve("setkeeper"), "version").start();
    Process two = launcher(checkout.resolve("setkeeper"), "version").start();

    assertThat(end(one).code()).isZero();
    assertThat(end(two).code()).isZero();
    assertThat(builds()).isEqualTo(1);
  }

  @Test
  void itWorksThroughALink() throws Exception {
    Path link =
        Files.createSymbolicLink(bin.resolve("kubectl-setkeeper"), checkout.resolve("setkeeper"));

    assertThat(end(launcher(link, "version").start()).said())
        .contains("setkeeper-cli-1.jar version");
  }

  @Test
  void calledAsAPluginOfKubectlItPassesThatOn() throws Exception {
    Path link =
        Files.createSymbolicLink(bin.resolve("kubectl-setkeeper"), checkout.resolve("setkeeper"));

    assertThat(end(launcher(link, "status").start()).said()).contains("-Dsetkeeper.plugin=true");
    assertThat(run("status").said()).doesNotContain("plugin");
  }

  /** A release has the same launcher in its directory bin, and nothing to build. */
  private Path release() throws IOException {
    Path release = directory.resolve("a release");
    Path launcher = release.resolve("bin/setkeeper");
    Files.createDirectories(launcher.resolveSibling("."));
    Files.copy(LAUNCHER, launcher, StandardCopyOption.COPY_ATTRIBUTES);
    Files.writeString(release.resolve("version"), "1\n");
    return launcher;
  }

  @Test
  void aReleaseRunsOnItsOwnJava() throws Exception {
    Path launcher = release();
    script(launcher.resolveSibling("../java/bin/java"), "#!/bin/sh\necho \"own $*\"\n");

    assertThat(end(launcher(launcher, "status").start()).said())
        .startsWith("own ")
        .contains("setkeeper-cli-1.jar status");
  }

  @Test
  void aReleaseWithoutJavaNeedsNoCompiler() throws Exception {
    Path launcher = release();
    Files.delete(directory.resolve("jdk/bin/javac"));

    assertThat(end(launcher(launcher, "status").start()).said())
        .contains("setkeeper-cli-1.jar status");
  }

  @Test
  void installBuildsTheReleaseAndCallsIt() throws Exception {
    script(
        bin.resolve("mvn"),
        """
        #!/bin/sh
        case "$1" in --version) echo "Apache Maven 3.10.3"; exit 0;; esac
        echo "$*" >calls
        home=deploy/release/target/setkeeper
        mkdir -p $home/java/bin; echo 2 >$home/version
        printf '#!/bin/sh\necho "own $*"\n' >$home/java/bin/java; chmod +x $home/java/bin/java
        """);
    Result result = run("install", "--prefix", "/opt/x");

    assertThat(Files.readString(checkout.resolve("calls"))).contains("-pl deploy/release");
    assertThat(result.said()).contains("own ", "setkeeper-cli-2.jar install --prefix /opt/x");
  }

  @Test
  void theLauncherReturnsTheProgramsExitCode() throws Exception {
    script(directory.resolve("jdk/bin/java"), "#!/bin/sh\nexit 7\n");

    assertThat(run("status").code()).isEqualTo(7);
  }

  @Test
  void anExistingCacheIsUsed() throws Exception {
    run("version");
    Files.createDirectories(checkout.resolve("cli/target/dist/aot"));
    Files.writeString(checkout.resolve("cli/target/dist/aot/cli.aot"), "");
    Files.writeString(checkout.resolve("cli/target/dist/aot/help.aot"), "");

    assertThat(run("status").said()).containsPattern("-XX:AOTCache=.*/cli.aot");
    assertThat(run("--help").said()).containsPattern("-XX:AOTCache=.*/help.aot");
  }

  @Test
  void withoutMavenItSaysWhatToInstall() throws Exception {
    Files.delete(bin.resolve("mvn"));
    ProcessBuilder builder = launcher(checkout.resolve("setkeeper"), "version");
    for (String tool :
        List.of(
            "bash",
            "env",
            "dirname",
            "readlink",
            "grep",
            "find",
            "head",
            "sed",
            "mkdir",
            "flock",
            "cat",
            "tee")) {
      Path there = Path.of("/usr/bin", tool);
      if (Files.exists(there)) {
        Files.createSymbolicLink(bin.resolve(tool), there);
      }
    }
    builder.environment().put("PATH", bin.toString());
    Result result = end(builder.start());

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.said()).contains("Maven 3.10 or later").contains("sdk install maven");
  }

  @Test
  void anOldMavenIsNamed() throws Exception {
    script(bin.resolve("mvn"), MVN.replace("VERSION", "3.9.9"));
    Result result = run("version");

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.said()).contains("is 3.9.9");
  }

  @Test
  void aFailedBuildShowsItsErrors() throws Exception {
    script(
        bin.resolve("mvn"),
        "#!/bin/sh\n[ \"$1\" = --version ] && echo Apache Maven 3.10.3 && exit\necho '[ERROR] no such symbol'; exit 1\n");
    Result result = run("version");

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.said()).contains("no such symbol").contains("target/build.log");
  }

  @Test
  void everyFileOfFlagsThatItNamesExists() throws IOException {
    List<String> named =
        Pattern.compile("@\\$dist/(jvm/\\w+)")
            .matcher(Files.readString(LAUNCHER))
            .results()
            .map(match -> match.group(1))
            .toList();

    assertThat(named)
        .contains("jvm/cli", "jvm/simulator")
        .allSatisfy(file -> assertThat(Path.of("src/main/dist").resolve(file)).isRegularFile());
  }
}
