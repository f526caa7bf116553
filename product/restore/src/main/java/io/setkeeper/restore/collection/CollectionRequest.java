package io.setkeeper.restore.collection;

import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.CollectionSelection;
import io.setkeeper.restore.common.RestoreRequest;
import java.util.List;
import java.util.Optional;

/**
 * A user's request to restore collections. Pure.
 *
 * @param backupImage the image of the worker's program; empty for the set's own
 * @param command the arguments that resume the restore
 */
public record CollectionRequest(
    CollectionSelection selection,
    RestoreRequest restore,
    Optional<String> backupImage,
    List<String> command) {

  /**
   * Parses {@code --collection}, {@code --as}, {@code --missing} and {@code --exclude}.
   *
   * @throws CommandException if they are invalid, or contradict each other
   */
  public static CollectionSelection parse(
      String collection, Optional<String> as, boolean missing, List<String> excluded) {
    CollectionName source = userCollection("--collection", collection);
    CollectionName target = as.map(it -> userCollection("--as", it)).orElse(source);
    if (source.isWildcard() != target.isWildcard()) {
      throw new CommandException(
          "--collection %s and --as %s must both name a collection, or both a database"
              .formatted(source, target),
          "For example: --as " + ShellWord.of(beside(source).toString()));
    }
    List<CollectionName> omitted = excluded.stream().map(it -> name("--exclude", it)).toList();
    for (CollectionName name : omitted) {
      if (name.isWildcard() || !source.equals(name.sibling("*"))) {
        throw new CommandException(
            "--exclude %s is not one of several collections in --collection %s"
                .formatted(name, source),
            "For example: --collection 'shop.*' --exclude shop.events");
      }
    }
    return new CollectionSelection(
        source, target, missing, omitted.stream().map(CollectionName::collection).toList());
  }

  /** A name to suggest for {@code --as}. */
  static CollectionName beside(CollectionName name) {
    return name.isWildcard()
        ? new CollectionName(name.database() + "_before", "*")
        : name.sibling(name.collection() + "_before");
  }

  private static CollectionName userCollection(String option, String text) {
    CollectionName name = name(option, text);
    if (name.isInternal()) {
      throw new CommandException(
          "%s %s names MongoDB's internal data, which can't be restored into a running set"
              .formatted(option, name),
          "Read it with setkeeper at, or restore the whole set");
    }
    return name;
  }

  private static CollectionName name(String option, String text) {
    return CollectionName.parse(text)
        .orElseThrow(() ->
            new CommandException(
                "%s '%s' is not a valid collection name".formatted(option, text),
                "Use DATABASE.COLLECTION, such as shop.orders, or 'shop.*' for a whole database"));
  }
}
