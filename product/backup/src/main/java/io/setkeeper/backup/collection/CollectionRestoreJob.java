package io.setkeeper.backup.collection;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import io.setkeeper.backup.restore.RestoredVolume;
import io.setkeeper.backup.task.AbortedException;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.mongodb.connection.DirectClient;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.RestoreFailure;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.collection.CatalogReader;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.CollectionSelection;
import io.setkeeper.repository.collection.LiveDeployment;
import io.setkeeper.repository.collection.WorkerProtocol;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The work of the pod that restores collections: it restores the deployment onto its own volume,
 * and copies the selected collections into the running one. For an undo, it runs an {@link
 * EvidenceJob} instead. Its last line is one of {@link WorkerProtocol}. After a restart it resumes,
 * or only repeats its report.
 *
 * @param work a directory for the archived oplog
 */
public record CollectionRestoreJob(BackupSettings settings, Path work, Consumer<String> out) {
  private static final String RESULT = "result";

  /**
   * Runs until the collections are restored, or until the user has to intervene.
   *
   * @throws BackupFailure if the backup can't be restored
   */
  public void run() throws InterruptedException {
    String id = settings.required(RestoreProtocol.ID);
    // RestoredVolume does not count a name with this prefix as data.
    Path directory = settings.data().resolve("setkeeper-restore-collections-" + id);
    Checkpoint checkpoint = new Checkpoint(directory.resolve("progress"));
    RestoredData data = new RestoredData(settings, directory.resolve("data"), checkpoint, out);
    try {
      if (!RestoredVolume.isEmpty(Files.createDirectories(settings.data()))) {
        throw RestoreFailure.Code.OTHER_DATA.failure(RestoreProtocol.OTHER_DATA);
      }
      CollectionSelection selection =
          CollectionSelection.parse(settings.required(WorkerProtocol.SELECTION));
      if (selection.undo().isPresent()) {
        new EvidenceJob(data, directory.resolve("evidence"), work.resolve("restore-" + id), out)
            .run(selection);
        return;
      }
      Optional<CopyReport> report = checkpoint.read(RESULT).map(CopyReport::of);
      if (report.isPresent()) {
        report.get().lines().forEach(out);
      } else {
        report = restoreAndCopy(data, selection, id);
      }
      if (report.isPresent()) {
        checkpoint.write(RESULT, report.get().toDocument());
        // The volume may outlive its PVC.
        FileTree.delete(data.directory());
        out.accept(report.get().summary());
      }
    } catch (IOException e) {
      throw new BackupFailure(
          "the data can't be restored in %s: %s".formatted(settings.data(), e), e);
    } catch (AbortedException | MongoException e) {
      throw new BackupFailure(FailureReason.of(e), e);
    }
  }

  /** Returns empty if the copy has stopped. The restored data then stays for another attempt. */
  private Optional<CopyReport> restoreAndCopy(
      RestoredData data, CollectionSelection selection, String id)
      throws IOException, InterruptedException {
    CollectionName temporary = WorkerProtocol.temporary(selection, id);
    List<HostPort> hosts =
        Stream.of(settings.required(WorkerProtocol.HOSTS).split(",", -1))
            .map(HostPort::parse)
            .toList();
    try (MongoClient client =
            DirectClient.openDeployment(
                hosts, settings.access(), "setkeeper-restore", Duration.ofSeconds(30));
        LoopbackServers servers = new LoopbackServers()) {
      LiveDeployment live = new LiveDeployment(client, out);
      try {
        new TargetCheck(live, selection, data.checkpoint(), out).run();
      } catch (BackupFailure | MongoException e) {
        return stopped(e);
      }
      data.restore(selection, work.resolve("restore-" + id));
      try {
        CatalogReader restored = data.open(servers);
        return Optional.of(
            new CollectionCopier(restored, live, selection, temporary, data.checkpoint(), out)
                .run());
      } catch (BackupFailure | MongoException e) {
        return stopped(e);
      }
    }
  }

  private Optional<CopyReport> stopped(RuntimeException cause) {
    out.accept(WorkerProtocol.STOPPED + FailureReason.of(cause).replaceAll("\\R", " "));
    return Optional.empty();
  }
}
