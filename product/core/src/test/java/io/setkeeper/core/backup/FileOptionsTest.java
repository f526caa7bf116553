package io.setkeeper.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileOptionsTest {
  private static final String ZSTD = "--wiredTigerCollectionBlockCompressor=zstd";
  private static final String ZLIB = "--wiredTigerCollectionBlockCompressor=zlib";
  private static final String PAGES = "--wiredTigerIndexConfigString=leaf_page_max=32k";

  private static FileOptions of(String words) {
    return FileOptions.parse(words.replace(' ', '\n'));
  }

  @Test
  void aTemporaryMongodGetsOnlyTheOptionsThatShapeTheFiles() {
    FileOptions options =
        of(ZSTD + " --oplogSize=5 --wiredTigerEngineConfigString=extensions=[x] --port=1 " + PAGES);

    assertThat(options.arguments()).containsExactly(ZSTD, PAGES);
  }

  @Test
  void anotherSourceSuppliesOnlyWhatIsUnknown() {
    FileOptions running = of("complete " + ZLIB + " " + PAGES);

    assertThat(of(ZSTD).or(running)).isEqualTo(of("complete " + ZSTD + " " + PAGES));
    assertThat(of("complete").or(running).arguments()).isEmpty();
  }

  @Test
  void aValueOfSeveralLinesSurvivesTheText() {
    FileOptions options = FileOptions.of(_ -> Optional.of("a=1,\nb=2\n"), true);

    assertThat(FileOptions.parse(options.text())).isEqualTo(options);
  }

  @ParameterizedTest
  @CsvSource({
    "--directoryperdb=, --directoryperdb",
    "--wiredTigerDirectoryForIndexes=true, --wiredTigerDirectoryForIndexes",
    "--enableEncryption=, --enableEncryption",
    "--storageEngine=inMemory, --storageEngine=inMemory",
    "--directoryperdb=false --storageEngine=wiredTiger, ''"
  })
  void someOptionsKeepAMongodFromOpeningABaseBackup(String options, String named) {
    assertThat(of(options).incompatible().orElse("")).isEqualTo(named);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "mongod's default on a smaller volume, complete, 25000, 10000, 990",
    "its default on a larger one, complete, 990, 200000, 10000",
    "its largest default, complete, 990, 9000000, 51200",
    "the option, --oplogSize=2000, 25000, 10000, 2000",
    "the declared size before the option, --oplogSize=2000 declaredOplogSize=3000, 990, 10000, 3000",
    "no more than fits, declaredOplogSize=25000, 25000, 10000, 6000",
    "a limit of unknown origin that fits, '', 5000, 10000, 5000",
    "one that does not, '', 25000, 10000, 990",
    "the smallest that mongod can set, --oplogSize=100, 25000, 10000, 990",
    "a smaller one that the files have, --oplogSize=100, 100, 10000, 100"
  })
  void theOplogGetsTheLimitOfAnInitialSync(
      String what, String options, long present, long volume, long expected) {
    assertThat(new OplogLimit(present, volume, volume - 2000).possible(of(options)))
        .as(what)
        .isEqualTo(expected);
  }
}
