package io.setkeeper.mongodb;

import com.mongodb.MongoSecurityException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import java.util.ArrayList;
import java.util.List;
import org.bson.BsonDocument;
import org.bson.BsonInt32;

/** The users' databases of a replica set. */
public final class Databases {
  private static final List<String> OF_MONGODB = List.of("admin", "config", "local");

  private Databases() {}

  /** Whether a database does not belong to MongoDB itself. */
  public static boolean isOfUser(String name) {
    return !OF_MONGODB.contains(name);
  }

  /** The users' databases. */
  public static List<MongoDatabase> of(MongoClient client) {
    return client.listDatabaseNames().into(new ArrayList<>()).stream()
        .filter(Databases::isOfUser)
        .map(client::getDatabase)
        .toList();
  }

  /** Whether a replica set accepts the credentials in its connection string. */
  public static boolean acceptCredentials(String uri) {
    try (MongoClient client = MongoClients.create(uri)) {
      client.getDatabase("admin").runCommand(new BsonDocument("ping", new BsonInt32(1)));
      return true;
    } catch (MongoSecurityException refused) {
      return false;
    }
  }
}
