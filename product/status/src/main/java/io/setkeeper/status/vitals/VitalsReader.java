package io.setkeeper.status.vitals;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.kubernetes.DiskGrowth;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.check.BackupSettingCheck;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.HiddenVolume;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.users.Declarations;
import io.setkeeper.mongodb.vitals.MemberWaits;
import io.setkeeper.mongodb.vitals.VitalSigns;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.SidecarSecrets;
import io.setkeeper.status.problem.AppliedRemedies;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.problem.SetObjects;
import io.setkeeper.system.Parallel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The reader of a set's vital signs. Used by one thread. */
public final class VitalsReader {
  /** A watch repeats the reading only this often, or when a member changes. */
  private static final Duration MAX_AGE = Duration.ofSeconds(10);

  private record Member(Pod pod, MemberState state) {}

  private final Kube kube;
  private final MongoSet set;
  private final BiFunction<Pod, MemberState, VitalSigns> reader;
  private final RemedyCommands commands;
  private List<Member> queried = List.of();
  private List<MemberVitals> members = List.of();
  private List<Diagnostic> warnings = List.of();
  private List<Diagnostic> rollbacks = List.of();
  private final Map<String, MemberWaits> waits = new ConcurrentHashMap<>();
  private Optional<? extends JsonNode> statefulSet = Optional.empty();
  private Instant expiry = Instant.MIN;

  /** A reader that sends no request yet. */
  public VitalsReader(
      Kube kube,
      RuntimeTarget runtime,
      MongoSet set,
      BiFunction<Pod, MemberState, VitalSigns> reader) {
    this.kube = kube;
    this.set = set;
    this.reader = reader;
    this.commands = new RemedyCommands(runtime, set.namespace());
  }

  /** Reads the members that have answered for the snapshot. */
  public SetVitals read(Snapshot snapshot, CertificateStatus certificate, Instant now) {
    List<Member> answering =
        snapshot.pods().stream()
            .flatMap(pod ->
                snapshot.mongod(pod.name()) instanceof Mongod.InSet in
                    ? Stream.of(new Member(pod, in.state()))
                    : Stream.empty())
            .toList();
    if (now.isAfter(expiry) || !answering.equals(queried)) {
      List<JsonNode> pods = set.pods(kube);
      statefulSet = kube.find(set.ref());
      waits.clear();
      List<JsonNode> pvcs =
          answering.isEmpty()
              ? List.of()
              : kube.listIfAllowed(Kind.PERSISTENT_VOLUME_CLAIM, set.namespace()).orElse(List.of());
      members = queryAll(answering, pods, pvcs);
      rollbacks = MemberRollbacks.warnings(pods, commands, now);
      warnings = statefulSet.stream().flatMap(it -> warnings(it, pods, pvcs, now)).toList();
      queried = answering;
      expiry = now.plus(MAX_AGE);
    }
    Optional<SetWaits> waiting = SetWaits.of(snapshot, waits);
    List<Diagnostic> ofWaits =
        waiting
            .flatMap(it -> statefulSet.map(own -> it.warnings(own, commands).toList()))
            .orElse(List.of());
    return new SetVitals(
        members,
        certificate,
        Stream.of(ofWaits, warnings, certificate.warnings(), rollbacks)
            .flatMap(List::stream)
            .toList(),
        waiting.map(SetWaits::indexBuilds).orElse(List.of()));
  }

  private Stream<Diagnostic> warnings(
      JsonNode statefulSet, List<JsonNode> pods, List<JsonNode> pvcs, Instant now) {
    SetObjects objects = new SetObjects(statefulSet, pods, pvcs, List.of(), List.of());
    // A sandbox runs no images.
    Optional<Diagnostic> hidden =
        HiddenVolume.in(new StatefulSetObject(statefulSet).template(this::configMap), pods)
            .filter(_ -> !commands.runtime().isLocal())
            .map(it ->
                CheckCode.NO_VOLUME.warning("statefulset/" + set.name(), it.cause(), it.remedy()));
    return Stream.concat(
        Stream.concat(hidden.stream(), ofSecrets(statefulSet)),
        new VitalWarnings(statefulSet, members, commands)
            .all(now).stream().map(new AppliedRemedies(objects, commands)::update));
  }

  /** The settings in Secrets that can't take effect, as far as the user may read those. */
  private Stream<Diagnostic> ofSecrets(JsonNode statefulSet) {
    ContainerVariables.Sources sources = SidecarSecrets.readable(kube, set.namespace());
    String ref = "statefulset/" + set.name();
    String allowing = commands.setkeeper("tls off --for-clients", ref);
    try {
      List<Diagnostic> found = new ArrayList<>();
      if (set.demandsTls()) {
        Declarations.withoutTls(statefulSet, sources)
            .forEach(it -> found.add(Declarations.lockedOut(it, allowing)));
      }
      found.addAll(BackupSettingCheck.findings(PodTemplate.of(statefulSet), ref, sources));
      return found.stream().map(it -> it.code().warning(it.object(), it.cause(), it.remedy()));
    } catch (ApiException _) {
      return Stream.empty();
    }
  }

  private List<MemberVitals> queryAll(
      List<Member> answering, List<JsonNode> pods, List<JsonNode> pvcs) {
    return Parallel.map(answering, it -> query(it, named(it.pod().name(), pods), pvcs)).stream()
        .filter(it -> !it.diskText().isEmpty() || !it.oplogText().isEmpty())
        .toList();
  }

  private MemberVitals query(Member member, Optional<JsonNode> pod, List<JsonNode> pvcs) {
    VitalSigns signs = reader.apply(member.pod(), member.state());
    waits.put(member.pod().name(), signs.waits());
    Optional<DiskUse> disk = signs.disk();
    long growth = pod.map(it -> DiskGrowth.of(it).orElse(0)).orElse(0L);
    return new MemberVitals(
        member.pod().name(),
        disk,
        disk.flatMap(it -> it.untilFull(growth)),
        pod.flatMap(it -> volume(it, pvcs, disk)),
        signs.oplog(),
        signs.initialSync());
  }

  private Optional<MemberVitals.Volume> volume(
      JsonNode pod, List<JsonNode> pvcs, Optional<DiskUse> disk) {
    PodTemplate template = new PodObject(pod).template(this::configMap);
    return template
        .server()
        .flatMap(mongod -> mongod.mount(template.spec(), mongod.dataDirectory()))
        .flatMap(data ->
            capacity(data.volume(), pvcs, disk)
                .map(it -> new MemberVitals.Volume(Json.text(data.volume(), "name"), it)));
  }

  /** For a PVC that the user may not read, the size of its file system stands in. */
  private static Optional<Long> capacity(
      JsonNode volume, List<JsonNode> pvcs, Optional<DiskUse> disk) {
    Optional<String> name = Fields.optional(volume, "persistentVolumeClaim", "claimName");
    return pvcs.isEmpty()
        ? name.flatMap(_ -> disk).map(DiskUse::totalBytes)
        : name.flatMap(it -> named(it, pvcs))
            .flatMap(it -> Quantity.parse(Json.text(it, "status", "capacity", "storage")))
            .map(Quantity::bytes);
  }

  private Optional<? extends JsonNode> configMap(String name) {
    try {
      return kube.find(Ref.to(Kind.CONFIG_MAP, set.namespace(), name));
    } catch (ApiException _) {
      return Optional.empty();
    }
  }

  private static Optional<JsonNode> named(String name, List<JsonNode> objects) {
    return objects.stream().filter(it -> Json.name(it).equals(name)).findFirst();
  }
}
