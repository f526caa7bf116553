package io.setkeeper.e2e;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bson.Document;

/**
 * The documents and the indexes of a database.
 *
 * @param parts each of them by its collection and its {@code _id} or name
 */
record Content(Map<String, Document> parts) {
  static Content of(MongoDatabase database) {
    Content content = new Content(new TreeMap<>());
    for (String name : database.listCollectionNames()) {
      MongoCollection<Document> collection = database.getCollection(name);
      collection.find().forEach(document -> content.put(name, document));
      collection.listIndexes().forEach(index -> content.createIndex(name, index.getString("name")));
    }
    return content;
  }

  void put(String collection, Document document) {
    createIndex(collection, "_id_");
    parts.put(collection + " document " + document.get("_id"), document);
  }

  void createIndex(String collection, String name) {
    parts.put(collection + " index " + name, new Document());
  }

  void drop(String collection) {
    parts.keySet().removeIf(part -> part.startsWith(collection + " "));
  }

  List<String> differences(Content expected) {
    return Stream.concat(parts.keySet().stream(), expected.parts.keySet().stream())
        .distinct()
        .filter(part -> !Objects.equals(parts.get(part), expected.parts.get(part)))
        .map(part -> "%s is %s, not %s".formatted(part, parts.get(part), expected.parts.get(part)))
        .toList();
  }
}
