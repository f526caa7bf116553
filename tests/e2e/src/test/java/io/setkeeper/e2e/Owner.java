package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.setkeeper.e2e.Job.Step;
import io.setkeeper.e2e.history.Client;
import io.setkeeper.e2e.history.Event;
import io.setkeeper.e2e.history.Operation;
import io.setkeeper.fixture.Mongods;
import io.setkeeper.fixture.Seen;
import io.setkeeper.fixture.TestSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.bson.Document;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The owner of the reference set, who carries out each {@link Operation} as the manual says. */
final class Owner {
  private static final String WHERE = " -n shop --context prod";

  /** Shorter than the default, because the faults are. */
  private static final String PATIENCE = " --timeout 3m";

  /** For how long {@code rotate password --finish} remembers a client of the previous user. */
  private static final Duration CLIENTS_ARE_REMEMBERED = Duration.ofSeconds(17);

  private final ReferenceSet shop;
  private final TestSet set;
  private final Recording recording;
  private volatile boolean isUpgraded;

  Owner(ReferenceSet shop, Recording recording) {
    this.shop = shop;
    this.set = shop.members();
    this.recording = recording;
  }

  /**
   * Returns the steps of an operation, for the set as it is now.
   *
   * @param pick chooses the arguments
   */
  List<Step> steps(Operation operation, int pick) {
    StatefulSetSpec spec = set.statefulSet().require().getSpec();
    return switch (operation) {
      case SCALE -> {
        int replicas = 3 + (spec.getReplicas() - 3 + 1 + pick % 2) % 3;
        yield List.of(
            type("setkeeper scale statefulset/shop --replicas " + replicas + WHERE + " -f shop"));
      }
      case RESTART -> List.of(type("kubectl rollout restart statefulset/shop -n shop"));
      case CHOOSE_PRIMARY -> List.of(type(choosePrimary(pick % 3)));
      case UPGRADE -> upgrade(pick % 3);
      case EXPAND_VOLUMES -> List.of(editing("resize statefulset/shop --storage " + larger(spec)));
      case NEW_VOLUMES ->
          List.of(editing("resize statefulset/shop --new-volumes --storage " + larger(spec)));
      case REPLACE -> {
        String how = pick / 60 % 3 == 0 ? " --initial-sync" : "";
        yield List.of(setkeeper("replace pod/shop-" + pick % spec.getReplicas() + how));
      }
      case SPREAD -> List.of(setkeeper("spread statefulset/shop"));
      case ROTATE_KEY_FILE -> List.of(editing("rotate key-file statefulset/shop"));
      case ROTATE_SIDECARS_PASSWORD -> List.of(editing("rotate password statefulset/shop"));
      case ROTATE_APPLICATIONS_PASSWORD -> rotateTheApplicationsPassword();
      case ROTATE_CERTIFICATES -> List.of(editing("rotate certificates statefulset/shop"));
      case BACK_UP -> List.of(setkeeper("backup now"));
      case UNDO -> undoAnUpdate("orders_" + pick);
      case RESTORE_COLLECTION -> restoreTheLists("lists_" + pick, restorableSecond(pick));
      case RESTORE_NEW_SET -> restoreANewSet(restorableSecond(pick));
      case RESTORE_IN_PLACE -> restoreInPlace(restorableSecond(pick));
    };
  }

  private static Step type(String line) {
    return new Step.Command(() -> line);
  }

  private static Step setkeeper(String words) {
    return type("setkeeper " + words + WHERE + PATIENCE);
  }

  private static Step editing(String words) {
    return setkeeper(words + " -f shop");
  }

  private static Step then(Runnable action) {
    return new Step.Action(_ -> action.run());
  }

  private static String choosePrimary(int ordinal) {
    List<String> changes =
        IntStream.range(0, 3)
            .mapToObj(
                i -> "setkeeper.io/member-" + i + (i == ordinal ? "='{\"priority\": 2}'" : "-"))
            .toList();
    return "kubectl annotate --overwrite -n shop statefulset/shop " + String.join(" ", changes);
  }

  private static String larger(StatefulSetSpec spec) {
    Quantity size =
        Objects.requireNonNull(
            spec.getVolumeClaimTemplates()
                .getFirst()
                .getSpec()
                .getResources()
                .getRequests()
                .get("storage"));
    return (size.getNumericalAmount().longValue() >> 30) + 1 + "Gi";
  }

  /** An upgrade is finished, rolled back, or left undecided until the next one. */
  private List<Step> upgrade(int ending) {
    String next = set.target().releaseImages().getLast().replaceFirst(".*:", "");
    Step upgrade = editing("upgrade statefulset/shop --to " + next);
    if (ending == 0 || isUpgraded) {
      return List.of(
          upgrade, editing("upgrade statefulset/shop --finish"), then(() -> isUpgraded = true));
    }
    return ending == 1
        ? List.of(upgrade, editing("upgrade statefulset/shop --back"))
        : List.of(upgrade);
  }

  private List<Step> rotateTheApplicationsPassword() {
    String rotate = "rotate password statefulset/shop --user shop-app";
    return List.of(
        editing(rotate),
        then(() -> {
          recording.reconnect(shop.binding());
          recording.awaitWrites();
          recording.awaitWritesAfter(Instant.now().plus(CLIENTS_ARE_REMEMBERED).toEpochMilli());
        }),
        editing(rotate + " --finish"));
  }

