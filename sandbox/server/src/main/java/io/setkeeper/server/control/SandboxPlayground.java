package io.setkeeper.server.control;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.remote.connect.ClientUri;
import io.setkeeper.server.SandboxTarget;
import io.setkeeper.server.ServerProcess;
import io.setkeeper.server.StateDirectory;
import io.setkeeper.status.overview.Overview;
import io.setkeeper.web.Query;
import io.setkeeper.web.Site;
import io.setkeeper.web.WebApi;
import io.setkeeper.web.WebJson;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The actions of the web UI in a sandbox. Closing it stops its writers, reconnects all members, and
 * reverts their timeouts.
 */
public final class SandboxPlayground implements WebApi.Playground {
  private static final int MOST_MEMBERS = 50;

  private final StateDirectory directory;
  private final Site sandbox;
  private final Map<Ref, Faults> faults = new ConcurrentHashMap<>();
  private final Map<Ref, LatencyWriter> writers = new ConcurrentHashMap<>();
  private final Map<Ref, MongoSet> shortened = new ConcurrentHashMap<>();

  private SandboxPlayground(StateDirectory directory, Site sandbox) {
    this.directory = directory;
    this.sandbox = sandbox;
  }

  /** The web UI's API for a sandbox. */
  public static WebApi api(StateDirectory directory, Site.Settings settings) {
    Supplier<Kube> open =
        () -> {
          var _ = ServerProcess.require(directory);
          return Kube.open(directory.kubeconfig());
        };
    Site site =
        Site.of("Sandbox", new SandboxTarget(directory, Environment.ofProcess()), open, settings);
    return WebApi.ofSandbox(site, new SandboxPlayground(directory, site));
  }

  @Override
  public ObjectNode state(Ref set, Instant now) {
    writers.values().removeIf(it -> !it.isRunning());
    return json(
        now,
        Optional.ofNullable(faults.get(set)).map(Faults::frozen).orElse(List.of()),
        Optional.ofNullable(writers.get(set)).map(writer -> writer.report(now)));
  }

  /** The playground of a set. */
  public static ObjectNode json(
      Instant now, List<String> cutOff, Optional<LatencyWriter.Report> writer) {
    ObjectNode json =
        new WebJson(now, true)
            .answer()
            .put("collection", LatencyWriter.DATABASE + "." + LatencyWriter.COLLECTION);
    cutOff.forEach(json.putArray("cutOff")::add);
    writer.ifPresent(report -> put(json.putObject("writer"), now, report));
    return json;
  }

  private static void put(ObjectNode json, Instant now, LatencyWriter.Report report) {
    json.put("acknowledged", report.acknowledged()).put("error", report.error());
    json.put("waitingMillis", report.waiting().toMillis());
    ArrayNode ages = json.putArray("ages");
    ArrayNode millis = json.putArray("millis");
    for (LatencyWriter.Write write : report.writes()) {
      ages.add(Duration.between(write.ended(), now).toMillis() / 1e3);
      millis.add(write.took().toNanos() / 1e6);
    }
  }

  @Override
  public String act(Query query) {
    Ref ref = query.statefulSet();
    return sandbox.with(at ->
        act(
            at,
            MongoSet.choose(
                at.kube(), ref.namespace(), Optional.of(ref.name()), "Create one: setkeeper up"),
            query));
  }

  private String act(Overview at, MongoSet set, Query query) {
    Faults pods =
        faults.computeIfAbsent(set.ref(), _ -> new Faults(() -> sandbox.with(Overview::kube), set));
    String action = query.get("action");
    return switch (action) {
      case "kill" ->
          "Killed the mongod of %s. The node starts it again.".formatted(apply(pods::crash, query));
      case "delete" ->
          "Deleted %s. A primary steps down before it stops."
              .formatted(apply(pods::restart, query));
      case "cut-off" -> cutOff(at, set, pods, query);
      case "reconnect" -> "Reconnected %s. It catches up.".formatted(apply(pods::thaw, query));
      case "add-pod" -> scale(at, set, set.replicas() + 1);
      case "remove-pod" -> scale(at, set, set.replicas() - 1);
      case "start-writer" -> {
        ProcessHandle server = ServerProcess.require(directory).process();
        writers.computeIfAbsent(set.ref(), _ -> LatencyWriter.start(uri(at, set), server));
        yield "The writer is running. Now kill the primary.";
      }
      case "stop-writer" -> {
        Optional.ofNullable(writers.remove(set.ref())).ifPresent(LatencyWriter::close);
        yield "The writer has stopped. Its document stays.";
      }
      default ->
          throw new CommandException(
              "There is no action '%s'".formatted(action), "Reload the page");
    };
  }

  private String cutOff(Overview at, MongoSet set, Faults pods, Query query) {
    shortened.put(set.ref(), set);
    // A frozen member would delay each reading, and the set has its timeouts by then.
    Optional<Duration> timeout =
        pods.frozen().isEmpty() ? new ProductionTimeouts(at, set).apply() : Optional.empty();
    return "Cut off %s. The others notice after the election timeout%s."
        .formatted(
            apply(pods::freeze, query),
            timeout.map(it -> " of %d s".formatted(it.toSeconds())).orElse(""));
  }

  private static String apply(Consumer<String> fault, Query query) {
    String pod = query.get("pod");
    fault.accept(pod);
    return pod;
  }

  private static String scale(Overview at, MongoSet set, int replicas) {
    if (replicas < 1 || replicas > MOST_MEMBERS) {
      throw new CommandException(
          "A replica set has 1 to 50 members, not " + replicas, "Choose a number in that range");
    }
    at.kube().scale(set.ref(), replicas);
    return "Scaled to %d. The members follow the pods.".formatted(replicas);
  }

  private static String uri(Overview at, MongoSet set) {
    if (ShardedCluster.of(at.kube(), set).isPresent()) {
      throw new CommandException(
          "%s is a part of a sharded cluster, and the writer would bypass its routers"
              .formatted(set.name()),
          "Write through them: setkeeper uri");
    }
    String uri =
        at.runtime()
            .connection(set, set.pods(at.kube()).stream().map(Json::name).toList())
            .orElseThrow(
                () -> new CommandException("No pod of the set can be reached yet", "Wait for one"));
    return at.runtime()
        .access(set, at::given)
        .credentials()
        .filter(credentials -> !credentials.isCertificate())
        .map(credentials -> ClientUri.withCredentials(uri, credentials))
        .orElse(uri);
  }

  @Override
  public synchronized void close() {
    writers.values().forEach(LatencyWriter::close);
    faults.values().forEach(Faults::thawAll);
    try {
      shortened
          .values()
          .forEach(set -> new ProductionTimeouts(sandbox.with(at -> at), set).revert());
    } catch (CommandException | ApiException stopped) {
      // The annotation stays until a later web UI reverts it.
    }
    shortened.clear();
  }
}
