package io.setkeeper.backup.agent;

import com.mongodb.client.MongoClient;
import io.setkeeper.core.backup.FinalArchiveResult;
import io.setkeeper.core.backup.FinalArchiveResult.State;
import io.setkeeper.core.backup.SetShutdown;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.MongodAddress;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.history.Backups;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.system.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The work of the backup process after SIGTERM. If the set keeps running, there is none: another
 * pod continues the archive. If the whole set is shutting down, the process stops the writes and
 * archives the rest of the oplog, while mongod's preStop hook or the sandbox keeps mongod running.
 *
 * @param work the work directory
 */
record Termination(
    BackupSettings settings,
    MongoClient mongod,
    Mongods mongods,
    ForeignMembers foreign,
    Repository repository,
    RepositoryFollower follower,
    Path work)
    implements BackupTasks.Shutdown {
  private static final Logger LOG = LoggerFactory.getLogger(Termination.class);
  private static final Duration PAUSE = Duration.ofMillis(100);

  @Override
  public Optional<SetShutdown> awaitNotice() throws InterruptedException {
    try {
      Path file = work.resolve(SetShutdown.FILE);
      if (Files.exists(file)) {
        return SetShutdown.parse(Files.readString(file));
      }
      String answer = post(SetShutdown.PATH, "");
      while (answer.equals(SetShutdown.UNDECIDED)) {
        Thread.sleep(PAUSE);
        answer = post(SetShutdown.PATH, "");
      }
      return SetShutdown.parse(answer);
    } catch (IOException sidecarHasExited) {
      return Optional.empty();
    }
  }

  @Override
  public void archive(SetShutdown shutdown, Backups known) throws InterruptedException {
    LOG.info(
        "The replica set is shutting down: stopping writes, and archiving the rest of the oplog");
    FinalArchiveResult result =
        switch (ownMongod()) {
          case Mongod.InSet in -> {
            FinalArchive archive =
                new FinalArchive(
                    mongod,
                    otherPods(shutdown, in).entrySet().stream()
                        .map(it -> clientOf(new MongodAddress(it.getKey(), it.getValue())))
                        .toList(),
                    repository,
                    in.config().replicaSetId().orElse(""),
                    work.resolve("final-oplog"));
            yield in.config().voters().stream().filter(foreign.in(in)).count()
                    >= in.config().majority()
                ? archive.runWithoutStop(known)
                : archive.run(stopWrites(shutdown, in), known);
          }
          case Mongod.Uninitiated _ -> FinalArchive.noBaseBackup();
          case Mongod.Unknown _, Mongod.Removed _ ->
              new FinalArchiveResult(
                  State.UNKNOWN,
                  "The last writes may be missing from the backups: the mongod of %s is not a running member"
                      .formatted(settings.pod()));
        };
    LOG.atLevel(result.isComplete() ? Level.INFO : Level.WARN).log("{}", result.message());
    try {
      var _ = post(FinalArchiveResult.PATH, result.text());
    } catch (IOException e) {
      LOG.info("The result can't be sent to the sidecar: {}", e.toString());
    }
    try {
      Files.writeString(work.resolve(FinalArchiveResult.FILE), result.text());
    } catch (IOException e) {
      LOG.info("The result can't be written: {}", e.toString());
    }
  }

  @Override
  public void finishSecondRepository() throws InterruptedException {
    follower.finish();
  }

  /** A busy mongod may miss the timeout of one probe. */
  private Mongod ownMongod() throws InterruptedException {
    Poll poll = Poll.of(PAUSE, Agent.CLIENT_TIMEOUT);
    Mongod own = mongods.ask(settings.mongod());
    while (own instanceof Mongod.Unknown unknown && !unknown.refused() && poll.pause()) {
      own = mongods.ask(settings.mongod());
    }
    return own;
  }

  private WriteStop.Result stopWrites(SetShutdown shutdown, Mongod.InSet member)
      throws InterruptedException {
    Map<HostPort, String> others = otherPods(shutdown, member);
    try (Mongods members =
        new Mongods(settings.access(), it -> others.getOrDefault(it, ownName(member)), () -> {})) {
      return new WriteStop(members, settings.mongod(), others.keySet(), member.config()).run();
    }
  }

  /** The host names of the other pods' mongods, by address. The names may no longer resolve. */
  private Map<HostPort, String> otherPods(SetShutdown shutdown, Mongod.InSet member) {
    Map<HostPort, String> others = new HashMap<>();
    shutdown
        .pods()
        .forEach((pod, address) -> {
          if (!pod.equals(settings.pod())) {
            others.put(
                new HostPort(address, settings.mongod().port()), hostname(ownName(member), pod));
          }
        });
    return others;
  }

  private String ownName(Mongod.InSet member) {
    return member.self().map(it -> it.host().host()).orElse(settings.mongod().host());
  }

  private Supplier<MongoClient> clientOf(MongodAddress member) {
    return () -> Agent.remote(member, settings.access());
  }

  /**
   * A name in the certificate of a pod's mongod. Members with routable names share one certificate.
   */
  private String hostname(String ownName, String pod) {
    return ownName.startsWith(settings.pod() + ".")
        ? pod + ownName.substring(settings.pod().length())
        : ownName;
  }

  /** The answer is empty without a sidecar. */
  private String post(String path, String body) throws IOException {
    return settings.sidecar().isEmpty()
        ? ""
        : new SidecarClient(settings.sidecar().get()).post(path, body).text().strip();
  }
}
