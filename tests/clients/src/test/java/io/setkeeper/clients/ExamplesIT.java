package io.setkeeper.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples of applications whose tests need a replica set, each in a directory of its own. */
@Tag("long")
class ExamplesIT {
  @TempDir private Path directory = Path.of("");

  private void copy(String example) throws IOException {
    Path from = Checkout.ROOT.resolve("examples").resolve(example);
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path to = directory.resolve(from.relativize(file).toString());
        if (!to.equals(directory)) {
          Files.copy(file, to);
        }
      }
    }
  }

  private Run beside(String... command) {
    var all = new ArrayList<>(List.of(Checkout.ROOT.resolve("setkeeper").toString(), "up", "--"));
    all.addAll(List.of(command));
    return Run.of(directory, Map.of(), all);
  }

  @Test
  void thePythonTestsPassBesideAReplicaSet() throws IOException {
    copy("retry-python");

    assertThat(beside("python3", "-m", "unittest").succeeded().err()).contains("Ran 1 test");
  }

  @Test
  void theNodeTestsPassBesideAReplicaSet() throws IOException {
    copy("retry-node");
    Run.of(directory, Map.of(), List.of("npm", "install", "--no-audit", "--no-fund")).succeeded();

    assertThat(beside("npm", "test").succeeded().out()).contains("pass 3");
  }

  @Test
  @Needs(Need.MONGOD)
  void theMongooseTestsPassWithATransactionAndAChangeStream() throws IOException {
    copy("mongoose");
    Run.of(directory, Map.of(), List.of("npm", "install", "--no-audit", "--no-fund")).succeeded();
    assertThat(beside("npm", "test").succeeded().out()).contains("pass 2");
  }

  /**
   * No repository has the artifact, so this installs it as it is built. Other tests use that build
   * meanwhile.
   */
  private String mavenTest(String example) throws IOException {
    var maven = List.of("mvn", "-B", "-ntp");
    var install = new ArrayList<>(maven);
    install.addAll(
        List.of("-pl", "sandbox/junit", "-am", "validate", "jar:jar", "install:install"));
    Run.of(Checkout.ROOT, Map.of(), install).succeeded();
    copy(example);
    var test = new ArrayList<>(maven);
    test.add("test");

    return Run.of(directory, Map.of(), test).succeeded().out();
  }

  @Test
  void theJavaTestsPassWithTheJUnitExtension() throws IOException {
    assertThat(mavenTest("retry-java")).contains("Tests run: 1");
  }

  @Test
  void twoClassesOfSpringBootShareAContextAndItsSet() throws IOException {
    assertThat(mavenTest("spring-boot"))
        .contains("Tests run: 2")
        .containsOnlyOnce(":: Spring Boot ::");
  }
}
