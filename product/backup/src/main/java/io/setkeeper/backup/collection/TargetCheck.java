package io.setkeeper.backup.collection;

import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.collection.CatalogReader;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.CollectionSelection;
import io.setkeeper.repository.collection.LiveDeployment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * The checks that need only the running deployment, and so precede the restore of the backup, which
 * can take hours. They write nothing. {@link CollectionCopier} checks the backup's collections.
 */
record TargetCheck(
    LiveDeployment live,
    CollectionSelection selection,
    Checkpoint checkpoint,
    Consumer<String> out) {
  private static final List<String> TO_INSERT =
      List.of("find", "insert", "bypassDocumentValidation");

  /**
   * Checks the permissions and the targets, and warns of sources that are likely to be refused.
   *
   * @throws BackupFailure with all obstacles
   */
  void run() throws InterruptedException {
    String database = selection.target().database();
    List<String> targets =
        live.retry(it -> it.names(database)).stream().filter(selection::mayWrite).toList();
    List<String> obstacles = new ArrayList<>();
    BsonDocument status =
        live.retry(_ ->
            live.send("admin", BsonDocument.parse("{connectionStatus: 1, showPrivileges: true}")));
    List<String> denied =
        deniedActions(status.getDocument("authInfo"), database, targets.isEmpty());
    if (!denied.isEmpty()) {
      obstacles.add(
          "The sidecar's user lacks these permissions in the database %s: %s. Grant it the role root"
              .formatted(database, String.join(", ", denied)));
    }
    for (String other : live.retry(CatalogReader::databases)) {
      if (other.equalsIgnoreCase(database) && !other.equals(database) && targets.isEmpty()) {
        obstacles.add(
            "The database %s can't exist beside %s, which differs only in case. Correct the name, or choose another one with --as"
                .formatted(database, other));
      }
    }
    for (String name : targets) {
      CollectionName target = selection.target().sibling(name);
      CollectionName source =
          selection.source().isWildcard() ? selection.source().sibling(name) : selection.source();
      // An earlier attempt may have created the target.
      if (checkpoint.read(CollectionCopier.key(source, target)).isEmpty()) {
        live.find(target)
            .flatMap(it -> it.obstacleAsTarget(selection.onlyMissing()))
            .map(it -> orExclude(it, selection, source))
            // The backup of a database may lack this collection.
            .ifPresent(
                selection.source().isWildcard()
                    ? it ->
                        out.accept(
                            "Warning: the restore will stop if the backup has this collection: "
                                + it)
                    : obstacles::add);
      }
    }
    if (!obstacles.isEmpty()) {
      throw new BackupFailure(String.join(". ", obstacles));
    }
    warnOfSources(targets);
  }

  /** A source that still exists was probably of the same kind at the target time. */
  private void warnOfSources(List<String> existingTargets) throws InterruptedException {
    for (String name : live.retry(it -> it.names(selection.source().database()))) {
      CollectionName source = selection.source().sibling(name);
      CollectionName target = selection.targetOf(source);
      if (selection.selects(name) && !existingTargets.contains(target.collection())) {
        live.find(source)
            .flatMap(it -> it.obstacle(target, Optional.empty(), selection.onlyMissing()))
            .map(it ->
                "Warning: the restore will stop if this also applies to the target time: "
                    + orExclude(it, selection, source))
            .ifPresent(out);
      }
    }
  }

  /**
   * The needed actions that the user may perform on no collection of a database.
   *
   * @param authInfo from {@code connectionStatus}; it has no user if authentication is disabled
   * @param creates whether the restore must create a collection
   */
  static List<String> deniedActions(BsonDocument authInfo, String database, boolean creates) {
    if (authInfo.getArray("authenticatedUsers").isEmpty()) {
      return List.of();
    }
    List<String> denied = new ArrayList<>(TO_INSERT);
    if (creates) {
      denied.add("renameCollectionSameDB");
    }
    for (BsonValue privilege : authInfo.getArray("authenticatedUserPrivileges", new BsonArray())) {
      BsonDocument resource = privilege.asDocument().getDocument("resource");
      BsonArray actions = privilege.asDocument().getArray("actions");
      if (List.of("", database).contains(resource.getString("db", new BsonString("")).getValue())) {
        denied.removeIf(it ->
            actions.contains(new BsonString(it)) || actions.contains(new BsonString("anyAction")));
      }
    }
    return List.copyOf(denied);
  }

  /** An obstacle, with the further remedy that a whole database has. */
  static String orExclude(String obstacle, CollectionSelection selection, CollectionName source) {
    return selection.source().isWildcard()
        ? obstacle + ", or omit it with --exclude " + source
        : obstacle;
  }
}
