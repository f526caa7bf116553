package io.setkeeper.operations.standby.rejoin;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.RollOutReason;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.Pod;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.Procedure;
import io.setkeeper.engine.SetClient;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.ToleranceNotes;
import io.setkeeper.engine.ToleranceReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.ExportedEntry;
import io.setkeeper.mongodb.vitals.SyncProgress;
import io.setkeeper.operations.storage.replace.ReplaceReason;
import io.setkeeper.operations.storage.replace.VolumeRenewal;
import io.setkeeper.operations.storage.rescue.RescueOptions;
import io.setkeeper.operations.storage.rescue.SaveDirectory;
import io.setkeeper.operations.storage.rescue.VolumeRescue;
import io.setkeeper.operations.storage.resize.InitialSync;
import io.setkeeper.operations.storage.resize.PvcDeletion;
import io.setkeeper.operations.storage.resize.VolumeReason;
import io.setkeeper.remote.cluster.Ref;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The procedure that makes a {@link FencedSite} the standby: it saves its last writes, and replaces
 * its volumes.
 */
public final class RejoinProcedure implements Procedure<FencedSite> {
  /** What the procedure asks the members. */
  interface Client {
    ObservedSet read();

    Optional<List<ExportedEntry>> entriesFrom(Pod pod, OpTime first);

    Optional<SyncProgress> initialSync(Pod pod);

    default void close() {}
  }

  /** The next step before the deletion. Nothing is stored until then. */
  private enum Stage {
    SAVE,
    REPORT,
    ASK,
    DELETE
  }

  private final OperationTarget target;
  private final Client client;
  private final SaveDirectory directory;
  private final VolumeRescue rescue;
  private final Predicate<StepReason> confirms;
  private final VolumeRenewal renewal;
  private Stage stage = Stage.SAVE;
  private Optional<DivergedWrites> writes = Optional.empty();
  private List<String> oldUids = List.of();
  private List<String> kept = List.of();

  RejoinProcedure(
      OperationTarget target,
      Client client,
      RescueOptions options,
      Predicate<StepReason> confirms) {
    this.target = target;
    this.client = client;
    this.directory = options.directory().orElseThrow();
    this.rescue = VolumeRescue.of(target, options);
    this.confirms = confirms;
    this.renewal = new VolumeRenewal(target.kube(), target.set().namespace());
  }

  /**
   * The operation.
   *
   * @param options has the directory where the writes are saved
   * @param confirms answers a question, once their summary has been returned
   */
  public static Operation of(
      OperationTarget target, RescueOptions options, Predicate<StepReason> confirms) {
    return new Operation(() -> {
      OperationGuard.of(target).admitRestarts();
      return new RejoinProcedure(
          target, new Live(target.openAsUser(target.access())), options, confirms);
    });
  }

  @Override
  public FencedSite read() {
    return new FencedSite(pvcs(), client.read());
  }

  private List<JsonNode> pvcs() {
    return target.kube().list(Kind.PERSISTENT_VOLUME_CLAIM, target.set().namespace()).stream()
        .filter(it -> target.set().ownsPvc(Json.name(it)))
        .toList();
  }

  @Override
  public Plan plan(FencedSite site) {
    List<StepReason> steps = new ArrayList<>();
    if (!site.hasBegun()) {
      check(site);
      steps.add(
          RejoinReason.SAVE.with(
              site.mostAdvanced().orElseThrow().name(), site.promotedAt().words()));
      steps.add(RejoinReason.KEEP.with(site.volumesToKeep()));
    }
    List<JsonNode> old = site.hasBegun() ? site.remaining() : site.diverged();
    if (!old.isEmpty()) {
      steps.add(RejoinReason.DELETE.with(names(old)));
    }
    steps.add(RejoinReason.SYNC.with());
    VolumeRescue.Findings files = rescue.plan(site.hasBegun() ? List.of() : site.divergedPods());
    return new Plan(List.of(), List.of(), files.obstacles(), files.notes(), List.of())
        .after(steps)
        .noting(List.of(ToleranceReason.WITH_STANDBY.with()));
  }

