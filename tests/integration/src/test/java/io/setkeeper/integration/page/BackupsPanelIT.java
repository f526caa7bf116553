package io.setkeeper.integration.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Background;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The panel on backups of {@code setkeeper ui}, on a sandbox that has an accident. */
@Needs({Need.MONGOD, Need.RESTIC, Need.CHROMIUM, Need.CHROMEDRIVER})
@Tag("long")
class BackupsPanelIT {
  @RegisterExtension private final TestSet set = TestSet.inSandbox().backups(BackupsBy.UP).build();

  @Test
  void itFindsADropGivesTheRestoreCommandAndPromisesNothingWithoutTheRepository()
      throws IOException {
    set.backups().awaitArchived(set.orders().add("lost"));
    String collection;
    try (MongoClient client = set.connect()) {
      collection = Orders.of(client).getNamespace().getFullName();
      Orders.of(client).drop();
    }
    set.backups().awaitArchived(set.orders().add("later"));

    try (Browser browser = new Browser(1);
        Background ui = Background.start(set.cli().builder("ui"))) {
      browser.until(() -> assertThat(ui.out()).contains("Ctrl-C"));
      browser.open(ui.out().lines().filter(it -> it.startsWith("http")).findFirst().orElseThrow());
      browser.awaitText("#backups .legend", "Restore test passed");
      browser.until(() -> {
        browser.run("document.querySelector('#history [aria-expanded=false]')?.click()");
        assertThat(marks(browser))
            .containsExactlyInAnyOrderElementsOf(
                browser.texts(".events strong").stream()
                    .filter(it -> it.matches("Base backup completed|Restore test passed"))
                    .map(it -> it.replaceFirst(" \\w+$", ""))
                    .toList());
      });

      browser.press("Find accidents");
      browser.awaitText("#accidents li", collection);
      assertThat(browser.texts("#accidents code"))
          .singleElement()
          .asString()
          .startsWith("setkeeper ")
          .contains(collection);
      browser.press("Choose the second before it");
      String command = browser.texts("#restore code").getFirst();
      browser.shoot("sandbox-accident", "#backups");
      // The test's CLI names the sandbox itself.
      String words = command.replaceFirst("^setkeeper ", "").replaceFirst(" --state \\S+", "");
      set.cli().ok((words + " --dry-run").split(" "));

      Path repository = set.backups().repository();
      Path moved = Files.move(repository, repository.resolveSibling("moved"));
      var _ = set.orders().add("unsaved");
      browser.awaitText("#backups", "Backup problem");
      // An upload that is still being repeated says nothing of the earlier backups. A listing does.
      browser.until(() ->
          assertThat(browser.texts("#backups > p").getFirst()).startsWith("It is unknown whether"));
      browser.shoot("sandbox-no-repository", "#backups");
      Files.move(moved, repository);
      browser.awaitText("#backups", "can be restored to any point in time");
      browser.awaitText(".events li", "Backups resumed");
      assertThat(browser.errors()).isEmpty();
    }
  }

  /** Marks that are close together share an element, with a line for each. */
  private static List<String> marks(Browser browser) {
    return browser
        .run(
            "return [...document.querySelectorAll('#backups .mark')].map(it => it.title).join('\\n')")
        .toString()
        .lines()
        .map(it -> it.replaceFirst(" of .*", ""))
        .toList();
  }
}
