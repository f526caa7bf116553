package io.setkeeper.observe;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.diagnostic.SidecarCode;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.sharding.ShardState;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.core.vitals.IndexBuild;
import io.setkeeper.core.vitals.OplogWindow;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.vitals.MemberWaits;
import io.setkeeper.mongodb.vitals.SyncProgress;
import io.setkeeper.mongodb.vitals.VitalSigns;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A {@link MemberReport} as one line of JSON. It has only what {@code status} shows, so a parsed
 * member is no input for the reconciler. An action is parsed as a wait with the same reason.
 */
public final class MemberReportJson {
  private static final int FORMAT = 1;

  private MemberReportJson() {}

  public static String text(MemberReport report) {
    ObjectNode json = Json.object().put("format", FORMAT).put("at", report.at().toEpochMilli());
    json.put("specHash", report.specHash());
    report.mongodSince().ifPresent(it -> json.put("mongodSince", it.toEpochMilli()));
    put(json, report.decision().kind(), report.decision().reason());
    report.member().ifPresent(it -> put(json.putObject("member"), it));
    put(json, report.details());
    report.coordinator().ifPresent(it -> put(json.putObject("coordinator"), it));
    return json.toString();
  }

  /** The report on a pod, however old it is. */
  public static Optional<MemberReport> ofPod(JsonNode pod) {
    return parse(Meta.annotation(pod, Annotations.MEMBER_REPORT));
  }

