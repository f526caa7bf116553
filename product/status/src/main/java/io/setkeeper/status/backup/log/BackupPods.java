package io.setkeeper.status.backup.log;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.remote.cluster.Forwards;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.log.LogProtocol;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The backup containers of a StatefulSet, which answer requests of {@link LogProtocol} over a
 * forwarded port.
 */
public record BackupPods(Kube kube, MongoSet set) {
  private static final int SILENCE_MILLIS = 6 * (int) LogProtocol.HEARTBEAT.toMillis();
  private static final int MOST_PODS = 3;

  /** A member that a base backup has locked lags, and is not ready. The last secondary archives. */
  private static final Comparator<PodObject> BEST_FIRST =
      Comparator.comparing(PodObject::isReady)
          .thenComparing(it -> !it.label(Labels.ROLE).equalsIgnoreCase("primary"))
          .thenComparing(it -> PodInfo.of(it.tree()), PodInfo.BY_ORDINAL)
          .reversed();

  /**
   * Sends a request to the first pod that accepts it.
   *
   * @param out takes a line of the answer, and returns whether more follow
   * @return why no pod has accepted the request; empty if one has answered it
   * @throws BackupFailure if that pod does not finish. No other is asked, because it would repeat
   *     the answer so far
   */
  public Optional<String> ask(String request, Predicate<String> out) {
    List<String> pods =
        set.pods(kube).stream()
            .map(PodObject::new)
            .filter(it -> it.phase().equals("Running"))
            .sorted(BEST_FIRST)
            .limit(MOST_PODS)
            .map(PodObject::name)
            .toList();
    String why = "no pod is running";
    try (Forwards forwards = new Forwards(kube, set.namespace())) {
      for (String pod : pods) {
        HostPort address = forwards.to(pod, LogProtocol.PORT);
        boolean isAccepted = false;
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
          socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), address.port()));
          socket.setSoTimeout(SILENCE_MILLIS);
          socket.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));
          BufferedReader answer =
              new BufferedReader(
                  new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
          while (out.test(line(answer))) {
            isAccepted = true;
          }
          return Optional.empty();
        } catch (IOException e) {
          why = pod + ", " + forwards.failure(pod, String.valueOf(e.getMessage()));
        } catch (BackupFailure e) {
          why = pod + ": " + e.getMessage();
        }
        if (isAccepted) {
          throw new BackupFailure(why);
        }
      }
    }
    return Optional.of(why);
  }

  private static String line(BufferedReader answer) throws IOException {
    return Optional.ofNullable(answer.readLine())
        .orElseThrow(() -> new EOFException("the connection was closed"));
  }
}
