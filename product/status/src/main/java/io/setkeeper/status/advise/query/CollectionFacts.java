package io.setkeeper.status.advise.query;

import io.setkeeper.remote.MongoshCommand;
import java.util.List;

/**
 * What the catalog and the statistics say about a collection. In a sharded cluster, the figures are
 * sums over the shards.
 *
 * @param type as in {@code listCollections}: "collection", "view" or "timeseries"
 * @param dataBytes the size of the documents, uncompressed
 * @param collation its default: {@code IndexCollation.of(options.path("collation"))}
 * @param shardKey the names of its fields; empty if the collection is not sharded
 */
public record CollectionFacts(
    String namespace,
    String type,
    long documents,
    long dataBytes,
    IndexCollation collation,
    List<String> shardKey,
    List<ExistingIndex> indexes) {

  /** The script for mongosh that calls a method of the collection. It is printable ASCII. */
  public String script(String method, String arguments) {
    int dot = namespace.indexOf('.');
    return MongoshCommand.escaped(
        "db.getSiblingDB(%s).getCollection(%s).%s(%s)"
            .formatted(
                ShapeWriter.quoted(namespace.substring(0, dot)),
                ShapeWriter.quoted(namespace.substring(dot + 1)),
                method,
                arguments));
  }

  /** Whether an index must stay although no query needs it. */
  public boolean requires(ExistingIndex index) {
    List<String> fields = index.key().stream().map(ExistingIndex.KeyField::name).toList();
    return index.hasDuty()
        || (!shardKey.isEmpty()
            && fields.stream().limit(shardKey.size()).toList().equals(shardKey));
  }
}
