package io.setkeeper.manifests.version;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.version.VersionTable.Series;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The consistency of the real table, as of its own date. */
class VersionTableTest {
  private static final VersionTable TABLE = VersionTable.BUILT_IN;

  private static List<PatchVersion> fixes() {
    return TABLE.vulnerabilities().stream().flatMap(it -> it.fixes().stream()).toList();
  }

  @Test
  void theDefaultIsSafeAndSupported() {
    assertThat(TABLE.defaultVersion().patch()).isPresent();
    assertThat(TABLE.advisories(TABLE.defaultVersion(), TABLE.date())).isEmpty();
  }

  @Test
  void theOldestSafePatchIsTheLastFixOfItsSeries() {
    for (Series series : TABLE.series()) {
      Optional<PatchVersion> lastFix =
          fixes().stream()
              .filter(it -> it.series().equals(series.name()))
              .max(Comparator.naturalOrder());
      if (series.oldestSafe().isPresent() && lastFix.isPresent()) {
        assertThat(series.oldestSafe()).isEqualTo(lastFix);
      }
    }
  }

  @Test
  void eachSupportedSeriesRecommendsASafePatchOfItsOwn() {
    assertThat(TABLE.series())
        .filteredOn(it -> it.isSupported(TABLE.date()))
        .isNotEmpty()
        .allSatisfy(it -> {
          PatchVersion recommended = it.recommended().orElseThrow();
          assertThat(recommended.series()).isEqualTo(it.name());
          assertThat(recommended).isGreaterThanOrEqualTo(it.oldestSafe().orElseThrow());
          assertThat(TABLE.advisories(recommended, TABLE.date())).isEmpty();
        });
  }

  @Test
  void noSeriesIsMissingOrListedTwice() {
    List<MongoVersion> names = TABLE.series().stream().map(Series::name).sorted().toList();

    assertThat(names)
        .doesNotHaveDuplicates()
        .containsAll(names.getFirst().upgradePathTo(names.getLast()))
        .containsAll(fixes().stream().map(PatchVersion::series).toList());
  }
}
