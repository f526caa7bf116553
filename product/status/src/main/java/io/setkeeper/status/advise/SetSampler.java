package io.setkeeper.status.advise;

import static java.util.stream.Collectors.toMap;

import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.mongodb.vitals.WorkloadProbe;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.SetReader;
import io.setkeeper.status.advise.query.IndexAdvisor;
import io.setkeeper.status.advise.query.SlowLog;
import io.setkeeper.status.problem.CredentialsProblem;
import io.setkeeper.system.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The reader of one StatefulSet's sample. It samples all servers while it streams their logs, and
 * reads the collections afterwards, so that this work is not in the samples.
 *
 * @param specs the server of each pod that exists, by the pod's name
 */
record SetSampler(Probes probes, AdviceCommands commands, Map<String, MongodSpec> specs) {
  private static final int SAMPLES = 3;
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration SLOW = Duration.ofSeconds(1);

  private record Sampled(Snapshot snapshot, List<ServerSample> servers) {}

  /** Routers have no data, and the shards log their operations. */
  SetSample routers(List<Pod> pods) {
    List<ServerSample> servers = Parallel.map(pods, it -> counters(it, Duration.ZERO));
    return new SetSample(
        commands, 0, servers, Map.of(), List.of(), Map.of(), probes.unread(), probes.notes());
  }

  SetSample members(MongoSet set, SetReader reader, MemberLogs logs, List<JsonNode> pods) {
    set.podNames().stream()
        .filter(it -> !specs.containsKey(it))
        .forEach(it -> probes.missed(it, "the server", "its pod does not exist"));
    Map<String, Optional<SlowLog>> ofPods = new ConcurrentHashMap<>();
    Sampled sampled =
        Parallel.both(
            () -> sample(set, reader),
            () -> Parallel.map(pods, it -> Map.entry(Json.name(it), logs.ofPod(it))),
            (result, read) -> {
              read.forEach(it -> ofPods.put(it.getKey(), it.getValue()));
              return result;
            });
    Snapshot snapshot = sampled.snapshot();
    Map<String, Pod> byName = snapshot.pods().stream().collect(toMap(Pod::name, it -> it));
    List<ServerSample> answering =
        sampled.servers().stream()
            .filter(it -> !it.statuses().isEmpty())
            .sorted(Comparator.comparing(it -> !it.isPrimary()))
            .toList();
    Function<ServerSample, Pod> podOf = it -> Objects.requireNonNull(byName.get(it.pod()));

    Map<String, SlowLog> slow = new ConcurrentHashMap<>();
    ofPods.forEach((pod, log) -> log.ifPresent(it -> slow.put(pod, it)));
    var _ =
        Parallel.map(
            answering,
            it -> {
              JsonNode status = it.load().after();
              Instant now = Instant.parse(Json.text(status, "localTime", "$date"));
              Instant started = now.minusMillis(Json.number(status, 0, "uptimeMillis"));
              Optional<SlowLog> ofPod = ofPods.getOrDefault(it.pod(), Optional.empty());
              SlowLog log = logs.orGetLog(podOf.apply(it), ofPod, started);
              SlowLog running = SlowLog.running(it.operations(), it.pod(), SLOW, now);
              slow.put(it.pod(), SlowLog.merge(List.of(log, running)));
              return it;
            });

    Set<String> first = IndexAdvisor.namespaces(SlowLog.merge(slow.values()).shapes());
    List<CollectionSampler.Result> stored =
        Parallel.map(
            answering,
            it ->
                new CollectionSampler(probes, podOf.apply(it))
                    .read(first, it.equals(answering.getFirst()), !commands.shard().isEmpty()));
    return new SetSample(
        commands,
        snapshot.ownMongod() instanceof Mongod.InSet in
            ? (int) in.config().members().stream().filter(it -> !it.arbiterOnly()).count()
            : -1,
        sampled.servers(),
        slow,
        stored.stream().flatMap(it -> it.collections().stream()).toList(),
        stored.stream().collect(toMap(it -> it.pod(), it -> it.space())),
        probes.unread(),
        probes.notes());
  }

