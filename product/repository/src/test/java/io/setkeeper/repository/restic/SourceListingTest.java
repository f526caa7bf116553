package io.setkeeper.repository.restic;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceListingTest {
  private static final Instant NOW = Instant.ofEpochSecond(10_000);
  private static final String OWN = "of=shop/mongo set=rs ";

  /** Each snapshot's tags are separated by spaces, and its ID is its index. */
  private static InputStream json(List<String> snapshots) {
    String json =
        IntStream.range(0, snapshots.size())
            .mapToObj(it ->
                new BsonDocument("id", new BsonString(String.valueOf(it)))
                    .append(
                        "tags",
                        new BsonArray(
                            Stream.of(snapshots.get(it).split(" ")).map(BsonString::new).toList()))
                    .toJson())
            .collect(Collectors.joining(",", "[", "]"));
    return new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void backupsWithUnknownTagsAreOfferedButNoResultOfTheSourcesOwnChecks() throws IOException {
    SourceListing listing =
        SourceListing.parse(
            json(
                List.of(
                    OWN + "copy=1.9000.1 fcv=8.0 bytes=5 newer=yes",
                    OWN + "oplog=1.8000.1-2.10500.3 complete=10505 work=12.0.1",
                    OWN + "description=10.20.abc release=8.0",
                    OWN + "topology=9000123",
                    OWN + "proof=9000.5.",
                    "checked-by=shop/mongo integrity=e30",
                    "pull1=99.e30",
                    "photos")),
            NOW);

    assertThat(listing.side().contents()).containsOnlyKeys("0", "1", "2", "3");
    assertThat(listing.refused()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          copy=1.9000.1 received=1                | only a pull writes
          copy=1.9000.1 pull1=99.e30              | only a pull writes
          copy=1.9000.1 checked-by=pull           | only a pull writes
          copy=1.11000.1                          | in the future
          oplog=1.8000.1-1.11000.1                | in the future
          oplog=1.8000.1-1.9000.1 complete=11000  | in the future
          description=11000.20.abc                | in the future
          topology=11000000                       | in the future
          oplog=1.9000.1-2.8000.1                 | malformed
          copy=1.9000.1 of=other/mongo            | malformed
          copy=1.9000.1 description=10.20.abc     | malformed
          copy=1.9000.1 note=a,received=1         | malformed
          copy=1.99999999999999999999.1           | malformed
          copy=nonsense                           | malformed
          bytes=5                                 | malformed
          """)
  void aSnapshotThatCouldMisleadTheIsolatedRepositoryIsRefused(String tags, String why)
      throws IOException {
    SourceListing listing = SourceListing.parse(json(List.of(OWN + tags)), NOW);

    assertThat(listing.side().sets()).isEmpty();
    assertThat(listing.refused().get("0")).contains(why);
  }

  @Test
  void aNameWithControlCharactersIsRefused() throws IOException {
    assertThat(SourceListing.parse(json(List.of("of=shop/\033[2J copy=1.1.1")), NOW).refused())
        .hasSize(1);
  }

  @Test
  void absurdNumbersInOptionalTagsHideNoBackup() throws IOException {
    String huge = "9".repeat(18);
    List<String> snapshots =
        List.of(
            OWN + "copy=1.9000.1 fcv=%1$s.%1$s bytes=%1$s".formatted(huge),
            OWN + "description=10.20.abc release=%1$s.%1$s".formatted(huge),
            OWN + "oplog=1.8000.1-1.9500.1 work=%1$s.%1$s".formatted(huge));

    assertThat(
            SourceListing.parse(json(snapshots), NOW).side().of("shop/mongo").backups().windows())
        .hasSize(1);
  }

  @Test
  void malformedTagsHideNoBackupFromAnOrdinaryListing() throws IOException {
    List<String> snapshots =
        List.of(OWN + "copy=x", OWN + "oplog=1-2", OWN + "proof=1", OWN + "copy=1.9000.1");

    assertThat(Snapshots.parse(json(snapshots), _ -> true).ids()).containsExactly("3");
  }

  @Test
  void aSnapshotThatWouldBloatEveryListingIsRefused() throws IOException {
    String json =
        "{\"id\": \"0\", \"tags\": [\"of=shop/mongo\", \"copy=1.1.1\"], \"paths\": [\"%s\"]}"
            .formatted("x".repeat(5000));

    String kept = SourceSnapshots.essence(BsonDocument.parse(json)).toJson();
    SourceListing listing =
        SourceListing.parse(new ByteArrayInputStream(kept.getBytes(StandardCharsets.UTF_8)), NOW);

    assertThat(listing.side().sets()).isEmpty();
    assertThat(listing.refused()).containsEntry("0", "is malformed or oversized");
  }
}
