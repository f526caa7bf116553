package io.setkeeper.cli.create;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.InProcess;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The oplog settings in the files of {@code create}, {@code modernize} and {@code add shard}. */
class OplogManifestsTest {
  private static final String CREATE =
      "create shop --cert-manager --sidecar-image=setkeeper/keeper:1 --storage=100Gi ";
  @TempDir private Path directory = Path.of("");

  /** Runs a command, with the directory as its last word. */
  private Run run(String command) {
    return InProcess.run(
        Stream.concat(Stream.of(command.split(" ", -1)), Stream.of(directory.toString())).toList());
  }

  @Test
  void shardsGetBothSettingsAndConfigServersOnlyTheRetention() {
    run(CREATE + "--shards=1 --oplog-size=30Gi --oplog-retention=3d -o").succeeded();
    run("add shard -f").succeeded();
    assertThat(directory.resolve("shop-shard-1.yaml"))
        .content()
        .contains("30Gi", Annotations.OPLOG_RETENTION, "--oplogMinRetentionHours=72");

    run("modernize --in-place --sidecar-image=setkeeper/keeper:1 --oplog-size=40Gi --oplog-retention=5h")
        .succeeded();
    assertThat(directory.resolve("shop-shard-0.yaml"))
        .content()
        .contains("40Gi", "Hours=5")
        .doesNotContain("30Gi", "Hours=72");
    assertThat(directory.resolve("shop-config.yaml"))
        .content()
        .contains("Hours=5")
        .doesNotContain(Annotations.OPLOG_SIZE);
    assertThat(directory.resolve("shop-router.yaml")).content().doesNotContain("oplog");
  }

  @Test
  void checkFindsAMistypedKeyAndARetentionThatARestartWouldLose() throws IOException {
    run(CREATE + "--oplog-size=30Gi --oplog-retention=3d -o").succeeded();
    Path file = directory.resolve("statefulset.yaml");
    Files.writeString(
        file,
        Files.readString(file)
            .replace("Hours=72", "Hours=7")
            .replace(Annotations.OPLOG_SIZE, Annotations.OPLOG_SIZE + "s"));
    assertThat(run("check").all())
        .contains("lacks --oplogMinRetentionHours=72", "neither size nor min-retention");
  }

  @ParameterizedTest
  @CsvSource({
    "--oplog-size=51200, is not a size",
    "--oplog-size=989Mi, is not a size",
    "--oplog-size=51Gi, more than half",
    "--oplog-retention=72, hours or days"
  })
  void anInvalidSettingIsRefused(String option, String message) {
    assertThat(run(CREATE + option + " -o").err()).contains(message);
    assertThat(directory).isEmptyDirectory();
  }
}
