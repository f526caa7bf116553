package io.setkeeper.server.seed;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bson.BSONException;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.json.JsonParseException;

/**
 * The options and indexes of a collection, as mongodump writes them. What only old versions of
 * MongoDB accept is converted, as by {@code mongorestore --convertLegacyIndexes}.
 */
record CollectionMetadata(BsonDocument document) {
  private static final BsonInt32 ONE = new BsonInt32(1);

  static CollectionMetadata parse(String text) throws IOException {
    BsonDocument document = new BsonDocument();
    try {
      ExtendedJson.read(new StringReader(text), document::putAll);
      return new CollectionMetadata(document);
    } catch (IOException notJson) {
      try {
        // Old dumps have the shell's notation, such as NumberLong(1).
        return new CollectionMetadata(BsonDocument.parse(text));
      } catch (JsonParseException | BSONException | IllegalArgumentException e) {
        notJson.addSuppressed(e);
        throw notJson;
      }
    }
  }

  /** The options for the command {@code create}. */
  BsonDocument options() {
    BsonDocument options =
        document.isDocument("options")
            ? document.getDocument("options").clone()
            : new BsonDocument();
    options.keySet().removeAll(Set.of("create", "autoIndexId", "usePowerOf2Sizes"));
    return options;
  }

  boolean hasOption(String name) {
    return options().containsKey(name);
  }

  /** The indexes for the command {@code createIndexes}: all that {@code create} does not build. */
  List<BsonDocument> indexes() {
    List<BsonDocument> indexes = new ArrayList<>();
    for (BsonValue listed :
        document.isArray("indexes") ? document.getArray("indexes") : new BsonArray()) {
      BsonDocument index = converted(listed.asDocument());
      boolean isOfId =
          index.getString("name").getValue().equals("_id_") || index.containsKey("clustered");
      // Two keys may be the same after their conversion.
      if (!isOfId && indexes.stream().noneMatch(it -> unnamed(it).equals(unnamed(index)))) {
        indexes.add(index);
      }
    }
    return indexes;
  }

  /** It is text, because the order of a key's fields matters. */
  private static String unnamed(BsonDocument index) {
    return index.clone().append("name", ONE).toJson();
  }

  private BsonDocument converted(BsonDocument listed) {
    BsonDocument index = listed.clone();
    index.keySet().removeAll(Set.of("v", "ns"));
    index.values().removeIf(BsonValue::isNull);
    BsonDocument key = index.getDocument("key");
    key.replaceAll((_, order) -> isValid(order) ? order : ONE);
    if (key.containsValue(new BsonString("2dsphere"))) {
      // Only the first version had no number. Later ones omit documents without the field.
      index.putIfAbsent("2dsphereIndexVersion", ONE);
    }
    if (hasOption("collation")) {
      // An index that names no collation would inherit that of the collection.
      index.putIfAbsent("collation", new BsonDocument("locale", new BsonString("simple")));
    }
    return index;
  }

  /** Before 3.4, every other value in a key meant ascending. */
  private static boolean isValid(BsonValue order) {
    return order.isString()
        ? !order.asString().getValue().isEmpty()
        : order.isNumber() && order.asNumber().doubleValue() != 0;
  }
}