  /** Parses a report; empty if it is invalid, or has an unknown format. */
  public static Optional<MemberReport> parse(String text) {
    try {
      return Optional.of(Json.MAPPER.readTree(text))
          .filter(it -> number(it, "format") == FORMAT)
          .map(MemberReportJson::report);
    } catch (JacksonException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static MemberReport report(JsonNode json) {
    Reason reason = reason(json);
    return new MemberReport(
        Instant.ofEpochMilli(number(json, "at")),
        Json.text(json, "specHash"),
        json.optional("mongodSince").map(it -> Instant.ofEpochMilli(it.asLong())),
        json.optional("member").map(MemberReportJson::inSet),
        Decision.lasting(Json.text(json, "kind"), reason).orElse(new Decision.Wait(reason)),
        details(json),
        json.optional("coordinator").map(MemberReportJson::coordinator));
  }

  private static void put(ObjectNode json, String kind, Reason reason) {
    json.put("kind", kind)
        .put("rule", reason.rule())
        .put("what", reason.what())
        .put("why", reason.why());
  }

  private static Reason reason(JsonNode json) {
    return Reason.published(
        Json.text(json, "rule"), Json.text(json, "what"), Json.text(json, "why"));
  }

  private static void put(ObjectNode json, Mongod.InSet in) {
    ReplicaSetConfig config = in.config();
    json.put("id", in.selfId()).put("state", in.state().name()).put("term", in.term());
    json.put("writable", in.writable()).put("committed", in.committed());
    json.put("set", config.setName()).put("setId", config.replicaSetId().orElse(""));
    json.put("configTerm", config.version().term())
        .put("configVersion", config.version().version());
    json.put("heartbeatMillis", in.heartbeatInterval().toMillis());
    in.compatibility()
        .ifPresent(it ->
            json.putObject("fcv")
                .put("binary", it.release().toString())
                .put("version", it.features().toString())
                .put("changing", it.changing())
                .put("sharded", it.sharded()));
    for (Member member : config.members()) {
      ObjectNode entry = Json.list(json, "members").addObject();
      put(entry, member);
      in.peer(member.id()).ifPresent(it -> put(entry, it));
    }
  }

  private static Mongod.InSet inSet(JsonNode json) {
    List<ObjectNode> members = Fields.objects(json, "members");
    return new Mongod.InSet(
            Fields.number(json, -1, "id"),
            MemberState.of(Json.text(json, "state")),
            Fields.flag(json, "writable"),
            number(json, "term"),
            new ReplicaSetConfig(
                Json.text(json, "set"),
                new ConfigVersion(number(json, "configTerm"), number(json, "configVersion")),
                members.stream().map(MemberReportJson::member).toList(),
                Fields.optional(json, "setId")),
            Fields.flag(json, "committed"),
            members.stream().filter(it -> it.has("state")).map(MemberReportJson::peer).toList(),
            Duration.ofMillis(number(json, "heartbeatMillis")),
            true)
        .withCompatibility(compatibility(json.path("fcv")));
  }

  private static Optional<Compatibility> compatibility(JsonNode json) {
    Optional<MongoVersion> features = MongoVersion.parse(Json.text(json, "version"));
    return MongoVersion.parse(Json.text(json, "binary"))
        .flatMap(binary ->
            features.map(it ->
                new Compatibility(
                    binary, it, Fields.flag(json, "changing"), Fields.flag(json, "sharded"))));
  }

  private static void put(ObjectNode json, Member member) {
    json.put("id", member.id()).put("host", member.host().toString());
    json.put("votes", member.voting() ? member.votes() : 0).put("priority", member.priority());
    json.put("hidden", member.hidden()).put("arbiter", member.arbiterOnly());
    json.put("delaySeconds", member.delaySecs());
    Optional.ofNullable(member.tags().get(SiteRole.TAG)).ifPresent(it -> json.put("site", it));
    member.horizons().forEach((name, at) -> Json.with(json, "horizons").put(name, at.toString()));
  }

  private static Member member(JsonNode json) {
    Map<String, HostPort> horizons = new HashMap<>();
    Fields.strings(json, "horizons").forEach((name, at) -> horizons.put(name, HostPort.parse(at)));
    return new Member(
        Fields.number(json, -1, "id"),
        HostPort.parse(Json.text(json, "host")),
        Fields.number(json, 0, "votes"),
        json.path("priority").asDouble(0),
        Fields.flag(json, "hidden"),
        number(json, "delaySeconds"),
        Fields.flag(json, "arbiter"),
        false,
        Fields.optional(json, "site").map(it -> Map.of(SiteRole.TAG, it)).orElse(Map.of()),
        horizons);
  }

  private static void put(ObjectNode json, PeerView peer) {
    OpTime applied = peer.applied();
    json.put("state", peer.state().name()).put("healthy", peer.healthy());
    json.put("term", applied.term()).put("t", applied.seconds()).put("i", applied.increment());
    json.put("silentMillis", peer.silence().toMillis());
    json.put("unheardMillis", peer.unheard().toMillis());
  }

  private static PeerView peer(JsonNode json) {
    return new PeerView(
        Fields.number(json, -1, "id"),
        MemberState.of(Json.text(json, "state")),
        Fields.flag(json, "healthy"),
        new OpTime(number(json, "term"), number(json, "t"), number(json, "i")),
        Duration.ofMillis(number(json, "silentMillis")),
        Duration.ofMillis(number(json, "unheardMillis")));
  }

  private static void put(ObjectNode json, MemberReport.Details details) {
    VitalSigns vitals = details.vitals();
    details.version().ifPresent(it -> json.put("version", it));
    vitals.disk().ifPresent(it -> putBytes(json, "disk", it.usedBytes(), it.totalBytes()));
    vitals.initialSync().ifPresent(it -> putBytes(json, "sync", it.copiedBytes(), it.totalBytes()));
    vitals
        .oplog()
        .ifPresent(it ->
            putBytes(json, "oplog", it.usedBytes(), it.maxBytes())
                .put("seconds", it.span().toSeconds())
                .put("retentionSeconds", it.minRetention().toSeconds()));
    details.certificate().ifPresent(it -> json.put("certificate", it.text()));
    if (!vitals.waits().equals(MemberWaits.NONE)) {
      put(json.putObject("waits"), vitals.waits());
    }
  }

  private static void put(ObjectNode json, MemberWaits waits) {
    json.put("throttled", waits.isThrottled()).put("defaultW", waits.defaultW());
    for (IndexBuild build : waits.indexBuilds()) {
      ObjectNode entry = Json.list(json, "indexBuilds").addObject();
      entry.put("ns", build.namespace()).put("phase", build.phase());
      entry.put("seconds", build.age().toSeconds());
      build.indexes().forEach(entry.putArray("indexes")::add);
      build.percent().ifPresent(it -> entry.put("percent", it));
      build.quorum().ifPresent(it -> entry.put("quorum", it));
    }
  }

  private static MemberWaits waits(JsonNode json) {
    return new MemberWaits(
        Fields.objects(json, "indexBuilds").stream().map(MemberReportJson::indexBuild).toList(),
        Fields.flag(json, "throttled"),
        number(json, "defaultW"));
  }

  private static IndexBuild indexBuild(JsonNode json) {
    return new IndexBuild(
        Json.text(json, "ns"),
        Fields.texts(json, "indexes"),
        Json.text(json, "phase"),
        json.optional("percent").map(JsonNode::asInt),
        Duration.ofSeconds(number(json, "seconds")),
        Fields.optional(json, "quorum"));
  }

  private static ObjectNode putBytes(ObjectNode json, String name, long bytes, long of) {
    return json.putObject(name).put("bytes", bytes).put("of", of);
  }

  private static MemberReport.Details details(JsonNode json) {
    return new MemberReport.Details(
        Fields.optional(json, "version"),
        new VitalSigns(
            json.optional("disk").map(it -> new DiskUse(number(it, "bytes"), number(it, "of"))),
            json.optional("oplog").map(MemberReportJson::oplog),
            json.optional("sync")
                .map(it -> new SyncProgress(number(it, "bytes"), number(it, "of"))),
            waits(json.path("waits"))),
        Fields.optional(json, "certificate")
            .map(it -> new CertificateText("The reported certificate", it))
            .filter(it -> !it.certificates().isEmpty()));
  }

  private static OplogWindow oplog(JsonNode json) {
    return new OplogWindow(
        Duration.ofSeconds(number(json, "seconds")),
        number(json, "bytes"),
        number(json, "of"),
        Duration.ofSeconds(number(json, "retentionSeconds")));
  }

  private static void put(ObjectNode json, CoordinatorReport report) {
    report.shards().forEach((name, state) -> Json.with(json, "shards").put(name, state.name()));
    report.listed().ifPresent(it -> json.put("listed", it));
    switch (report.decision()) {
      case ClusterDecision.Converged it -> put(json, "rest", it.reason());
      case ClusterDecision.Act _, ClusterDecision.Wait _ ->
          put(json, "wait", report.decision().reason());
      case ClusterDecision.Refuse it -> {
        put(json, "refuse", Reason.of(it.rule(), it.what(), it.diagnostic().cause()));
        json.put("remedy", it.diagnostic().remedy());
      }
    }
  }

  private static CoordinatorReport coordinator(JsonNode json) {
    Map<String, ShardState> shards = new HashMap<>();
    Fields.strings(json, "shards").forEach((name, it) -> shards.put(name, ShardState.valueOf(it)));
    Reason reason = reason(json);
    ClusterDecision decision =
        switch (Json.text(json, "kind")) {
          case "rest" -> new ClusterDecision.Converged(reason);
          case "refuse" ->
              new ClusterDecision.Refuse(
                  reason.rule(),
                  reason.what(),
                  SidecarCode.SHARD_CHANGE_REFUSED.error(reason.why(), Json.text(json, "remedy")));
          default -> new ClusterDecision.Wait(reason);
        };
    return new CoordinatorReport(shards, json.optional("listed").map(JsonNode::asInt), decision);
  }

  private static long number(JsonNode json, String field) {
    return Json.number(json, 0, field);
  }
}
