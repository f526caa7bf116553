package io.setkeeper.backup.log;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.model.Filters;
import io.setkeeper.backup.oplog.OplogTail;
import io.setkeeper.backup.task.Interruption;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.mongodb.Databases;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.log.OplogScan;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.bson.RawBsonDocument;

/**
 * The entries that are not archived yet, from this pod's mongod. A majority has them, so the
 * archive will get the same ones.
 *
 * @param set the mongod's {@code replicaSetId}; empty if it does not answer
 * @param archive is asked to save up to an entry now, because a restore is likely to follow
 */
public record RecentOplog(
    MongoClient mongod, Supplier<Optional<String>> set, Consumer<OpTime> archive)
    implements OplogScan.Recent {
  @Override
  public void read(String wanted, OpTime from, Consumer<RawBsonDocument> to)
      throws InterruptedException {
    if (!set.get()
        .orElseThrow(() -> new BackupFailure("the pod's mongod is unavailable"))
        .equals(wanted)) {
      return;
    }
    try {
      OpTime newest = OplogTail.newest(mongod).orElse(OpTime.NONE);
      OplogTail.read(mongod, from, newest, to);
      // A second can be restored once an entry of a later one is archived.
      archive.accept(new OpTime(newest.term(), newest.seconds() + 1, 0));
    } catch (MongoException e) {
      Interruption.check();
      throw new BackupFailure(FailureReason.of(e), e);
    }
  }

  @Override
  public Set<String> capped(String wanted) throws InterruptedException {
    Set<String> namespaces = new HashSet<>();
    try {
      if (set.get().equals(Optional.of(wanted))) {
        for (String database : mongod.listDatabaseNames()) {
          if (Databases.isOfUser(database)) {
            mongod
                .getDatabase(database)
                .listCollections()
                .filter(Filters.eq("options.capped", true))
                .forEach(it -> namespaces.add(database + "." + it.getString("name")));
          }
        }
      }
    } catch (MongoException e) {
      // The search works without them, and then lists displaced documents as deleted.
      Interruption.check();
    }
    return namespaces;
  }
}
