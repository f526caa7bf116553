package io.setkeeper.manifests.template;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class OptionTableTest {
  private static final Path TABLE =
      Path.of("src/main/resources/io/setkeeper/manifests/template/server-options.txt");
  private static final Path IN_CHART = Path.of("../../deploy/chart/server-options.txt");

  /** A chart reads no file outside its directory, and the product none outside its own. */
  @Test
  void theChartHasTheSameTable() throws IOException {
    if (System.getProperty("docs", "").equals("write")) {
      Files.writeString(IN_CHART, Files.readString(TABLE));
    }

    assertThat(IN_CHART).as("-Ddocs=write copies it").hasSameTextualContentAs(TABLE);
  }

  @Test
  void eachRemovedOptionHasAReason() {
    assertThat(OptionTable.options()).allMatch(it -> it.removed().isEmpty() == it.why().isEmpty());
  }
}
