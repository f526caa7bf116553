package io.setkeeper.rehearsal;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import io.setkeeper.core.users.Principal;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.connect.BackgroundProxies;
import io.setkeeper.remote.connect.ClientCredentials;
import io.setkeeper.remote.connect.ClientUri;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.bson.Document;

/** A driver's client of a copy or of one of its sets, as the sidecars' user, through proxies. */
final class CopyClient implements AutoCloseable {
  /** The prefix of the databases that a rehearsal writes to, and drops afterwards. */
  static final String DATABASE = "setkeeper_rehearsal";

  private final RunningCopy copy;
  private final BackgroundProxies proxies;
  private final String uri;
  private final MongoClient client;

  private CopyClient(RunningCopy copy, BackgroundProxies proxies) {
    this.copy = copy;
    this.proxies = proxies;
    this.uri = proxies.uri();
    this.client = open(uri);
  }

  static CopyClient open(RunningCopy copy, MongoDeployment part) throws InterruptedException {
    return new CopyClient(copy, BackgroundProxies.open(part, copy.access(), copy.timeout()));
  }

  private MongoClient open(String address) {
    MongoClientSettings.Builder settings =
        MongoClientSettings.builder()
            .applyConnectionString(new ConnectionString(address))
            .applicationName("setkeeper-rehearsal")
            .writeConcern(WriteConcern.MAJORITY)
            .applyToServerSettings(it -> it.heartbeatFrequency(2, TimeUnit.SECONDS))
            .applyToSocketSettings(
                it -> it.readTimeout(copy.timeout().toSeconds(), TimeUnit.SECONDS));
    copy.access().credentials().ifPresent(it -> settings.credential(it.forDriver()));
    return MongoClients.create(settings.build());
  }

  MongoClient client() {
    return client;
  }

  Document admin(Document command) {
    return client.getDatabase("admin").runCommand(command);
  }

  /** Asks each member of a replica set directly. */
  <T> List<T> onMembers(Function<MongoClient, T> query) {
    List<T> answers = new ArrayList<>();
    for (String host : new ConnectionString(uri).getHosts()) {
      try (MongoClient member = open("mongodb://%s/?directConnection=true".formatted(host))) {
        answers.add(query.apply(member));
      }
    }
    return answers;
  }

  /** A database for the rehearsal's own writes, on one of the {@link RunningCopy#dataSets}. */
  MongoDatabase databaseOn(MongoSet set) {
    String name = DATABASE + "_" + copy.dataSets().indexOf(set);
    if (copy.deployment().clusterName().isPresent()) {
      Document shard =
          client
              .getDatabase("config")
              .getCollection("shards")
              .find(Filters.regex("host", "^" + Pattern.quote(set.setName() + "/")))
              .first();
      String id = shard == null ? set.setName() : shard.getString("_id");
      var _ = admin(new Document("enableSharding", name).append("primaryShard", id));
    }
    return client.getDatabase(name);
  }

  /** The connection string of the sidecars' user, with the database of a declared one. */
  String adminUri(Optional<Principal> declared) {
    String address = declared.map(it -> ClientUri.withDatabase(uri, it.database())).orElse(uri);
    return copy.access()
        .credentials()
        .filter(it -> !it.isCertificate())
        .map(it -> ClientUri.withCredentials(address, it))
        .orElse(address);
  }

  /** The connection string of a declared user. */
  String uriOf(Credentials user) {
    return ClientUri.withCredentials(ClientCredentials.withDatabaseOf(user, uri), user);
  }

  @Override
  public void close() {
    client.close();
    proxies.close();
  }
}