  private Sampled sample(MongoSet set, SetReader reader) {
    Snapshot snapshot = reader.snapshot();
    List<ServerSample> servers = new ArrayList<>();
    List<Pod> serving = new ArrayList<>();
    for (Pod pod : snapshot.pods()) {
      Mongod mongod = snapshot.mongod(pod.name());
      MemberState state = mongod instanceof Mongod.InSet in ? in.state() : MemberState.REMOVED;
      if (state == MemberState.PRIMARY || state == MemberState.SECONDARY) {
        serving.add(pod);
      } else if (reader.lacksCredentials()) {
        String remedy = CredentialsProblem.of(set).remedy();
        probes.missed(pod.name(), "the server", "it requires authentication", remedy);
      } else if (state != MemberState.ARBITER) {
        String why = mongod instanceof Mongod.Unknown it ? it.why() : "it serves no clients";
        probes.missed(pod.name(), "the server", why);
        servers.add(unsampled(pod));
      }
    }
    servers.addAll(Parallel.map(serving, pod -> member(pod, lag(snapshot, pod))));
    return new Sampled(snapshot, servers);
  }

  /** The primary learns of the secondaries' progress at once, and they of its only by heartbeat. */
  private static Duration lag(Snapshot snapshot, Pod pod) {
    if (!(snapshot.ownMongod() instanceof Mongod.InSet primary && primary.writable())
        || !(snapshot.mongod(pod.name()) instanceof Mongod.InSet member)) {
      return Duration.ZERO;
    }
    long behind =
        primary
            .peer(member.selfId())
            .map(it -> it.applied().secondsBehind(primary.applied()))
            .orElse(0L);
    return Duration.ofSeconds(behind - member.self().map(it -> it.delaySecs()).orElse(0L));
  }

  private ServerSample member(Pod pod, Duration lag) {
    ServerSample server = counters(pod, lag);
    if (server.statuses().isEmpty()) {
      return server;
    }
    probes
        .one(pod, "the threshold for slow operations", WorkloadProbe::slowThreshold)
        .filter(it -> it.path("slowms").asLong(0) > 100 || it.path("sampleRate").asDouble(1) < 1)
        .map(it ->
            "mongod logs fewer slow operations than by default: slowms is %s, sampleRate %s"
                .formatted(it.path("slowms"), it.path("sampleRate")))
        .ifPresent(probes::note);
    return server.withOperations(probes.many(pod, "the operations", WorkloadProbe::operations));
  }

  private ServerSample counters(Pod pod, Duration lag) {
    List<JsonNode> statuses = new ArrayList<>();
    for (int i = 0; i < SAMPLES && statuses.size() == i; i++) {
      if (i > 0) {
        LockSupport.parkNanos(INTERVAL.toNanos());
      }
      probes.one(pod, "the counters", WorkloadProbe::status).ifPresent(statuses::add);
    }
    ServerSample server = unsampled(pod).withLag(lag).withStatuses(statuses);
    if (statuses.isEmpty()) {
      return server;
    }
    Load load = server.load();
    return server
        .withHost(probes.one(pod, "the cores", WorkloadProbe::host).orElse(server.host()))
        .withClients(
            2 * load.connections() > load.maxConnections()
                ? probes.many(pod, "the clients", WorkloadProbe::clients)
                : List.of());
  }

  private ServerSample unsampled(Pod pod) {
    Optional<MongodSpec> spec = Optional.ofNullable(specs.get(pod.name()));
    JsonNode none = MissingNode.getInstance();
    return new ServerSample(
        pod.name(),
        commands,
        List.of(),
        none,
        spec.map(it -> it.container().tree().path("resources")).orElse(none),
        spec.filter(it -> it.has("--wiredTigerCacheSizeGB")).isPresent(),
        Duration.ZERO,
        pod.condition().filter(it -> it.kind() == MemberCondition.Kind.NO_CONNECTIONS).isPresent(),
        List.of(),
        List.of());
  }
}
