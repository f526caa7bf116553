package io.setkeeper.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code publish} in a repository of its own, whose Helm says that the release exists already. */
class VersionTableAgeIT {
  private static final String TABLE =
      "product/manifests/src/main/resources/io/setkeeper/manifests/version/mongodb-versions.txt";

  @TempDir private Path repository = Path.of("");

  private Path copy(String file) throws IOException {
    Path copy = repository.resolve(file);
    Files.createDirectories(copy.getParent());
    return Files.copy(Checkout.ROOT.resolve(file), copy, StandardCopyOption.COPY_ATTRIBUTES);
  }

  private void git(String arguments) {
    String command = "git -c user.name=a -c user.email=a@example.org -c commit.gpgsign=false ";
    Run.of(repository, Map.of(), List.of((command + arguments).split(" ", -1))).succeeded();
  }

  @ParameterizedTest
  @CsvSource({
    "2024-02-29, already has the release",
    "2024-03-01, the table of MongoDB versions is 61 days old"
  })
  void aCommittedTableOlderThan60DaysIsRefused(String today, String message) throws IOException {
    Path publish = copy("deploy/release/publish");
    copy("deploy/image/common.sh");
    Path table = copy(TABLE);
    String text = Files.readString(table);
    Files.writeString(table, text.replaceFirst("(?m)^(date +).*", "$12023-12-31"));
    git("init");
    git("add .");
    git("commit -m table");
    Files.writeString(table, text);
    Path bin = Files.createDirectory(repository.resolve("bin"));
    for (String program : List.of("helm", "mvn")) {
      Path stub = Files.writeString(bin.resolve(program), "#!/bin/sh\n");
      assertThat(stub.toFile().setExecutable(true)).isTrue();
    }

    Run run =
        Run.of(
            repository,
            Map.of("SETKEEPER_TODAY", today, "PATH", bin + ":" + System.getenv("PATH")),
            List.of(publish.toString(), "1.2.0", "localhost/db"));

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.all()).contains(message).hasLineCount(1);
  }
}
