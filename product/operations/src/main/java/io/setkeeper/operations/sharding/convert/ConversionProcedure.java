package io.setkeeper.operations.sharding.convert;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.Conversion;
import io.setkeeper.core.plan.sharding.ConversionStep;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.manifests.sharding.PartFile;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.ShardCommands;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.operations.inventory.OperationInventory;
import io.setkeeper.operations.sharding.ConversionProgress;
import io.setkeeper.operations.sharding.ConversionReason;
import io.setkeeper.status.ClusterStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The conversion of a set into the first shard, as {@link Conversion} decides it. */
public final class ConversionProcedure implements SetProcedure {
  private final OperationTarget target;
  private final ConversionRequest request;
  private final ConversionClient client;
  private boolean isFirstStep = true;

  private ConversionProcedure(OperationTarget target, ConversionRequest request) {
    this.target = target;
    this.request = request;
    this.client = new ConversionClient(target);
  }

  public static Operation of(OperationTarget target, ConversionRequest request) {
    return new Operation(() -> {
      OperationGuard.of(target).admit(OperationKind.CONVERSION, "shard");
      return new ConversionProcedure(target, request);
    });
  }

  @Override
  public ObservedSet read() {
    return client.set().read();
  }

  private ObservedConversion observe(ObservedSet set) {
    PodTemplate template = client.set().template(set);
    Optional<ClusterStatus> cluster =
        ConversionProgress.of(set)
            .map(_ -> client.cluster().read())
            .filter(it -> it.cluster().config().isPresent() && !it.cluster().routers().isEmpty());
    if (set.annotation(Annotations.CONVERSION).isEmpty()) {
      if (template.role().isPresent() && cluster.isEmpty()) {
        throw new BlockedException(ConversionReason.IN_CLUSTER.with());
      }
      if (template.role().isEmpty() && set.view().cluster().isPresent()) {
        throw new BlockedException(ConversionReason.ROLE_LOST.with());
      }
    }
    int routers =
        cluster
            .map(it -> it.routing().wantedRouters())
            .or(request::routers)
            .or(() ->
                set.annotation(Annotations.CONVERSION)
                    .filter(it -> it.matches("[1-9][0-9]?"))
                    .map(Integer::valueOf))
            .orElse(ClusterParts.ROUTERS);
    if (request.routers().orElse(routers) != routers) {
      throw new BlockedException(ConversionReason.OTHER_ROUTERS.with(routers));
    }
    ConversionManifests wanted =
        new ConversionManifests(
            set.statefulSet(),
            template,
            routers,
            target.kube().list(Kind.NETWORK_POLICY, target.set().namespace()));
    return new ObservedConversion(
        set, wanted, ClusterCertificate.read(target.kube(), target.set(), wanted), cluster);
  }

  @Override
  public Plan plan(ObservedSet set) {
    ObservedConversion now = observe(set);
    ConversionMessages lines = new ConversionMessages(now, request.directory());
    List<ConversionStep> left = now.forPlan().left();
    return new Plan(
        List.of(),
        left.stream().map(lines::describe).map(Plan.Step::new).toList(),
        obstacles(now),
        left.contains(ConversionStep.GIVE_ROLE)
            ? Stream.concat(lines.notes().stream(), client.set().warnings(set).stream()).toList()
            : List.of(),
        left.isEmpty() ? lines.summary() : List.of(ConversionReason.CLIENTS_STAY.with()));
  }

  @Override
  public List<StepReason> begin(ObservedSet set) {
    Plan plan = plan(set);
    requireNone(plan.obstacles());
    return plan.notes();
  }

  private static void requireNone(List<StepReason> obstacles) {
    BlockedException.throwIfAny(obstacles, UnaryOperator.identity());
  }

  /** Once the pods get their role, continuing is safer than stopping. */
  private List<StepReason> obstacles(ObservedConversion now) {
    ObservedSet set = now.set();
    if (now.isDone(ConversionStep.GIVE_ROLE)) {
      return List.of();
    }
    ConversionChecks checks = new ConversionChecks(set, now.wanted().template());
    List<StepReason> found = new ArrayList<>(checks.obstacles(request.isSuspended()));
    checks.otherRelease(now.versionsOfParts()).ifPresent(found::add);
    now.certificate().flatMap(ClusterCertificate::obstacle).ifPresent(found::add);
    if (target.set().requiresAuth()
        && client.sidecarCredentials().filter(Credentials::canBeCreated).isEmpty()) {
      found.add(ConversionReason.NO_SIDECAR_USER.with());
    }
    if (!found.isEmpty()) {
      return List.copyOf(found);
    }
    OperationInventory.of(set, client.set().pvcs()).stream()
        .filter(it -> it.blocks(OperationKind.CONVERSION))
        .map(OperationProgress::what)
        .forEach(it -> found.add(ConversionReason.OTHER_OPERATION.with(it)));
    if (set.primary().isPresent()) {
      client
          .ask(ShardCommands::globals)
          .filter(_ -> set.versions().isPresent())
          .map(it -> it.customWriteMode().map(ConversionReason.CUSTOM_WRITE_MODE::with))
          .orElse(Optional.of(ConversionReason.USERS_UNREADABLE.with()))
          .ifPresent(found::add);
    }
    var _ = now.wanted().rolePatch();
    directory(now).obstacle().ifPresent(found::add);
    if (!now.isDone(ConversionStep.BEGIN)) {
      found.addAll(objects(now).obstacles());
    }
    return List.copyOf(found);
  }

