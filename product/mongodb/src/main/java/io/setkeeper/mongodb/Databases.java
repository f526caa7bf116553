package io.setkeeper.mongodb;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import java.util.ArrayList;
import java.util.List;

/** The users' databases of a replica set. Only tests may delete them. */
public final class Databases {
  private static final List<String> OF_MONGODB = List.of("admin", "config", "local");

  private Databases() {}

  /** Drops every database that does not belong to MongoDB itself. */
  public static void dropAll(String uri) {
    try (MongoClient client = MongoClients.create(uri)) {
      List<String> names = client.listDatabaseNames().into(new ArrayList<>());
      names.removeAll(OF_MONGODB);
      names.forEach(name -> client.getDatabase(name).drop());
    }
  }
}
