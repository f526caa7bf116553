package io.setkeeper.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;

/** A real registry on loopback, which may ask for authentication. */
public record LocalRegistry(String host, Background process) implements AutoCloseable {
  public static final String CREDENTIALS = "builder:open-sesame";

  /** The credentials, with the password's bcrypt hash. */
  private static final String USERS =
      "builder:$2b$04$oG1i3PZyJRqy229.zHY44uiMUqKYHxcw31jwCZcrgQl8Sse4zPqAS\n";

  public static LocalRegistry start(Path directory, boolean withAuth) throws IOException {
    String host;
    try (ClosedPort port = ClosedPort.reserve()) {
      host = "127.0.0.1:" + port.number();
    }
    Path users = Files.writeString(directory.resolve("users"), USERS);
    String settings =
        """
        version: 0.1
        log: {level: error, accesslog: {disabled: true}}
        storage: {filesystem: {rootdirectory: "%s"}}
        http: {addr: "%s"}
        %s
        """
            .formatted(
                directory.resolve("registry"),
                host,
                withAuth ? "auth: {htpasswd: {realm: test, path: \"%s\"}}".formatted(users) : "");
    Path file = Files.writeString(directory.resolve("registry.yaml"), settings);
    LocalRegistry registry =
        new LocalRegistry(
            host,
            Background.start(
                new ProcessBuilder(Need.REGISTRY.program().toString(), "serve", file.toString())));
    try {
      await("the registry")
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptions()
          .until(() -> registry.get("").statusCode() == 200);
    } catch (RuntimeException e) {
      registry.close();
      throw e;
    }
    return registry;
  }

  public int port() {
    return URI.create("http://" + host).getPort();
  }

  /** Asks for a path below {@code /v2/}, as a node does. */
  public HttpResponse<byte[]> get(String path) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(URI.create("http://%s/v2/%s".formatted(host, path)))
              .header("Authorization", "Basic " + encoded(CREDENTIALS))
              .header("Accept", "application/vnd.oci.image.index.v1+json")
              .header("Accept", "application/vnd.oci.image.manifest.v1+json")
              .build(),
          HttpResponse.BodyHandlers.ofByteArray());
    }
  }

  public static String encoded(String credentials) {
    return Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
  }

  @Override
  public void close() {
    process.close();
  }
}
