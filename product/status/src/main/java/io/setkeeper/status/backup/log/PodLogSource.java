package io.setkeeper.status.backup.log;

import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.log.LogProtocol;
import io.setkeeper.repository.log.LogQuery;
import io.setkeeper.repository.log.LogReceiver;
import io.setkeeper.status.backup.BackupDirectory;
import io.setkeeper.status.backup.ClusterRepository;
import io.setkeeper.status.backup.DirectRepositoryReader;
import io.setkeeper.status.backup.SetBackups;
import io.setkeeper.status.backup.StoredSets;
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
    try {
      return new BackupPods(target.kube(), target.set())
          .ask(request, line -> LogProtocol.receive(line, out));
    } catch (BackupFailure e) {
      throw new CommandException(
          "The search of the oplog did not finish in pod/" + e.getMessage(),
          "Try again; or read the repository from this machine: --from REPOSITORY");
    }
  }
}
