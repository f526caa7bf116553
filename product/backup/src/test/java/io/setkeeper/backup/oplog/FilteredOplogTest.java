package io.setkeeper.backup.oplog;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.OpTime;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.CollectionSelection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.bson.RawBsonDocument;
import org.junit.jupiter.api.Test;

class FilteredOplogTest {
  private static final String WANTED = insert("shop.orders", 1);
  private static final String OTHER = insert("shop.carts", 2);

  private final List<RawBsonDocument> kept = new ArrayList<>();
  private final List<String> deferred = new ArrayList<>();

  @Test
  void onlyTheSelectedAndMongoDbsOwnCollectionsAreWritten() throws Exception {
    OpTime last =
        filter(
            OTHER,
            WANTED,
            insert("config.chunks", 3),
            insert("shop.system.views", 4),
            insert("shop.system.buckets.visits", 5),
            insert("other.orders", 6));

    assertThat(seconds()).containsExactly(2L, 3L, 4L);
    assertThat(last.seconds()).isEqualTo(4);
  }

  @Test
  void aCollectionKeepsItsHistoryIfItGetsTheSelectedNameLater() throws Exception {
    var _ =
        filter(
            OTHER,
            command(2, "renameCollection: 'shop.carts', to: 'shop.next'"),
            insert("shop.carts", 3),
            insert("shop.next", 2),
            command(2, "renameCollection: 'shop.next', to: 'shop.orders'"));

    assertThat(seconds()).containsExactly(1L, 2L, 4L, 5L);
  }

  @Test
  void anotherCollectionsIndexBuildIsKeptOnlyIfItBeganBeforeTheBaseBackup() throws Exception {
    var _ =
        filter(
            command(3, "startIndexBuild: 'visits', indexBuildUUID: " + uuid(8)),
            command(3, "commitIndexBuild: 'visits', indexBuildUUID: " + uuid(8)),
            OTHER,
            command(2, "commitIndexBuild: 'carts', indexBuildUUID: " + uuid(9)));

    assertThat(seconds()).containsExactly(3L, 4L);
  }

  @Test
  void anIndexIsBuiltInTheReplayOnlyIfALaterCommandNamesItOrItsBuildHasNotEnded() throws Exception {
    var _ =
        filter(
            build("start", 1),
            build("commit", 1),
            build("start", 2),
            build("abort", 2),
            build("start", 3),
            build("commit", 3),
            command(1, "dropIndexes: 'orders', index: 'i3'"),
            build("start", 4),
            build("commit", 4),
            command(1, "collMod: 'orders', index: {name: 'i4', hidden: true}"),
            build("start", 5),
            command(2, "dropIndexes: 'carts', index: 'i1'"));

    assertThat(seconds()).containsExactly(5L, 6L, 7L, 8L, 9L, 10L, 11L);
    assertThat(deferred).containsExactly("i1");
  }

  @Test
  void aTransactionLosesItsOtherOperationsAndKeepsItsChain() throws Exception {
    String other = "applyOps: [{%s}]".formatted(OTHER);
    var _ =
        filter(
            command(0, other),
            command(0, "applyOps: [{%s}, {%s}]".formatted(OTHER, WANTED)),
            command(0, other + ", partialTxn: true"),
            command(0, other) + ", prevOpTime: {ts: Timestamp(3, 1)}");

    assertThat(seconds()).containsExactly(2L, 3L, 4L);
    assertThat(kept)
        .map(it -> it.getDocument("o").getArray("applyOps").size())
        .containsExactly(1, 0, 0);
    assertThat(kept.getFirst().toJson()).contains("shop.orders");
  }

  @Test
  void restoredDataServesOnlyASelectionThatIsNoWider() {
    CollectionSelection restored = selection("*", "carts");

    assertThat(List.of(restored, selection("orders"), selection("*", "carts", "visits")))
        .allMatch(restored::covers);
    assertThat(List.of(selection("*"), selection("carts"))).noneMatch(restored::covers);
    assertThat(selection("orders").covers(restored)).isFalse();
  }

  /** The entries get the seconds 1, 2, and so on. */
  private OpTime filter(String... entries) throws InterruptedException {
    LaterEntries archive =
        (_, to) -> {
          for (int i = 0; i < entries.length; i++) {
            to.accept(
                RawBsonDocument.parse("{%s, ts: Timestamp(%d, 1)}".formatted(entries[i], i + 1)));
          }
          return new OpTime(0, entries.length, 1);
        };
    return new RestoreScope(Optional.of(selection("orders")), true)
        .filter(archive, (_, index) -> deferred.add(index.getString("name").getValue()))
        .read(OpTime.NONE, kept::add);
  }

  private List<Long> seconds() {
    return kept.stream().map(it -> Entries.position(it).seconds()).toList();
  }

  private static CollectionSelection selection(String collection, String... excluded) {
    CollectionName name = new CollectionName("shop", collection);
    return new CollectionSelection(name, name, false, List.of(excluded));
  }

  private static String insert(String namespace, int collection) {
    return "op: 'i', ns: '%s', ui: %s, o: {_id: 1}".formatted(namespace, uuid(collection));
  }

  private static String command(int collection, String fields) {
    return "op: 'c', ns: 'shop.$cmd', ui: %s, o: {%s}".formatted(uuid(collection), fields);
  }

  private static String uuid(int number) {
    return "{$uuid: '%s'}".formatted(new UUID(0, number));
  }

  private static String build(String step, int index) {
    return command(
        1,
        "%sIndexBuild: 'orders', indexBuildUUID: %s, indexes: [{name: 'i%d'}]"
            .formatted(step, uuid(index), index));
  }
}