  /** The accident and a later write precede the round's faults. */
  private List<Step> undoAnUpdate(String name) {
    MongoCollection<Document> orders = shop.database("shop").getCollection(name);
    orders.insertMany(
        IntStream.range(0, 5000)
            .mapToObj(it -> new Document("_id", it).append("total", it))
            .toList());
    orders.updateMany(Filters.empty(), Updates.set("total", -1));
    orders.updateOne(Filters.eq(7), Updates.set("note", "later"));
    long rewinds = recording.history().all(Event.Rewind.class).count();
    String log =
        TestSet.patiently("the update in the log")
            .until(
                () ->
                    set.clusterCli()
                        .run("backup", "log", "--since=5m", "--collection=shop." + name)
                        .out(),
                it -> it.matches("(?s).*5,000 documents updated.*setkeeper undo.*"));
    String event = log.replaceFirst("(?s).*setkeeper undo (\\S+).*", "$1");
    return List.of(
        type("setkeeper undo " + event + WHERE + " --yes"),
        then(() -> {
          // An in-place restore of the same round has taken the orders away.
          if (recording.history().all(Event.Rewind.class).count() == rewinds) {
            TestSet.patiently("the orders as they were")
                .ignoreExceptions()
                .untilAsserted(() -> {
                  MongoCollection<Document> now = shop.database("shop").getCollection(name);
                  assertThat(
                          now.countDocuments(Document.parse("{$expr: {$eq: ['$_id', '$total']}}")))
                      .isEqualTo(5000);
                  assertThat(now.countDocuments(Filters.eq("note", "later"))).isOne();
                });
          }
        }));
  }

  private List<Step> restoreTheLists(String name, LongSupplier second) {
    return List.of(
        restore("--collection shop.lists --as shop." + name, second),
        then(() -> record(second.getAsLong(), "in shop." + name, read(set, name))));
  }

  /** Returns the steps that restore a second as a new set, record its lists, and delete it. */
  List<Step> restoreANewSet(LongSupplier second) {
    return List.of(
        restore("--replicas 1", second),
        new Step.Action(said -> {
          String namespace =
              said.replaceFirst("(?s).*(%s-\\d{8}-\\d{6}).*".formatted(set.name()), "$1");
          TestSet found = TestSet.existing(set.target(), namespace, set.name());
          try (TestSet restored = ReferenceSet.of(found).members()) {
            record(second.getAsLong(), "in a restored set", read(restored, "lists"));
          }
        }));
  }

  /** The writes that the restore undoes are checked before it begins. */
  private List<Step> restoreInPlace(LongSupplier second) {
    long start = System.currentTimeMillis();
    Map<String, List<Long>> lists = read(set, "lists");
    recording.add(
        new Event.Copy(start, System.currentTimeMillis(), "before an in-place restore", lists));
    return List.of(
        restore("--in-place --yes", second),
        then(() -> {
          long time = TestSet.patiently("the PVCs").until(this::lastSwitch, Objects::nonNull);
          recording.add(new Event.Rewind(time, endOf(second.getAsLong())));
          recording.discardResumeToken();
        }),
        setkeeper("restore --in-place --finish"));
  }

  /**
   * The switch creates the PVCs while no member runs. Their times are whole seconds, and no member
   * starts within one.
   */
  private long lastSwitch() {
    return set.pvcs().stream()
        .filter(it -> it.getMetadata().getName().matches("data-shop-0(-previous-.*)?"))
        .mapToLong(it -> Instant.parse(it.getMetadata().getCreationTimestamp()).getEpochSecond())
        .map(Owner::endOf)
        .min()
        .orElseThrow();
  }

  private static Step restore(String options, LongSupplier second) {
    return new Step.Command(
        () -> "setkeeper restore %s --to @%d%s".formatted(options, second.getAsLong(), WHERE));
  }

  /** One of the seconds that {@code status} offers when it is first asked for, with some writes. */
  private LongSupplier restorableSecond(int pick) {
    AtomicLong chosen = new AtomicLong();
    return () -> {
      if (chosen.get() == 0) {
        long first = recording.history().acknowledged().findFirst().orElseThrow().end() / 1000;
        JsonNode window =
            TestSet.patiently("a restorable time")
                .until(this::restorable, it -> it.path("to").asLong(0) >= first);
        long from = Math.max(window.path("from").asLong(), first);
        chosen.set(from + pick % (window.path("to").asLong() - from + 1));
      }
      return chosen.get();
    };
  }

  /** Has no times before the first base backup, or if a fault keeps the CLI from answering. */
  private JsonNode restorable() {
    String status = set.clusterCli().run("status", "-o", "json").out();
    return JsonMapper.shared().readTree(status).at("/backup/restorable");
  }

  private void record(long second, String where, Map<String, List<Long>> lists) {
    String what = "%s of %s".formatted(where, Instant.ofEpochSecond(second));
    recording.add(new Event.Copy(endOf(second), endOf(second), what, lists));
  }

  private static long endOf(long second) {
    return second * 1000 + 999;
  }

  /**
   * Reads one snapshot of a collection on the primary, with all writes that a majority has
   * acknowledged. Each attempt has new connections, because a fault or a rotation can break them.
   */
  private static Map<String, List<Long>> read(TestSet from, String collection) {
    return TestSet.patiently("the collection " + collection)
        .ignoreExceptionsMatching(
            it -> it instanceof MongoException || it instanceof KubernetesClientException)
        .until(() -> tryToRead(from, collection), Optional::isPresent)
        .orElseThrow();
  }

  private static Optional<Map<String, List<Long>>> tryToRead(TestSet from, String collection) {
    try (Mongods mongods = from.mongods().copy()) {
      return from.pods().stream()
          .filter(pod -> mongods.ask(pod).filter(Seen::writable).isPresent())
          .findFirst()
          .map(pod -> mongods.database(pod, "shop").getCollection(collection))
          .map(it -> Client.byKey(it.withReadConcern(ReadConcern.SNAPSHOT).find()));
    }
  }
}
