package io.setkeeper.backup.collection;

import io.setkeeper.backup.restore.ArchiveSource;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.collection.CollectionSelection;
import io.setkeeper.repository.collection.LiveDeployment;
import io.setkeeper.repository.collection.WorkerProtocol;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.OplogEvent.EventType;
import io.setkeeper.repository.undo.Evidence;
import io.setkeeper.repository.undo.OldDocuments;
import io.setkeeper.system.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.bson.BsonDocument;

/**
 * The worker's part of an undo. It collects the {@link Evidence} from the backups, for the command
 * to download. It does not connect to the running deployment.
 *
 * @param work a directory for the archived oplog
 */
record EvidenceJob(RestoredData data, Path directory, Path work, Consumer<String> out) {
  private static final String COLLECTED = "collected";

  void run(CollectionSelection selection) throws IOException, InterruptedException {
    if (data.checkpoint().read(COLLECTED).isEmpty()
        || !Files.exists(Evidence.writesIn(directory))) {
      EventId event = EventId.parse(selection.undo().orElseThrow().id()).orElseThrow();
      try (LoopbackServers servers = new LoopbackServers()) {
        Optional<OldDocuments> old = Optional.empty();
        if (event.type() != EventType.INSERT) {
          data.restore(selection, work);
          LiveDeployment restored = new LiveDeployment(data.open(servers).client(), out);
          old = Optional.of(new OldDocuments(restored, Optional.empty()));
        }
        out.accept("Collecting the old documents, and the writes to them");
        var _ = Evidence.collect(event, archives(event), old, directory, out);
      }
      data.checkpoint().write(COLLECTED, new BsonDocument());
    }
    // The volume may outlive its PVC.
    FileTree.delete(data.directory());
    out.accept(WorkerProtocol.COLLECTED + directory);
  }

  /** The config servers have no documents. */
  private List<ArchiveSource> archives(EventId event) {
    return data.parts().stream()
        .skip(data.isSharded() ? 1 : 0)
        .map(it -> archive(it.set(), it.of(), event))
        .toList();
  }

  private ArchiveSource archive(String set, String of, EventId event) {
    Map<String, String> variables = new HashMap<>(data.settings().environment());
    variables.put(BackupSettings.OF, of);
    return new ArchiveSource(set, new BackupSettings(variables), Evidence.end(event), work, out);
  }
}
