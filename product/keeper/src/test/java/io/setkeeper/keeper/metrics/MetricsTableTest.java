package io.setkeeper.keeper.metrics;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A check that the documentation lists exactly the sidecar's metrics, with their types. */
class MetricsTableTest {
  private static final Path DOCS = Path.of("../../docs/reference/metrics.md");
  private static final Pattern SHOWN = Pattern.compile("(?m)^# TYPE (\\S+) (\\S+)$");
  private static final Pattern ROW = Pattern.compile("(?m)^\\| `(setkeeper_\\w+)`[^|]*\\| (\\w+) ");

  private static Map<String, String> found(Pattern pattern, String text) {
    return pattern
        .matcher(text)
        .results()
        .collect(
            toMap(row -> row.group(1), row -> row.group(2), (one, other) -> one, TreeMap::new));
  }

  @Test
  void theDocumentationListsEveryMetric() throws IOException {
    assertThat(found(ROW, Files.readString(DOCS))).isEqualTo(found(SHOWN, Scrape.text()));
  }
}
