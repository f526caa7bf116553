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

/** A real registry on loopback, which may ask for a login. */
public record LocalRegistry(String host, Background process) implements AutoCloseable {
  public static final String LOGIN = "builder:open-sesame";

  /** The login, with the password's bcrypt hash. */
  private static final String USERS =
      "builder:$2b$04$oG1i3PZyJRqy229.zHY44uiMUqKYHxcw31jwCZcrgQl8Sse4zPqAS\n";

  public static LocalRegistry start(Path folder, boolean withLogin) throws IOException {
    String host;
    try (ClosedPort port = ClosedPort.reserve()) {
      host = "127.0.0.1:" + port.number();
    }
    Path users = Files.writeString(folder.resolve("users"), USERS);
    String settings =
        """
        version: 0.1
        log: {level: error, accesslog: {disabled: true}}
        storage: {filesystem: {rootdirectory: "%s"}}
        http: {addr: "%s"}
        %s
        """
            .formatted(
                folder.resolve("registry"),
                host,
                withLogin ? "auth: {htpasswd: {realm: test, path: \"%s\"}}".formatted(users) : "");
    Path file = Files.writeString(folder.resolve("registry.yaml"), settings);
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
              .header("Authorization", "Basic " + encoded(LOGIN))
              .header("Accept", "application/vnd.oci.image.index.v1+json")
              .header("Accept", "application/vnd.oci.image.manifest.v1+json")
              .build(),
          HttpResponse.BodyHandlers.ofByteArray());
    }
  }

  public static String encoded(String login) {
    return Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
  }

  @Override
  public void close() {
    process.close();
  }
}
