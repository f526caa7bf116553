package io.setkeeper.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import javax.net.ServerSocketFactory;

/**
 * A real S3 server, SeaweedFS, for a test that declares {@link Need#S3}. SeaweedFS listens only on
 * loopback. A relay offers its S3 port at the address that the test names.
 *
 * <p>Always give restic the keys of {@link #variables}. Without keys, it asks the metadata service
 * of a cloud.
 */
public final class S3Server implements ObjectStore {
  private static final String LOOPBACK = "127.0.0.1";
  private static final String IDENTITIES =
      """
      {"identities": [
        {"name": "writer", "credentials": [{"accessKey": "writer", "secretKey": "SECRET"}],
         "actions": ["Admin", "Read", "List", "Write"]},
        {"name": "reader", "credentials": [{"accessKey": "reader", "secretKey": "read-SECRET"}],
         "actions": ["Read", "List"]}]}
      """;

  private final TempDirectory directory = TempDirectory.create("s3-");
  private final Path data;
  private final String secret;
  private final Background process;
  private final Relay relay;
  private final String endpoint;

  private S3Server(ServerSocket front, String url, String secret, Optional<Path> data)
      throws IOException {
    this.secret = secret;
    this.data = data.orElse(directory.path());
    int port = freePorts(1).getFirst();
    relay = new Relay(front, port);
    endpoint = url + ":" + relay.port();
    process =
        Background.start(new ProcessBuilder(command(port)).directory(directory.path().toFile()));
    try {
      HttpsFront.awaitServer("SeaweedFS", process, port);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Starts a server on loopback. */
  public static S3Server start() {
    return start(LOOPBACK);
  }

  /** Starts a server at an IPv4 address of this machine, such as one that pods reach. */
  public static S3Server start(String address) {
    return start(ServerSocketFactory.getDefault(), address, "http://" + address);
  }

  /** Starts a server on loopback whose certificate, for {@code localhost}, is of this authority. */
  public static S3Server startWithTls(Authority authority) {
    return start(
        authority.server(authority.issue("s3", "localhost"), false), LOOPBACK, "https://localhost");
  }

  /**
   * Starts a server on loopback whose data stays in a directory. The next server of that directory
   * has the same port, keys and buckets.
   */
  public static S3Server startIn(Path data) throws IOException {
    Path file = Files.createDirectories(data).resolve("port-and-secret");
    if (!Files.exists(file)) {
      Files.write(file, List.of(freePorts(1).getFirst().toString(), UUID.randomUUID().toString()));
    }
    List<String> saved = Files.readAllLines(file);
    ServerSocket front =
        new ServerSocket(Integer.parseInt(saved.getFirst()), 50, InetAddress.getLoopbackAddress());
    return new S3Server(front, "http://" + LOOPBACK, saved.getLast(), Optional.of(data));
  }

  private static S3Server start(ServerSocketFactory sockets, String address, String url) {
    try {
      return new S3Server(
          sockets.createServerSocket(0, 50, InetAddress.getByName(address)),
          url,
          UUID.randomUUID().toString(),
          Optional.empty());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<String> command(int port) throws IOException {
    Path files = directory.path();
    Path identities =
        Files.writeString(files.resolve("s3.json"), IDENTITIES.replace("SECRET", secret));
    List<String> command =
        new ArrayList<>(
            List.of(
                Need.S3.program().toString(),
                "server",
                "-dir=" + data,
                "-ip=" + LOOPBACK,
                "-ip.bind=" + LOOPBACK,
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=1024",
                "-volume.max=200",
                "-filer.localSocket=" + files.resolve("filer.sock"),
                "-s3",
                "-s3.config=" + identities,
                "-s3.localSocket=" + files.resolve("s3.sock"),
                "-s3.port.iceberg=0",
                "-s3.port=" + port));
    List<String> others =
        Stream.concat(
                Stream.of("master.port", "volume.port", "filer.port"),
                Stream.of("master", "volume", "filer", "s3").map(part -> part + ".port.grpc"))
            .toList();
    List<Integer> ports = new ArrayList<>(freePorts(others.size() + 1));
    ports.remove(Integer.valueOf(port));
    others.forEach(option -> command.add("-%s=%d".formatted(option, ports.removeLast())));
    return command;
  }

  private static List<Integer> freePorts(int count) {
    List<ClosedPort> reserved = Stream.generate(ClosedPort::reserve).limit(count).toList();
    List<Integer> numbers = reserved.stream().map(ClosedPort::number).toList();
    reserved.forEach(ClosedPort::close);
    return numbers;
  }

  /** The URL of the server, such as {@code http://127.0.0.1:40123}. */
  public String endpoint() {
    return endpoint;
  }

  @Override
  public Map<String, String> variables(String bucket) {
    return Map.of(
        "RESTIC_REPOSITORY",
        "s3:%s/%s".formatted(endpoint, bucket),
        "AWS_ACCESS_KEY_ID",
        "writer",
        "AWS_SECRET_ACCESS_KEY",
        secret);
  }

  @Override
  public Map<String, String> readOnlyVariables(String bucket) {
    Map<String, String> variables = new HashMap<>(variables(bucket));
    variables.put("AWS_ACCESS_KEY_ID", "reader");
    variables.put("AWS_SECRET_ACCESS_KEY", "read-" + secret);
    return Map.copyOf(variables);
  }

  @Override
  public void deleteBucket(String bucket) {
    var _ =
        Run.ok(
            List.of(
                "curl",
                "-fsS",
                "--aws-sigv4",
                "aws:amz:us-east-1:s3",
                "--header",
                "x-amz-content-sha256: UNSIGNED-PAYLOAD",
                "--user",
                "writer:" + secret,
                "--request",
                "DELETE",
                endpoint + "/" + bucket));
  }

  @Override
  public void setAvailable(boolean now) {
    relay.setAvailable(now);
  }

  /** Ends the server, and deletes its data unless it is from {@link #startIn}. */
  @Override
  public void close() {
    try (directory;
        process) {
      relay.close();
    }
  }
}
