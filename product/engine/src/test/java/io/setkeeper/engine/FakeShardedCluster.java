package io.setkeeper.engine;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.kubernetes.SetScopes;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.testkit.MongoWire;
import io.setkeeper.testkit.TcpServer;
import java.io.IOException;
import java.net.Socket;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import tools.jackson.databind.node.ObjectNode;

/**
 * The sharded cluster {@code db} in a {@link ProcedureFixture}, whose servers speak MongoDB's wire
 * protocol. Each part is a {@link FakeSet} with one pod.
 */
public final class FakeShardedCluster implements AutoCloseable {
  private static final String ID = "65aa00000000000000000001";

  /** The new StatefulSets, new templates and writing commands, each after its StatefulSet. */
  public final List<String> changes = new CopyOnWriteArrayList<>();

  /** The replica sets that the config servers know as shards. */
  public final List<String> shards = new CopyOnWriteArrayList<>();

  /** Replies that replace the usual ones, by StatefulSet and command: {@code db-router ping}. */
  public final Map<String, String> replies = new ConcurrentHashMap<>();

  public volatile boolean isBalancing = true;

  private final ProcedureFixture fixture = new ProcedureFixture();
  private final List<TcpServer> servers = new CopyOnWriteArrayList<>();
  private final List<String> databases = new CopyOnWriteArrayList<>();
  private volatile String features = "7.0";

  /** Starts without StatefulSets. */
  public FakeShardedCluster() {
    fixture.api().reacting((_, _) -> fixture.controller().settle());
    fixture
        .objects()
        .after(
            "create statefulsets",
            set -> {
              start(Json.name(set));
              changes.add(Json.name(set) + " created");
            });
  }

  /** Adds config servers, a shard and a router. */
  public FakeShardedCluster complete() {
    add("db-config", "mongod --replSet db-config --configsvr");
    add("db-shard", "mongod --replSet db-shard --shardsvr");
    add("db-router", "mongos --configdb db-config/db-config-0:27017");
    shards.add("db-shard");
    return this;
  }

  /**
   * Adds a StatefulSet of MongoDB 7.0. It has the cluster's label if the command gives it a role.
   */
  public void add(String name, String command) {
    FakeSet set = new FakeSet(fixture, name, 1).withPvcs("1Gi");
    set.mongod().put("image", "mongo:7.0").putObject("readinessProbe");
    set.command(command);
    if (PodTemplate.of(set.statefulSet).role().isPresent()) {
      set.statefulSet.withObject("/metadata/labels").put(Labels.CLUSTER, "db");
    }
    start(name);
  }

  public ProcedureFixture fixture() {
    return fixture;
  }

  public OperationTarget target(String name) {
    return new OperationTarget(
        fixture.kube(),
        new Loopback(),
        MongoSet.of(statefulSet(name)).orElseThrow(),
        () -> MongodAccess.OPEN,
        InstantSource.system());
  }

  public OperationTarget target() {
    OperationTarget config = target("db-config");
    ShardedCluster cluster = ShardedCluster.find(fixture.kube(), "shop", "db").orElseThrow();
    return config.of(new MongoDeployment.Sharded(config.kube(), config.runtime(), cluster));
  }

  public Map<String, String> annotations(String name) {
    return Fields.strings(statefulSet(name), "metadata", "annotations");
  }

  /** A stored StatefulSet. */
  public ObjectNode statefulSet(String name) {
    return fixture.objects().get(path(name));
  }

  private static String path(String name) {
    return Ref.to(Kind.STATEFUL_SET, "shop", name).path();
  }

  /** The container of mongod or mongos. */
  public ObjectNode server(String name) {
    return statefulSet(name).withObject("/spec/template/spec/containers/0");
  }

  /** Starts the server of a new StatefulSet, and stores what its sidecar would. */
  private void start(String name) {
    server(name)
        .putArray("env")
        .addObject()
        .put("name", "MONGO_PORT")
        .put("value", Integer.toString(listen(name)));
    fixture
        .api()
        .has(
            "/api/v1/namespaces/shop/configmaps/" + name + "-setkeeper",
            """
            {"metadata": {"name": "%s-setkeeper"},
             "data": {"state": "initiated", "replicaSetId": "%s", "highestId": "0", "configsFrom": "1"}}
            """
                .formatted(name, ID));
    fixture
        .objects()
        .after(
            "PATCH " + path(name),
            patch -> {
              if (patch.has("spec")) {
                changes.add(name + " " + Json.text(server(name), "image"));
              }
            });
  }

