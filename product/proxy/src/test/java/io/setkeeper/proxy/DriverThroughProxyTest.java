package io.setkeeper.proxy;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.connection.ServerDescription;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The official Java driver against proxies. It knows only the proxies' addresses. */
class DriverThroughProxyTest {
  private static final int FIRST_PORT = 27317;

  private final FakeSet set = new FakeSet();
  private final List<FakeMember> members = new ArrayList<>();
  private final ReplicaSetProxy proxies = new ReplicaSetProxy(FIRST_PORT, Map.of());

  @BeforeEach
  void threeMembers() throws IOException {
    for (int i = 0; i < 3; i++) {
      members.add(new FakeMember(name(i), set));
    }
    openProxies();
    set.become(names(), name(0));
  }

  @AfterEach
  void close() throws IOException {
    proxies.close();
    for (FakeMember member : members) {
      member.close();
    }
  }

  @Test
  void theDriverSeesThreeMembersAtTheirProxies() {
    try (MongoClient client = client("")) {
      await().atMost(1, MINUTES).until(() -> seen(client), proxyAddresses()::equals);

      assertThat(primarySeen(client)).isEqualTo(proxyOf(0));
    }
  }

  @Test
  void theDriverFollowsAFailoverThroughTheProxies() {
    try (MongoClient client = client("")) {
      insert(client);
      set.become(names(), name(2));
      await().atMost(1, MINUTES).until(() -> primarySeen(client), proxyOf(2)::equals);
      insert(client);

      assertThat(members).extracting(FakeMember::inserts).containsExactly(1, 0, 1);
    }
  }

  @Test
  void theDriverFollowsMembersThatComeAndGo() throws IOException {
    try (MongoClient client = client("")) {
      insert(client);
      members.add(new FakeMember(name(3), set));
      openProxies();
      set.become(names(), name(0));
      await().atMost(1, MINUTES).until(() -> seen(client), proxyAddresses()::equals);

      members.remove(0).close();
      openProxies();
      set.become(names(), name(3));
      await().atMost(1, MINUTES).until(() -> seen(client), proxyAddresses()::equals);
      insert(client);

      assertThat(members.getLast().inserts()).isEqualTo(1);
    }
  }

  @Test
  void noMemberIsOfferedCompression() {
    try (MongoClient client = client("&compressors=zlib")) {
      insert(client);
      await().atMost(1, MINUTES).until(() -> seen(client), proxyAddresses()::equals);
    }
    assertThat(members)
        .allSatisfy(member ->
            assertThat(member.hellos())
                .isNotEmpty()
                .allSatisfy(hello -> assertThat(hello.keySet()).doesNotContain("compression")));
  }

  private void openProxies() throws IOException {
    Map<MemberAddress, Upstream> upstreams = new HashMap<>();
    members.forEach(member -> upstreams.put(member.address(), member.upstream()));
    proxies.update(upstreams);
  }

  private MongoClient client(String more) {
    return MongoClients.create(ConnectionString.outside("rs0", proxies.ports()) + more);
  }

  private static void insert(MongoClient client) {
    MongoCollection<Document> collection = client.getDatabase("test").getCollection("c");
    collection.insertOne(new Document("big", "x".repeat(100_000)));
  }

  private static Set<String> seen(MongoClient client) {
    return client.getClusterDescription().getServerDescriptions().stream()
        .filter(ServerDescription::isOk)
        .map(server -> server.getAddress().toString())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String primarySeen(MongoClient client) {
    return client.getClusterDescription().getServerDescriptions().stream()
        .filter(ServerDescription::isPrimary)
        .map(server -> server.getAddress().toString())
        .findFirst()
        .orElse("none");
  }

  private Set<String> proxyAddresses() {
    return proxies.ports().values().stream()
        .map(port -> "127.0.0.1:" + port)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private String proxyOf(int ordinal) {
    return "127.0.0.1:" + proxies.ports().get(MemberAddress.parse(name(ordinal)).orElseThrow());
  }

  private List<String> names() {
    return members.stream().map(member -> member.address().toString()).toList();
  }

  private static String name(int ordinal) {
    return "mongo-" + ordinal + ".mongo.default.svc.cluster.local:27017";
  }
}