  private static void check(FencedSite site) {
    site.obstacle()
        .ifPresent(it -> {
          throw it.code() == RejoinReason.NOT_FENCED || it.code() == ReplaceReason.NO_PVCS
              ? new BlockedException(it)
              : BlockedException.unhealthy(it);
        });
  }

  @Override
  public List<StepReason> begin(FencedSite site) {
    if (site.hasBegun()) {
      return List.of();
    }
    check(site);
    renewal.check(site.set(), site.mostAdvanced().orElseThrow().ordinal());
    oldUids = uids(site.diverged());
    kept = site.volumesToKeep();
    return Stream.concat(
            rescue.save(site.divergedPods()).notesOrRefuse().stream(),
            Stream.of(ToleranceReason.WITH_STANDBY.with()))
        .toList();
  }

  /** A long oplog takes many requests, and the site need not be read between them. */
  @Override
  public Optional<StepResult> urgentStep() {
    return writes.filter(it -> !it.isSaved()).map(it -> running(it.saveMore(client)));
  }

  @Override
  public List<StepReason> sideEffects(FencedSite site) {
    return site.hasBegun() ? List.of() : SideEffects.ofRejoin(site.set().statefulSet());
  }

  @Override
  public StepResult step(FencedSite site) {
    if (site.hasBegun()) {
      return follow(site);
    }
    check(site);
    if (!uids(site.diverged()).equals(oldUids)
        || writes.filter(it -> !it.covers(site)).isPresent()) {
      return StepResult.Blocked.unhealthy(RejoinReason.CHANGED.with());
    }
    return switch (stage) {
      case SAVE -> {
        writes = Optional.of(new DivergedWrites(site, directory));
        stage = Stage.REPORT;
        yield running(
            List.of(
                RejoinReason.READING.with(
                    site.mostAdvanced().orElseThrow().name(), site.promotedAt().words())));
      }
      case REPORT -> report(site, writes.orElseThrow());
      case ASK -> {
        if (!confirms.test(RejoinReason.QUESTION.with(names(site.diverged())))) {
          yield StepResult.Blocked.refused(RejoinReason.NOT_CONFIRMED.with());
        }
        stage = Stage.DELETE;
        yield running(List.of()); // the answer may have taken long, so the site is checked again
      }
      case DELETE -> {
        kept.forEach(it -> target.kube().patch(volume(it), retention()));
        target
            .patches()
            .annotate(
                site.set(), AnnotationPatch.set(Annotations.REJOIN, String.join(",", oldUids)));
        yield delete(site, site.diverged());
      }
    };
  }

  /**
   * Many users may not change PersistentVolumes. They can do without if the file has all writes.
   */
  private StepResult report(FencedSite site, DivergedWrites saved) {
    List<StepReason> lines = new ArrayList<>(saved.summary());
    if (!site.unread().isEmpty()) {
      lines.add(RejoinReason.UNREAD.with(names(site.unread())));
    }
    try {
      kept.forEach(it -> target.kube().askToPatch(volume(it), retention()));
      lines.add(RejoinReason.KEEPING.with(kept));
    } catch (ApiException e) {
      if (!e.isForbidden()) {
        throw e;
      }
      if (!saved.isComplete() || !site.unread().isEmpty()) {
        return new StepResult.Blocked(RejoinReason.MUST_KEEP.with(kept), false, lines);
      }
      kept = List.of();
      lines.add(RejoinReason.NOT_KEPT.with());
    }
    stage = Stage.ASK;
    return running(lines);
  }

