package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.join.Situation;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.SetClient;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.ToleranceNotes;
import io.setkeeper.engine.ToleranceReason;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ExpandedStorage;
import io.setkeeper.manifests.model.ExternalServices;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.operations.storage.rescue.RescueOptions;
import io.setkeeper.operations.storage.rescue.UnarchivedOplog;
import io.setkeeper.operations.storage.rescue.VolumeRescue;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ObjectArgument;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.SituationReader;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.status.SetReports;
import io.setkeeper.status.backup.SetBackups;
import io.setkeeper.status.external.ExternalWarnings;
import io.setkeeper.status.risk.NodeZones;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A change of the number of a StatefulSet's members or routers. */
public record Scaling(
    Kube kube, Ref ref, ObjectNode current, int replicas, boolean areRouters, Situation situation) {
  /** MongoDB's limit for the members of a replica set (manual: reference/limits). */
  private static final int MAX_MEMBERS = 50;

  /** Refuses a number of members that no replica set can have. */
  public static void check(int replicas) {
    if (replicas < 0) {
      throw new CommandException("--replicas=%d is below 0".formatted(replicas), "Use 0 or more");
    }
    if (replicas > MAX_MEMBERS) {
      throw new CommandException(
          "--replicas=%d is more than the %d members that a replica set can have"
              .formatted(replicas, MAX_MEMBERS),
          "Use %d or less".formatted(MAX_MEMBERS));
    }
  }

  /** Reads the StatefulSet, and refuses one that runs neither members nor routers. */
  public static Scaling of(Kube kube, Ref ref, int replicas) {
    ObjectNode statefulSet = (ObjectNode) ObjectArgument.require(kube, ref);
    boolean areRouters =
        MongoSet.template(kube, statefulSet).role().equals(Optional.of(ClusterRole.ROUTER));
    if (!areRouters && MongoSet.of(statefulSet).isEmpty()) {
      throw new CommandException(
          "%s in namespace '%s' has no mongod --replSet".formatted(ref, ref.namespace()),
          "Its pods are not members of a replica set: scale it with kubectl");
    }
    Situation situation = areRouters ? new Situation.Alone() : SituationReader.read(kube, ref);
    return new Scaling(kube, ref, statefulSet, replicas, areRouters, situation);
  }

  /** Refuses to stop the members whose votes the source of a migration needs. */
  public void checkMigration(RuntimeTarget runtime) {
    if (replicas == 0 && situation.joinAs(SiteRole.ACTIVE).isPresent()) {
      throw new CommandException(
          ref + " is becoming the active site, and the set would have no primary without its votes",
          "Finish the switch first, or reverse it: run setkeeper standby switch on the other site");
    }
    if (replicas == 0 && situation.migration().filter(Join::needsPods).isPresent()) {
      throw new CommandException(
          ref + " is being migrated, and the source would have no primary without its votes",
          "Finish the migration, or return the votes first: setkeeper migrate --back statefulset/"
              + ref.name()
              + runtime.options(ref.namespace()));
    }
  }

  /** The StatefulSet after the change. */
  public ObjectNode scaled() {
    ObjectNode scaled = current.deepCopy();
    Json.with(scaled, "spec").put("replicas", replicas);
    return scaled;
  }

  public void apply() {
    ExpandedStorage.of(current).ifPresent(this::createPvcs);
    kube.scale(ref, replicas);
  }

  private void createPvcs(ExpandedStorage storage) {
    int existing = new StatefulSetObject(current).replicas();
    for (ObjectNode pvc : storage.pvcs(scaled()).skip(existing).toList()) {
      Ref name = Ref.to(Kind.PERSISTENT_VOLUME_CLAIM, ref.namespace(), Json.name(pvc));
      if (kube.find(name).isEmpty()) {
        kube.create(name, pvc);
      }
    }
  }

  /**
   * Saves what only those volumes have that Kubernetes deletes with their pods, and returns the
   * notes. The mongods are asked only if their pods report that oplog archiving has stopped.
   *
   * @throws CommandException if something would be lost, also in a dry run
   */
  public List<String> rescue(
      Function<MongoSet, OperationTarget> targets, RescueOptions options, boolean isDryRun) {
    Optional<OperationTarget> deleting =
        MongoSet.of(current).filter(_ -> deletesPvcs()).map(targets);
    if (deleting.isEmpty()) {
      return List.of();
    }
    OperationTarget target = deleting.get();
    List<JsonNode> pods = target.set().pods(kube);
    int end = new StatefulSetObject(current).firstOrdinal() + replicas;
    List<JsonNode> leaving =
        pods.stream()
            .filter(it -> StatefulSetObject.ordinal(Json.name(it), ref.name()).orElse(0) >= end)
            .toList();
    VolumeRescue rescue = VolumeRescue.of(target, options);
    VolumeRescue.Findings found = isDryRun ? rescue.plan(leaving) : rescue.save(leaving);
    Optional<Window> archive = SetBackups.report(pods.stream()).window();
    if (archive.filter(it -> ReportText.hasStopped(it, target.clock().instant())).isPresent()) {
      try (SetClient client = target.openAsUser(target.access())) {
        List<String> names = leaving.stream().map(Json::name).toList();
        found =
            found.and(
                rescue.unarchived(client.read(), names, UnarchivedOplog.Starts.askedBy(client)));
      }
    }
    Wording wording = new Wording(target.runtime(), target.set());
    try {
      return found.notesOrRefuse().stream().map(it -> "Note: " + wording.of(it)).toList();
    } catch (BlockedException e) {
      throw wording.refusal(e.blocked());
    }
  }

  private boolean deletesPvcs() {
    return replicas < new StatefulSetObject(current).replicas()
        && Json.text(current, "spec", "persistentVolumeClaimRetentionPolicy", "whenScaled")
            .equals("Delete");
  }

  /** What the change costs the set: see {@link SideEffects}. */
  public List<String> sideEffects(RuntimeTarget runtime) {
    return MongoSet.of(current).stream()
        .flatMap(set ->
            SideEffects.ofScaling(current, scaled(), situation).stream()
                .map(it -> "Note: " + new Wording(runtime, set).of(it)))
        .toList();
  }

  /** How the added members get their data; empty unless a running set that can seed them grows. */
  public Optional<String> forecast(RuntimeTarget runtime, Instant now) {
    StatefulSetObject view = new StatefulSetObject(current);
    MongoSet set = MongoSet.of(current).orElse(null);
    if (set == null
        || view.replicas() == 0
        || replicas <= view.replicas()
        || PodTemplate.of(current).initContainers().isEmpty()) {
      return Optional.empty();
    }
    IntStream added =
        IntStream.range(view.replicas(), replicas).map(it -> it + view.firstOrdinal());
    return Kube.ifAllowed(() -> set.pods(kube))
        .flatMap(pods -> SeedForecast.of(current, pods, added, Optional.empty(), now).note())
        .map(it -> "Note: " + new Wording(runtime, set).of(it));
  }

  /**
   * What the set tolerates afterwards; empty for routers. No mongod is asked: the votes and nodes
   * are those on the pods, if the user may list them, and else only the StatefulSet counts.
   */
  public Optional<String> faultTolerance(RuntimeTarget runtime, Instant now) {
    return MongoSet.of(current)
        .filter(_ -> !areRouters)
        .flatMap(
            set -> faultTolerance(set, runtime.isLocal(), now).map(new Wording(runtime, set)::of))
        .map("Note: "::concat);
  }

  private Optional<StepReason> faultTolerance(MongoSet set, boolean isSandbox, Instant now) {
    if (replicas == 0) {
      return Optional.of(ToleranceReason.STOPPED.with());
    }
    if (situation.timeWithoutVotes().isPresent()) {
      return Optional.of(ToleranceNotes.unchanged());
    }
    List<JsonNode> pods = Kube.ifAllowed(() -> set.pods(kube)).orElse(List.of());
    Snapshot reported = new NodeZones(kube).addTo(SetReports.snapshot(scaled(), pods, now));
    return new ToleranceNotes(set.name(), reported, isSandbox)
        .whenConverged()
        .or(() -> ToleranceNotes.declared(scaled(), isSandbox).whenPodsVote().stream().findFirst());
  }

  /** What the user must do so that clients reach the new pods. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (areRouters) {
      warnings.add(
          "Drivers do not discover routers: give the clients the new connection string from"
              + " setkeeper uri");
    }
    if (situation.role().isPresent()) {
      warnings.add(
          "The other site keeps its size. Its members must be able to resolve and reach every pod of this site");
    }
    String missingName =
        "External clients need the name %s in the members' certificate. To add it:"
            + " setkeeper rotate certificates";
    outsideNames(scaled()).stream()
        .filter(name -> !outsideNames(current).contains(name))
        .map(missingName::formatted)
        .forEach(warnings::add);
    ExternalWarnings.missingServices(kube, scaled())
        .ifPresent(it -> warnings.add("Warning: " + it));
    return warnings;
  }

  private static List<String> outsideNames(ObjectNode statefulSet) {
    return new ExternalServices(new StatefulSetObject(statefulSet)).certificateNames();
  }
}