  @Override
  public List<StepReason> sideEffects(ObservedSet set) {
    if (set.view().cluster().isPresent()) {
      return List.of();
    }
    List<StepReason> notes = new ArrayList<>(SideEffects.ofRestarts(List.of(set)));
    set.status().backup().ifPresent(_ -> notes.add(ConversionReason.BACK_UP.with()));
    return List.copyOf(notes);
  }

  @Override
  public StepResult step(ObservedSet set) {
    ObservedConversion now = observe(set);
    ConversionMessages lines = new ConversionMessages(now, request.directory());
    Optional<Next<ConversionStep>> retry =
        isFirstStep && now.isDone(ConversionStep.GIVE_ROLE) && !now.isDone(ConversionStep.ADMIT)
            ? Next.retrying(set.forPlan())
            : Next.replacing(set.forPlan(), _ -> false);
    isFirstStep = false;
    return carryOut(
        retry.orElseGet(() -> now.forPlan().next(set.forPlan())),
        set,
        target.patches(),
        step -> attempt(step, now, lines),
        lines::summary);
  }

  private StepResult attempt(
      ConversionStep step, ObservedConversion now, ConversionMessages lines) {
    // The set may have had no primary to ask when the command began.
    requireNone(obstacles(now));
    boolean copies =
        (step == ConversionStep.GIVE_ROLE || step == ConversionStep.ADMIT)
            && !now.isDone(ConversionStep.ADMIT);
    Optional<StepReason> lack = copies ? client.copyGlobals(now.config().set()) : Optional.empty();
    if (lack.isPresent()) {
      return new StepResult.Waiting(lack.get());
    }
    switch (step) {
      case BEGIN -> {
        String routers = Integer.toString(now.wanted().routers());
        target.patches().annotate(now.set(), AnnotationPatch.set(Annotations.CONVERSION, routers));
      }
      case EXTEND_CERTIFICATE -> {
        ClusterCertificate certificate = now.certificate().orElseThrow();
        requireNone(certificate.obstacle().stream().toList());
        certificate.extension().write(target.clock().instant());
      }
      case CREATE_PARTS -> objects(now).create();
      case GIVE_ROLE -> target.patches().replacePods(now.set(), now.wanted().rolePatch());
      case ADMIT -> objects(now).releaseHold(now.config());
      case MOVE_USERS -> moveUsers(now);
    }
    return new StepResult.Applied(lines.describe(step));
  }

  private void moveUsers(ObservedConversion now) {
    directory(now).write();
    objects(now).declareUsers(now.config());
    AnnotationPatch users = AnnotationPatch.remove(now.wanted().users().texts().keySet());
    target.patches().annotate(now.set(), AnnotationPatch.remove(Annotations.CONVERSION).and(users));
  }

  private ConversionApiClient objects(ObservedConversion now) {
    return new ConversionApiClient(target.kube(), target.set().namespace(), now.wanted());
  }

  private ConversionFiles directory(ObservedConversion now) {
    List<PartFile> files = new ArrayList<>(now.wanted().parts());
    if (!request.editsManifest() && !ChartValues.isOfChart(now.set().statefulSet())) {
      files.add(now.wanted().shard());
    }
    return new ConversionFiles(request.directory(), files);
  }

  @Override
  public int progress(ObservedSet set) {
    return client.set().template(set).role().isPresent()
        ? 2
        : set.annotation(Annotations.CONVERSION).isPresent() ? 1 : 0;
  }

  @Override
  public List<StepReason> advice(ObservedSet set) {
    return List.of(
        progress(set) == 0 ? OperationReason.SET_STAYS.with() : ConversionReason.RUN_AGAIN.with());
  }

  @Override
  public void close() {
    client.close();
  }

  /** The directory for the manifests of a converted cluster. No file in it is overwritten. */
  record ConversionFiles(Path path, List<PartFile> files) {
    /** Why the files can't be written; empty if they can. */
    Optional<StepReason> obstacle() {
      Path existing = path.toAbsolutePath();
      while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
        existing = Objects.requireNonNull(existing.getParent());
      }
      if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
        return Optional.of(ConversionReason.NOT_WRITABLE.with(existing));
      }
      return files.stream()
          .filter(this::isTaken)
          .findFirst()
          .map(it -> ConversionReason.FILE_EXISTS.with(path.resolve(it.name())));
    }

    /** A call that was interrupted may have written the same text. */
    private boolean isTaken(PartFile file) {
      try {
        return !Files.readString(path.resolve(file.name())).equals(file.text());
      } catch (IOException e) {
        return !(e instanceof NoSuchFileException);
      }
    }

    void write() {
      BlockedException.throwIfPresent(obstacle());
      try {
        Files.createDirectories(path);
        for (PartFile file : files) {
          Path whole = Files.writeString(path.resolve("." + file.name() + ".part"), file.text());
          Files.move(whole, path.resolve(file.name()), StandardCopyOption.ATOMIC_MOVE);
        }
      } catch (IOException e) {
        throw new BlockedException(
            ConversionReason.NOT_WRITABLE.with("%s (%s)".formatted(path, e.getMessage())));
      }
    }
  }
}