  /**
   * All pods go at once, because an ordered StatefulSet creates none after one that is not ready.
   */
  private StepResult delete(FencedSite site, List<JsonNode> pvcs) {
    PvcDeletion deletion = new PvcDeletion(target.kube(), target.set().namespace());
    pvcs.stream()
        .collect(Collectors.groupingBy(FencedSite::ordinal))
        .forEach((ordinal, own) -> deletion.delete(own, site.set().podName(ordinal)));
    return new StepResult.Applied(RejoinReason.DELETING.with(names(pvcs)));
  }

  private StepResult follow(FencedSite site) {
    ObservedSet set = site.set();
    // A pod may have been replaced since the PVCs were listed.
    List<JsonNode> inUse =
        new FencedSite(pvcs(), set).remaining().stream().filter(site::needsDeletion).toList();
    List<JsonNode> due =
        inUse.stream().filter(it -> Json.terminating(it) || site.seesActiveSite()).toList();
    if (!due.isEmpty()) {
      return delete(site, due);
    }
    for (int ordinal : set.ordinals().toArray()) {
      Optional<StepResult> step = renewal.follow(set, ordinal, target.clock().instant());
      if (step.isPresent()) {
        return step.get();
      }
    }
    if (!inUse.isEmpty()) {
      return new StepResult.Waiting(RejoinReason.NO_ACTIVE_SITE.with(set.status().obstacle()));
    }
    if (!site.remaining().isEmpty()) {
      return new StepResult.Waiting(RejoinReason.PVCS_TERMINATING.with(names(site.remaining())));
    }
    for (Pod pod : set.snapshot().pods()) {
      if (set.snapshot().mongod(pod.name()) instanceof Mongod.InSet in
          && in.state() == MemberState.STARTUP2) {
        return new StepResult.Waiting(
            client
                .initialSync(pod)
                .map(it ->
                    RejoinReason.SYNCING.with(
                        pod.name(), (int) (100 * it.fraction()), Quantity.of(it.totalBytes())))
                .orElse(VolumeReason.SYNCING.with(pod.name())),
            true);
      }
    }
    if (!set.status().healthy()) {
      return InitialSync.seeding(set)
          .orElseGet(() ->
              new StepResult.Waiting(RollOutReason.SET_NOT_HEALTHY.with(set.status().obstacle())));
    }
    target.patches().annotate(set, AnnotationPatch.remove(Annotations.REJOIN));
    return new StepResult.Done(
        ToleranceNotes.of(set, target.runtime().isLocal())
            .after(
                Stream.concat(
                        Stream.of(RejoinReason.REJOINED.with()),
                        kept.stream().map(RejoinReason.KEPT::with))
                    .toList()));
  }

  private static StepResult running(List<StepReason> lines) {
    return new StepResult.Running(lines, Duration.ZERO);
  }

  private static Ref volume(String name) {
    return Ref.to(Kind.PERSISTENT_VOLUME, "", name);
  }

  private static JsonNode retention() {
    return Json.parse("{\"spec\": {\"persistentVolumeReclaimPolicy\": \"Retain\"}}");
  }

  private static List<String> names(List<JsonNode> pvcs) {
    return pvcs.stream().map(Json::name).toList();
  }

  private static List<String> uids(List<JsonNode> pvcs) {
    return pvcs.stream().map(Json::uid).toList();
  }

  @Override
  public List<Diagnostic> problems(FencedSite site) {
    return site.remaining().isEmpty() ? site.set().status().problems() : List.of();
  }

  @Override
  public void close() {
    writes.ifPresent(DivergedWrites::close);
    client.close();
  }

  private record Live(SetClient client) implements Client {
    @Override
    public ObservedSet read() {
      return client.read();
    }

    @Override
    public Optional<List<ExportedEntry>> entriesFrom(Pod pod, OpTime first) {
      return client.send(pod, (mongods, at) -> mongods.oplog(at).entriesFrom(first));
    }

    @Override
    public Optional<SyncProgress> initialSync(Pod pod) {
      return client.send(pod, (mongods, at) -> mongods.vitals(at).initialSync());
    }

    @Override
    public void close() {
      client.close();
    }
  }
}
