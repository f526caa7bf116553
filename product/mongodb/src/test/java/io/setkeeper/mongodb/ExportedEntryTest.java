package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import org.bson.BsonDocument;
import org.junit.jupiter.api.Test;

class ExportedEntryTest {
  @Test
  void aTransactionCountsEachWriteAndKeepsItsTypes() {
    BsonDocument entry =
        BsonDocument.parse(
            """
            {ts: Timestamp(9, 2), t: NumberLong(3), op: 'c', ns: 'admin.$cmd', o: {applyOps: [
              {op: 'i', ns: 'shop.orders', o: {_id: NumberLong(1)}}, {op: 'd', ns: 'shop.carts', o: {_id: 1}},
              {op: 'n', ns: '', o: {}}, {op: 'd', ns: 'config.system.sessions', o: {_id: 1}}]}}\
            """);

    ExportedEntry exported = ExportedEntry.of(entry);

    assertThat(exported.namespaces()).containsExactly("shop.orders", "shop.carts");
    assertThat(BsonDocument.parse(exported.json())).isEqualTo(entry);
  }
}
