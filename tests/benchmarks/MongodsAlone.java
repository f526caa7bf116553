import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCredential;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoDatabase;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bson.Document;

/**
 * The mongods of a {@link ReferenceSet} in another namespace, without Setkeeper's containers,
 * probes and hook. Unlike a {@link BareStatefulSet}, they have authentication and TLS.
 */
record MongodsAlone(ReferenceSet set) {
  /** Creates the pods from the same manifests, and waits until they are ready. */
  void create(String mongodImage) throws Exception {
    set.create(Map.of(), mongodImage, MongodsAlone::removeSetkeeper);
    set.suspendMaintenance();
  }

  static void removeSetkeeper(StatefulSet set) {
    ElectionTimeouts.place(set);
    set.getSpec().setPodManagementPolicy("Parallel");
    PodSpec pod = set.getSpec().getTemplate().getSpec();
    pod.getInitContainers().removeIf(it -> !it.getName().equals("key"));
    pod.getContainers().removeIf(it -> !it.getName().equals("mongo"));
    pod.setTerminationGracePeriodSeconds(1L);
    Container mongod = pod.getContainers().getFirst();
    mongod.setLivenessProbe(null);
    mongod.setLifecycle(null);
  }

  /**
   * Gives them the config and the application's user of the other set.
   *
   * @param secret the other set's mounted connection Secret
   * @return the settings of the application's client
   */
  MongoClientSettings.Builder initiateLike(ReferenceSet other, Path secret) throws Exception {
    String theirs = "." + other.cluster().namespace() + ".svc";
    String ours = "." + set.cluster().namespace() + ".svc";
    String uri = Files.readString(secret.resolve("uri"));
    if (!uri.contains(theirs)) {
      throw new IllegalStateException("the connection string has no host in " + theirs);
    }
    try (MongoClient model = other.connectAsMember("mongo-0");
        MongoClient first = set.connectAsMember("mongo-0")) {
      Document config =
          model
              .getDatabase("admin")
              .runCommand(new Document("replSetGetConfig", 1))
              .get("config", Document.class);
      for (Document member : config.getList("members", Document.class)) {
        member.put("host", member.getString("host").replace(theirs, ours));
      }
      initiate(set.harness(), first, config, new ConnectionString(uri).getCredential());
    }
    Path mount = Files.createTempDirectory(set.directory(), "connection");
    set.writeCa(mount);
    Files.writeString(mount.resolve("uri"), uri.replace(theirs, ours));
    return FailoverSettings.from(mount);
  }

  static void initiate(Harness harness, MongoClient first, Document config, MongoCredential user)
      throws Exception {
    config.remove("term");
    config.put("version", 1);
    config.get("settings", Document.class).remove("replicaSetId");
    MongoDatabase admin = first.getDatabase("admin");
    harness.await(
        "replSetInitiate with " + config.toJson(),
        () -> BareSet.succeeds(admin, new Document("replSetInitiate", config)));
    harness.await(
        "the first member is primary",
        () -> {
          var _ = BareSet.succeeds(admin, new Document("replSetStepUp", 1));
          return admin.runCommand(new Document("hello", 1)).getBoolean("isWritablePrimary");
        });
    Document role = new Document("role", "readWrite").append("db", ReferenceSet.NAME);
    first
        .getDatabase(user.getSource())
        .runCommand(
            new Document("createUser", user.getUserName())
                .append("pwd", new String(user.getPassword()))
                .append("roles", List.of(role))
                .append("writeConcern", new Document("w", 3)));
  }
}
