package io.setkeeper.e2e;

import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.fixture.Mongods;
import io.setkeeper.fixture.TestSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.bson.Document;

/**
 * The old sidecar, as a sequence of its commands. Like cvallance/mongo-k8s-sidecar, it initiates
 * the first pod without a config, renames that member, and adds the others with one vote each. Its
 * Docker image is not available to the tests.
 */
final class OldSidecar {
  private final TestSet set;
  private final Function<Pod, String> address;

  private OldSidecar(TestSet set, Function<Pod, String> address) {
    this.set = set;
    this.address = address;
  }

  /** Creates one that has the variable KUBERNETES_MONGO_SERVICE_NAME. */
  static OldSidecar byNames(TestSet set) {
    return new OldSidecar(
        set,
        pod ->
            "%s.%s.%s.svc.cluster.local:27017"
                .formatted(pod.getMetadata().getName(), set.name(), set.namespace()));
  }

  /** Creates one without that variable. */
  static OldSidecar byAddresses(TestSet set) {
    return new OldSidecar(set, pod -> pod.getStatus().getPodIP() + ":27017");
  }

  /**
   * Forms the set.
   *
   * @param ids the {@code _id} of each pod's member, beginning with 0; an eviction leaves a gap
   */
  void form(List<Integer> ids) {
    Pod first = set.pod(set.name() + "-0");
    Document ignored = set.mongods().run(first, new Document("replSetInitiate", new Document()));
    change(members -> members.getFirst().put("host", address.apply(first)));
    for (int ordinal = 1; ordinal < ids.size(); ordinal++) {
      String host = address.apply(set.pod(set.name() + "-" + ordinal));
      Document member = new Document("_id", ids.get(ordinal)).append("host", host);
      change(members -> add(members, member));
    }
  }

  /** Adds a member, unless the config already has one with its host. */
  static void add(List<Document> members, Document member) {
    if (members.stream()
        .noneMatch(there -> Objects.equals(there.get("host"), member.get("host")))) {
      members.add(member);
    }
  }

  /**
   * Performs one reconfig on the current primary, as a client other than Setkeeper.
   *
   * @param how the change; it may be applied again, because a lost answer does not show whether the
   *     reconfig happened
   */
  void change(Consumer<List<Document>> how) {
    TestSet.patiently("a reconfig of the set")
        .ignoreExceptionsInstanceOf(com.mongodb.MongoException.class)
        .until(() -> {
          Pod primary = set.pod(set.primary());
          Document config =
              set.mongods()
                  .run(primary, new Document("replSetGetConfig", 1))
                  .get("config", Document.class);
          List<Document> members = new ArrayList<>(config.getList("members", Document.class));
          how.accept(members);
          config.put("members", members);
          config.put("version", (int) Mongods.number(config, "version") + 1);
          Document done =
              set.mongods().probe(primary).runCommand(new Document("replSetReconfig", config));
          return Mongods.number(done, "ok") == 1;
        });
  }

  /** Replaces a member's IP with its name, as a user does before the containers are replaced. */
  void rename(Pod pod, String name) {
    String old = address.apply(pod);
    change(members ->
        members.stream()
            .filter(m -> m.getString("host").equals(old))
            .forEach(m -> m.put("host", name)));
  }
}
