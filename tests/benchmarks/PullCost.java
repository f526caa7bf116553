import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A benchmark for a {@code backup pull} that finds nothing new, beside {@code restic copy}. It
 * counts their requests to a SeaweedFS server.
 *
 * <p>restic needs half a second for each snapshot, so the history is written directly: snapshots
 * with the tags of a set that is pulled every ten minutes, which all have the same real files.
 *
 * <p>It needs {@code restic} and {@code weed} on the PATH. Its options are {@code --runs N} (3),
 * and {@code --cases MB:DAYS:OLDER,...}: the size of the files, the days that the isolated
 * repository keeps, and its number of weekly and monthly backups before those.
 */
public final class PullCost {
  private static final Pattern REQUEST = Pattern.compile("(GET|HEAD|PUT|POST|DELETE) /");

  private final AtomicLong requests = new AtomicLong();
  private final Random random = new Random();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<String> environment = new ArrayList<>(List.of("env"));
  private final Path directory;
  private final String endpoint;

  private PullCost(Path directory, S3Bucket bucket, ServerSocket relay) {
    this.directory = directory;
    this.endpoint = "s3:http://127.0.0.1:%d/".formatted(relay.getLocalPort());
    bucket
        .credentials()
        .forEach((name, value) ->
            environment.addAll(List.of(name + "=" + value, "ISOLATED_" + name + "=" + value)));
    environment.addAll(
        List.of(
            "ISOLATED_RESTIC_PASSWORD=isolated", "RESTIC_CACHE_DIR=" + directory.resolve("cache")));
    Thread.ofVirtual().start(() -> relay(relay));
  }

  public static void main(String[] args) throws Exception {
    Path directory = Files.createTempDirectory("setkeeper-figures-");
    StringBuilder table =
        new StringBuilder(
            "\n| files | days | snapshots | requests | time | of `restic copy` |\n|---|---|---|---|---|---|\n");
    try (S3Bucket bucket = new S3Bucket(directory.resolve("s3"), "127.0.0.1");
        ServerSocket relay = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      PullCost benchmark = new PullCost(directory, bucket, relay);
      new Harness(200).await("SeaweedFS", PullCost::listens);
      for (String each :
          Harness.option(args, "--cases", "1:1:0,1000:1:0,1:30:15,1:365:0").split(",", -1)) {
        int[] numbers = Stream.of(each.split(":", -1)).mapToInt(Integer::parseInt).toArray();
        table.append(
            benchmark.measure(
                numbers[0],
                numbers[1],
                numbers[2],
                Integer.parseInt(Harness.option(args, "--runs", "3"))));
      }
    } finally {
      Harness.delete(directory);
      System.out.print(table);
    }
  }

  private static boolean listens() {
    try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), S3Bucket.PORT)) {
      return true;
    } catch (IOException notYet) {
      return false;
    }
  }

  private String measure(int megabytes, int days, int older, int runs) throws Exception {
    String source = "source-%d-%d".formatted(megabytes, days);
    String isolated = "isolated-%d-%d".formatted(megabytes, days);
    Path files = Files.createDirectories(directory.resolve("files"));
    byte[] block = new byte[1_000_000];
    try (OutputStream out = Files.newOutputStream(files.resolve("data"))) {
      for (int i = 0; i < megabytes; i++) {
        random.nextBytes(block);
        out.write(block);
      }
    }
    String[] copy = {"copy", "--no-lock", "--from-repo", endpoint + source};
    restic(source, "init");
    restic(source, "backup", files.toString());
    restic(isolated, "init");
    restic(isolated, copy);
    long now = Instant.now().getEpochSecond() + 600;
    int snapshots = write(isolated, SnapshotHistory.tags(now, days, older, true));
    var _ = write(source, SnapshotHistory.tags(now, Math.min(days, 14), 0, false));

    String[] pull =
        Stream.concat(
                environment.stream(),
                Stream.of(
                    "RESTIC_PASSWORD=source",
                    "./setkeeper",
                    "backup",
                    "pull",
                    "--no-restore-test",
                    "--from=" + endpoint + source,
                    "--to=" + endpoint + isolated,
                    "--keep=%dd,weekly=8,monthly=12".formatted(days + 1),
                    "--work-dir=" + directory.resolve(isolated)))
            .toArray(String[]::new);
    Harness figures = new Harness(0);
    // The first pull fills the cache, and runs the daily integrity check.
    figures.note("first pull", Harness.seconds(() -> Command.run(pull)));
    count(figures, "pull", runs, () -> Command.run(pull));
    restic(isolated, copy);
    count(figures, "copy", runs, () -> restic(isolated, copy));
    return String.format(
        Locale.ROOT,
        "| %,d MB | %d | %,d | %.0f | %.1f s | %.0f requests, %.1f s |%n",
        megabytes,
        days,
        snapshots,
        figures.median("pull requests").orElseThrow(),
        figures.median("pull").orElseThrow(),
        figures.median("copy requests").orElseThrow(),
        figures.median("copy").orElseThrow());
  }

  private void count(Harness figures, String name, int runs, Harness.Deed deed) throws Exception {
    for (int run = 0; run < runs; run++) {
      requests.set(0);
      figures.note(name, Harness.seconds(deed));
      figures.note(name + " requests", (double) requests.get());
    }
  }

  /** Writes snapshots, and returns their number. */
  private int write(String bucket, List<String> snapshots) throws Exception {
    SnapshotHistory history =
        new SnapshotHistory(
            restic(bucket, "cat", "masterkey"), restic(bucket, "snapshots", "--json"));
    for (String tags : snapshots) {
      SnapshotHistory.File file = history.file(tags);
      URI uri =
          URI.create(
              "http://127.0.0.1:%d/buckets/%s/snapshots/%s"
                  .formatted(S3Bucket.FILER_PORT, bucket, file.id()));
      HttpResponse<String> answer =
          http.send(
              HttpRequest.newBuilder(uri)
                  .PUT(HttpRequest.BodyPublishers.ofByteArray(file.bytes()))
                  .build(),
              HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() >= 300) {
        throw new IOException(answer.body());
      }
    }
    return snapshots.size();
  }

  /** The password of each repository is the first word of its name. */
  private String restic(String bucket, String... words) throws Exception {
    List<String> command = new ArrayList<>(environment);
    command.addAll(
        List.of(
            "RESTIC_PASSWORD=" + bucket.split("-", 2)[0],
            "RESTIC_FROM_PASSWORD=source",
            "restic",
            "--quiet",
            "-r",
            endpoint + bucket));
    command.addAll(List.of(words));
    return Command.run(command.toArray(String[]::new));
  }

  private void relay(ServerSocket front) {
    try {
      while (true) {
        Socket client = front.accept();
        Socket server = new Socket(InetAddress.getLoopbackAddress(), S3Bucket.PORT);
        client.setTcpNoDelay(true);
        server.setTcpNoDelay(true);
        Thread.ofVirtual().start(() -> pass(client, server));
        Thread.ofVirtual().start(() -> pass(server, client));
      }
    } catch (IOException closed) {
      // The benchmark has ended.
    }
  }

  /** restic waits for each answer, so a request begins a read. */
  private void pass(Socket from, Socket to) {
    byte[] buffer = new byte[1 << 16];
    try (to) {
      InputStream in = from.getInputStream();
      for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
        if (REQUEST.matcher(new String(buffer, 0, Math.min(count, 8), ISO_8859_1)).lookingAt()) {
          requests.incrementAndGet();
        }
        to.getOutputStream().write(buffer, 0, count);
      }
    } catch (IOException ended) {
      // The other side sees the end of its connection.
    }
  }
}