  private int listen(String name) {
    TcpServer server = TcpServer.start(client -> serve(client, name));
    servers.add(server);
    return server.port();
  }

  private void serve(Socket client, String name) throws IOException {
    while (true) {
      MongoWire.Request request = MongoWire.read(client.getInputStream());
      String prepared = replies.get(name + " " + request.command().getFirstKey());
      BsonDocument reply =
          BsonDocument.parse(prepared == null ? answer(name, request.command()) : prepared);
      reply.putIfAbsent("ok", new BsonInt32(1));
      MongoWire.reply(client.getOutputStream(), request, reply);
    }
  }

  private String answer(String name, BsonDocument command) {
    String key = command.getFirstKey();
    String argument = command.get(key) instanceof BsonString text ? text.getValue() : "";
    return switch (key) {
      case "hello", "isMaster", "ismaster" ->
          "{isWritablePrimary: true, ismaster: true, maxWireVersion: 21}";
      case "buildInfo" ->
          "{version: '%s.1'}".formatted(Json.text(server(name), "image").replace("mongo:", ""));
      case "replSetGetStatus" ->
          "{term: 1, members: [{_id: 0, self: true, health: 1, stateStr: 'PRIMARY'}]}";
      case "replSetGetConfig" ->
          """
          {commitmentStatus: true, config: {_id: '%s', term: 1, version: 1,
           members: [{_id: 0, host: '%s'}], settings: {replicaSetId: ObjectId('%s')}}}
          """
              .formatted(
                  name,
                  SetScopes.of(new StatefulSetObject(statefulSet(name))).host(name + "-0"),
                  ID);
      case "find", "aggregate" ->
          "{cursor: {id: 0, firstBatch: %s}}".formatted(documents(argument, command));
      case "listDatabases" -> "{databases: []}";
      case "usersInfo" ->
          "{users: [{user: '%s', db: 'admin', roles: [{role: 'root', db: 'admin'}]}]}"
              .formatted(argument);
      case "getShardMap" -> "{map: {config: 'db-config/db-config-0:27017'}}";
      case "balancerStatus" -> isBalancing ? "{mode: 'full'}" : "{mode: 'off'}";
      default -> {
        execute(name, key, argument);
        yield "{}";
      }
    };
  }

  private List<String> documents(String collection, BsonDocument query) {
    return switch (collection) {
      case "system.version" ->
          query.toJson().contains("featureCompatibilityVersion")
              ? List.of("{_id: 'featureCompatibilityVersion', version: '%s'}".formatted(features))
              : List.of();
      case "version" -> List.of("{clusterId: ObjectId('%s')}".formatted(ID));
      case "shards" ->
          shards.stream()
              .map(it ->
                  "{_id: '%1$s', host: '%1$s/%1$s-0.%1$s.shop.svc.cluster.local:27017'}"
                      .formatted(it))
              .toList();
      case "databases" ->
          databases.stream()
              .map(it -> "{_id: '%s', primary: '%s'}".formatted(it, shards.getFirst()))
              .toList();
      default -> List.of();
    };
  }

  private void execute(String name, String command, String argument) {
    switch (command) {
      case "balancerStart", "balancerStop" -> isBalancing = command.equals("balancerStart");
      case "setFeatureCompatibilityVersion" -> features = argument;
      case "enableSharding" -> databases.add(argument);
      case "updateUser" -> {}
      default -> {
        return;
      }
    }
    changes.add(String.join(" ", name, command, argument).strip());
  }

  @Override
  public void close() {
    fixture.close();
    servers.forEach(TcpServer::close);
  }

  private record Loopback() implements RuntimeTarget {
    @Override
    public CommandException refusal(ApiException e, String permissions) {
      throw e;
    }

    @Override
    public String options(String namespace) {
      return "";
    }

    @Override
    public Environment environment() {
      return Environment.ofProcess();
    }

    @Override
    public String kubectlOptions() {
      return "";
    }

    @Override
    public MongodAccess access(MongoSet set, Supplier<MongodAccess> given) {
      return given.get();
    }

    @Override
    public boolean isLocal() {
      return true;
    }

    @Override
    public Optional<String> domain() {
      return Optional.empty();
    }

    @Override
    public long rssMiB(long pid) {
      return -1;
    }

    @Override
    public Optional<String> connection(MongoSet set, List<String> pods) {
      return Optional.empty();
    }
  }
}
