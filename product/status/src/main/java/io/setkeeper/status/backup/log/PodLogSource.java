package io.setkeeper.status.backup.log;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Forwards;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.log.LogProtocol;
import io.setkeeper.repository.log.LogQuery;
import io.setkeeper.repository.log.LogReceiver;
import io.setkeeper.status.backup.BackupDirectory;
import io.setkeeper.status.backup.ClusterRepository;
import io.setkeeper.status.backup.DirectRepositoryReader;
import io.setkeeper.status.backup.SetBackups;
import io.setkeeper.status.backup.StoredSets;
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
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * The oplog of an existing StatefulSet, which the backup container of one of its pods searches. If
 * none answers, this machine reads the repository.
 */
record PodLogSource(
    MongoDeployment.ReplicaSet target, Environment environment, Consumer<String> warnings)
    implements LogSource {
  private static final int SILENCE_MILLIS = 6 * (int) LogProtocol.HEARTBEAT.toMillis();
  private static final int MOST_PODS = 3;

  /** A member that a base backup has locked lags, and is not ready. The last secondary archives. */
  private static final Comparator<PodObject> BEST_FIRST =
      Comparator.comparing(PodObject::isReady)
          .thenComparing(it -> !it.label(Labels.ROLE).equalsIgnoreCase("primary"))
          .thenComparing(it -> PodInfo.of(it.tree()), PodInfo.BY_ORDINAL)
          .reversed();

  @Override
  public String name() {
    return target.name();
  }

  @Override
  public void search(LogQuery query, LogReceiver out) throws InterruptedException {
    ObjectNode statefulSet = target.kube().find(target.set().ref()).orElseThrow(target.set()::gone);
    if (BackupContainer.in(statefulSet).isEmpty()) {
      throw new CommandException(
          target.ref() + " has no backups",
          "Enable backups (docs/backup/configure.md), or specify a repository: --from REPOSITORY");
    }
    Optional<BackupDirectory> directory =
        SetBackups.directory(statefulSet).filter(_ -> target.runtime().isLocal());
    ClusterRepository theirs = new ClusterRepository(target.kube(), statefulSet);
    String password =
        directory.isPresent() ? directory.get().open(environment).password() : password(theirs);
    Optional<String> unanswered = askPods(LogProtocol.request(query, password), out);
    if (unanswered.isEmpty()) {
      return;
    }
    warnings.accept(
        "Warning: no backup container of %s answers (%s). Reading the repository from this machine, without the writes that are not archived yet"
            .formatted(target.ref(), unanswered.get()));
    try {
      DirectRepositoryReader repository =
          directory.isPresent() ? directory.get().open(environment) : theirs.open(environment);
      StoredSets all = new StoredSets(repository.address().toString(), repository.sets());
      repository.search(
          all.only(Optional.of(target.namespace()), Optional.of(name())).one(), query, out);
    } catch (CommandException e) {
      throw new CommandException(
          e.what(),
          "Start the pods with a current backup image; or install restic, and specify an address that this machine can reach: --from REPOSITORY");
    }
  }

  private String password(ClusterRepository theirs) {
    String why =
        "The backup container of %s has no variable RESTIC_PASSWORD".formatted(target.ref());
    Optional<String> password = Optional.empty();
    try {
      password = theirs.password();
    } catch (CommandException e) {
      why = e.what();
    }
    CommandException missing =
        new CommandException(why, "Set RESTIC_PASSWORD to the password of the repository");
    return password.or(() -> environment.get("RESTIC_PASSWORD")).orElseThrow(() -> missing);
  }

  /** Returns why no pod has accepted the request; empty if one has answered it. */
  private Optional<String> askPods(String request, LogReceiver out) {
    List<String> pods =
        target.set().pods(target.kube()).stream()
            .map(PodObject::new)
            .filter(it -> it.phase().equals("Running"))
            .sorted(BEST_FIRST)
            .limit(MOST_PODS)
            .map(PodObject::name)
            .toList();
    String why = "no pod is running";
    try (Forwards forwards = new Forwards(target.kube(), target.namespace())) {
      for (String pod : pods) {
        HostPort address = forwards.to(pod, LogProtocol.PORT);
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
          socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), address.port()));
          socket.setSoTimeout(SILENCE_MILLIS);
          socket.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));
          BufferedReader answer =
              new BufferedReader(
                  new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
          if (receive(answer, out)) {
            receiveRest(pod, answer, out);
          }
          return Optional.empty();
        } catch (IOException e) {
          why = pod + ", " + forwards.failure(pod, String.valueOf(e.getMessage()));
        } catch (BackupFailure e) {
          why = pod + ": " + e.getMessage();
        }
      }
    }
    return Optional.of(why);
  }

  /** No other pod is asked after a failure, because it would repeat the events so far. */
  private static void receiveRest(String pod, BufferedReader answer, LogReceiver out) {
    try {
      boolean hasMore = true;
      while (hasMore) {
        hasMore = receive(answer, out);
      }
    } catch (IOException | BackupFailure e) {
      throw new CommandException(
          "pod/%s did not finish the search of the oplog: %s".formatted(pod, e.getMessage()),
          "Try again; or read the repository from this machine: --from REPOSITORY");
    }
  }

  private static boolean receive(BufferedReader answer, LogReceiver out) throws IOException {
    String line = answer.readLine();
    if (line == null) {
      throw new EOFException("the connection was closed");
    }
    return LogProtocol.receive(line, out);
  }
}
