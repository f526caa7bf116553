package io.setkeeper.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Skips;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The commands of the pages on backups, which a shell runs on a sandbox. */
@Needs({Need.MONGOD, Need.RESTIC})
@Tag("long")
class BackupPageIT {
  private static final DateTimeFormatter IN_A_NAME =
      DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss").withZone(ZoneId.systemDefault());

  @RegisterExtension
  static final ExecutionCondition PROGRAMS_OF_THE_PAGE =
      context ->
          Skips.unless(
              context,
              Stream.of("kubectl", "openssl", "mongodump", "mongorestore")
                  .filter(program -> Need.onPath(program).isEmpty())
                  .map(program -> "needs " + program + " on the PATH")
                  .findFirst());

  @RegisterExtension private final TestSet set = TestSet.inSandbox().stopped().build();

  private final Path home = set.directory();

  @Test
  void theCommandsOfThePagesBringBackADroppedCollection() throws IOException {
    String configure = page("backup/configure.md");
    String restore = page("backup/restore.md");
    List<String> blocks =
        List.of(
            Printed.block(configure, "create secret"),
            Printed.block(configure, "setkeeper backup list"),
            Printed.block(configure, "backup now"),
            Printed.block(page("operate/troubleshooting.md"), "-c backup")
                .replace("shop-2", "mongo-2"),
            "RESTIC_REPOSITORY=~/backups/shop RESTIC_PASSWORD_FILE=~/backups/shop/password "
                + Printed.block(page("concepts/backups.md"), "restic check"),
            Printed.block(restore, "mongorestore"),
            Printed.block(restore, "setkeeper restore"),
            Printed.block(restore, "setkeeper status"),
            Printed.block(restore, "delete namespace"),
            Printed.block(page("backup/disaster-recovery.md"), "backup list --from"));

    type(Printed.block(configure, "setkeeper up"));
    set.backups().awaitArchived(Instant.EPOCH);
    Instant second = set.orders().add("lost");
    try (MongoClient client = set.connect()) {
      Orders.of(client).drop();
      type("kubectl create namespace shop");

      for (String block : blocks) {
        type(
            block
                .replace("2026-12-17 14:03:07", second.toString())
                .replaceAll("( -n shop)? --context prod", "")
                .replace("=orders.archive", "=" + home.resolve("orders.archive"))
                .replace("shop-20261217-140307", "mongo-" + IN_A_NAME.format(second))
                .replace(
                    "--from s3:https://s3.example.org/shop",
                    "--from " + home.resolve("backups/shop"))
                .replace("RESTIC_PASSWORD=… ", "")
                .replace("s3:https://s3.example.org/shop", home.resolve("bucket").toString()));
      }

      assertThat(Orders.of(client).find()).containsExactly(new Document("_id", "lost"));
    }
  }

  private static String page(String name) throws IOException {
    return Files.readString(Path.of("../../docs", name));
  }

  /** In this shell, {@code setkeeper} and {@code kubectl} know only the test's sandbox. */
  private void type(String commands) {
    ProcessBuilder shell = set.cli().bare().builder();
    Path state = set.cli().state();
    String function =
        ("setkeeper() { local words=1; [ $1 != backup ] || words=2;"
                + " local place=(--state '%2$s'); [ $1 != connect ] || place=();"
                + " '%1$s' \"${@:1:words}\" \"${place[@]}\" \"${@:words+1}\"; }\n")
            .formatted(String.join("' '", shell.command()), state);
    shell.environment().put("KUBECONFIG", state.resolve("kubeconfig").toString());
    shell.environment().put("SETKEEPER_MONGOD", Cli.MONGOD);

    Run result = Run.of(shell.command("bash", "-eo", "pipefail", "-c", function + commands));

    assertThat(result.exitCode()).as("%s%s", commands, result.out()).isZero();
  }
}
