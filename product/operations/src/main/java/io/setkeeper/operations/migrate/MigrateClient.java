package io.setkeeper.operations.migrate;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.vitals.OplogWindow;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.SetClient;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.mongodb.ConnectedClient;
import io.setkeeper.remote.cluster.Forwards;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What a migration, or a command for a standby, asks the members. */
public interface MigrateClient extends AutoCloseable {
  /** Reads the present state. This takes seconds if a member does not answer. */
  ObservedSet read();

  /**
   * Lists the clients of any member.
   *
   * @throws IOException with the reason, if they are unknown
   */
  List<ConnectedClient> clients(ObservedSet seen, Member member) throws IOException;

  /** The shortest oplog window of the new members; empty if none reports one. */
  Optional<Duration> oplogWindow(ObservedSet seen);

  /**
   * The object with the sidecar's password, if the most up-to-date member rejects that password.
   */
  default Optional<String> rejectedPassword(ObservedSet seen) {
    return Optional.empty();
  }

  @Override
  default void close() {}

  /**
   * The client of a real set. This machine may not reach the source members, so a sidecar asks
   * them.
   */
  record Live(SetClient client) implements MigrateClient {
    private static final int TIMEOUT_MILLIS = 30_000;

    @Override
    public ObservedSet read() {
      return client.read();
    }

    @Override
    public List<ConnectedClient> clients(ObservedSet seen, Member member) throws IOException {
      Optional<Pod> pod = seen.snapshot().pod(member.host());
      if (pod.isPresent()) {
        return client
            .send(pod.get(), (mongods, at) -> mongods.authCommands(at).clients())
            .orElseThrow(() -> new IOException("it does not answer $currentOp"));
      }
      String sidecar = MigrationMembers.activePod(seen.snapshot());
      int port =
          SidecarContract.httpPort(
              PodTemplate.of(seen.statefulSet()).allContainers().stream()
                  .filter(Container::isSetkeeper)
                  .findFirst());
      try (Forwards forwards = new Forwards(client.kube(), client.set().namespace())) {
        try {
          return ConnectedClient.parse(post(forwards.to(sidecar, port), member.host().toString()));
        } catch (IOException e) {
          throw new IOException(
              "asking the sidecar of %s %s"
                  .formatted(sidecar, forwards.failure(sidecar, String.valueOf(e.getMessage()))),
              e);
        }
      }
    }

    @Override
    public Optional<Duration> oplogWindow(ObservedSet seen) {
      return seen.snapshot().pods().stream()
          .filter(it -> seen.snapshot().mongod(it.name()) instanceof Mongod.InSet)
          .flatMap(it -> client.send(it, (mongods, at) -> mongods.vitals(at).oplog()).stream())
          .map(OplogWindow::span)
          .min(Comparator.naturalOrder());
    }

    @Override
    public Optional<String> rejectedPassword(ObservedSet seen) {
      return seen.snapshot().pods().stream()
          .flatMap(it ->
              seen.snapshot().mongod(it.name()) instanceof Mongod.InSet in && in.state().readable()
                  ? Stream.of(Map.entry(it, in.applied()))
                  : Stream.empty())
          .max(Map.Entry.comparingByValue())
          .flatMap(it -> client.observer().rejectedPassword(it.getKey()));
    }

    private static String post(HostPort sidecar, String body) throws IOException {
      HttpURLConnection connection =
          (HttpURLConnection)
              URI.create("http://" + sidecar + ConnectedClient.PATH)
                  .toURL()
                  .openConnection(Proxy.NO_PROXY);
      try {
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setDoOutput(true);
        connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
          throw new IOException(
              text(
                  Objects.requireNonNullElseGet(
                      connection.getErrorStream(), InputStream::nullInputStream)));
        }
        return text(connection.getInputStream());
      } finally {
        connection.disconnect();
      }
    }

    private static String text(InputStream body) throws IOException {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    @Override
    public void close() {
      client.close();
    }
  }
}
