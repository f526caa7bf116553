package io.setkeeper.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Damage to a backup repository in an {@link S3Server}.
 *
 * @param variables restic's address, password and keys
 * @param directory a directory for the downloaded pack
 */
public record BucketDamage(Map<String, String> variables, Path directory) {
  /** A byte in one of restic's packs, and the time of the base backup that needs it. */
  public record Place(String pack, int offset, Instant backup) {}

  /**
   * Finds a byte that only the oldest base backup of a StatefulSet ({@code namespace/name}) uses.
   */
  public Place inOldestBackup(String of) {
    MatchResult snapshot =
        first(
            "\"tree\":\"(\\w+)\"[^{}]*\"copy=\\d+\\.(\\d+)",
            restic("snapshots", "--json", "--tag", "of=" + of));
    String blob =
        first(
                "\"WiredTiger.turtle\".*?\"content\":\\[\"(\\w+)",
                restic("cat", "blob", snapshot.group(1)))
            .group(1);
    MatchResult place =
        first(
            "(?s)belongs to pack (\\w+).*?offset (\\d+)",
            restic("find", "--show-pack-id", "--blob", blob));
    return new Place(
        place.group(1),
        Integer.parseInt(place.group(2)),
        Instant.ofEpochSecond(Long.parseLong(snapshot.group(2))));
  }

  /** Changes the byte, or changes it back. */
  public void flip(Place place) throws IOException {
    Path file = directory.resolve(place.pack());
    transfer(place.pack(), "--output", file);
    byte[] bytes = Files.readAllBytes(file);
    bytes[place.offset()] ^= 1;
    transfer(place.pack(), "--upload-file", Files.write(file, bytes));
    Files.delete(file);
  }

  private void transfer(String pack, String direction, Path file) {
    String bucket = variables.getOrDefault("RESTIC_REPOSITORY", "").substring("s3:".length());
    var _ =
        run(
            List.of(
                "curl",
                "-fsS",
                "--aws-sigv4",
                "aws:amz:us-east-1:s3",
                "--header",
                "x-amz-content-sha256: UNSIGNED-PAYLOAD",
                "--user",
                variables.get("AWS_ACCESS_KEY_ID") + ":" + variables.get("AWS_SECRET_ACCESS_KEY"),
                direction,
                file.toString(),
                "%s/data/%.2s/%s".formatted(bucket, pack, pack)));
  }

  private String restic(String... words) {
    return run(
        Stream.concat(Stream.of("restic", "--no-cache", "--no-lock"), Stream.of(words)).toList());
  }

  private String run(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(variables);
    return Run.of(builder).succeeded().out();
  }

  private static MatchResult first(String regex, String text) {
    return Pattern.compile(regex)
        .matcher(text)
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError("no %s in %s".formatted(regex, text)));
  }
}
