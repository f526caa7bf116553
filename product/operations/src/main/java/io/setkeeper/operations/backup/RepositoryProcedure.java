package io.setkeeper.operations.backup;

import io.setkeeper.authoring.create.ManifestDirectory;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.SecretRotation;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.LiveRestoreTest;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.RandomSecrets;
import io.setkeeper.engine.RollOutChecks;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.cluster.DeploymentClient;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.BackupSecrets;
import io.setkeeper.operations.backup.RepositoryChange.ChangeType;
import io.setkeeper.operations.backup.RepositoryChange.RollOut;
import io.setkeeper.operations.backup.RepositoryChange.Shared;
import io.setkeeper.operations.backup.RepositoryChange.Step;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.log.KeyRequest;
import io.setkeeper.repository.log.LogProtocol;
import io.setkeeper.repository.restic.RepositoryKeys;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.status.backup.SetBackups;
import io.setkeeper.status.backup.log.BackupPods;
import io.setkeeper.status.problem.RemedyCommands;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The procedure of a {@link RepositoryChange}, for a replica set or all sets of a sharded cluster.
 * The pods do all work in the repositories.
 */
public final class RepositoryProcedure implements SetProcedure {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss").withZone(ZoneOffset.UTC);

  /**
   * What the user asks for.
   *
   * @param secret empty for a random password
   * @param force whether a move waits for no copy, and a rotation ignores the other users of the
   *     repository
   */
  public record Request(ChangeType type, Optional<String> secret, boolean force) {}

  private final OperationTarget target;
  private final Request request;
  private final Optional<ManifestDirectory> directory;
  private final DeploymentClient client;
  private final Set<Step> done = new HashSet<>();
  private List<ObservedSet> sets = List.of();
  private Optional<RepositoryChange> chosen = Optional.empty();

  private RepositoryProcedure(OperationTarget target, Request request, Optional<Path> files) {
    // A sandbox has credentials of its own.
    this.directory = files.filter(_ -> !target.runtime().isLocal()).map(ManifestDirectory::new);
    this.target = target;
    this.request = request;
    this.client = DeploymentClient.asUser(target);
  }

  /** The operation, which saves a new password in the directory of the manifests. */
  public static Operation of(OperationTarget target, Request request, Optional<Path> files) {
    return new Operation(() -> {
      target.admit(
          OperationKind.REPOSITORY_CHANGE,
          request.type().isRotation()
              ? "rotate backup-password"
              : "backup " + request.type().name().toLowerCase(Locale.ROOT));
      return new RepositoryProcedure(target, request, files);
    });
  }

  @Override
  public ObservedSet read() {
    sets = client.read().stream().filter(it -> !it.isRouter()).toList();
    for (ObservedSet set : sets) {
      if (BackupContainer.in(set.statefulSet()).isEmpty()) {
        throw new BlockedException(set.about(BackupReason.NO_BACKUPS.with()));
      }
    }
    if (chosen.isEmpty()) {
      chosen = Optional.of(choose());
    }
    return DeploymentClient.focus(sets);
  }

  private RepositoryChange choose() {
    Optional<RepositoryChange> recorded = RepositoryChange.recordedOn(sets.getFirst());
    if (recorded.isPresent()) {
      RepositoryChange it = recorded.get();
      if (it.type() == request.type() && request.secret().orElse(it.secret()).equals(it.secret())) {
        done.add(Shared.RECORD);
        return it;
      }
      if (!it.mayBeReplacedBy(request.type(), templates())) {
        throw new BlockedException(
            RepositoryReason.UNFINISHED.with(it.command(), Annotations.REPOSITORY_CHANGE));
      }
    }
    BackupSecrets from = recorded.map(RepositoryChange::from).orElse(templates().getFirst());
    request.secret().ifPresent(checks(sets.getFirst())::require);
    // A disaster recovery knows the Secret of the password by this suffix.
    String secret =
        request
            .secret()
            .orElseGet(() ->
                "%s-backup-%s-password"
                    .formatted(target.deployment().name(), TIME.format(target.clock().instant())));
    RepositoryChange change =
        switch (request.type()) {
          case COPY -> RepositoryChange.copy(from, secret);
          case MOVE -> RepositoryChange.move(from, secret);
          case PASSWORD, SECOND_PASSWORD ->
              RepositoryChange.rotation(
                  request.type(), from, secret, checks(sets.getFirst())::hasOnlyPassword);
        };
    if (recorded.isEmpty() && templates().stream().allMatch(change.to()::equals)) {
      done.addAll(List.of(Shared.RECORD, Shared.FINISH));
    }
    return change;
  }

  private RepositoryChange change() {
    return chosen.orElseThrow();
  }

  private List<BackupSecrets> templates() {
    return sets.stream().map(it -> BackupSecrets.of(it.statefulSet())).toList();
  }

  private RepositoryChecks checks(ObservedSet set) {
    return new RepositoryChecks(
        set.statefulSet(),
        (kind, name) -> target.kube().find(Ref.to(kind, target.set().namespace(), name)));
  }

  private List<Step> left() {
    return change().steps(templates()).stream().filter(it -> !done.contains(it)).toList();
  }

  @Override
  public Plan plan(ObservedSet focus) {
    RepositoryChange change = change();
    if (checks(focus).data(change.secret()).isPresent()) {
      done.add(Shared.CREATE_SECRET);
    }
    List<StepReason> obstacles = new ArrayList<>();
    List<StepReason> notes = new ArrayList<>();
    for (ObservedSet set : sets) {
      BackupSecrets own = BackupSecrets.of(set.statefulSet());
      if (!own.first().equals(change.from().first()) && !own.equals(change.to())) {
        throw new BlockedException(
            RepositoryReason.OTHER_SECRETS.with(set.name(), change.from().first()));
      }
      checks(set).check(change);
      if (!own.equals(change.to())) {
        RollOutChecks.obstacles(set, MongoSet.template(target.kube(), set.statefulSet()))
            .forEach(it -> obstacles.add(set.about(it)));
        client.warnings(set).forEach(it -> notes.add(set.about(it)));
      }
    }
    if (!templates().stream().allMatch(it -> it.first().equals(change.to().first()))) {
      LiveRestoreTest.obstacle(target.kube(), sets.getFirst().statefulSet())
          .ifPresent(obstacles::add);
    }
    if (change.type().isRotation()) {
      notes.add(RepositoryReason.SAME_MASTER_KEY.with());
    } else if (!change.from().second().isEmpty()
        && change.copies()
        && !change.from().equals(change.whileCopying())) {
      notes.add(
          (change.type() == ChangeType.MOVE
                  ? RepositoryReason.SECOND_PAUSES
                  : RepositoryReason.SECOND_REPLACED)
              .with(change.from().second().getFirst()));
    }
    List<StepReason> state =
        RepositoryChange.recordedOn(sets.getFirst())
            .filter(change::equals)
            .map(_ -> RepositoryReason.RESUMING.with())
            .stream()
            .toList();
    return new Plan(
        state,
        left().stream().flatMap(this::describe).map(Plan.Step::new).toList(),
        obstacles,
        notes,
        List.of());
  }

  private Stream<StepReason> describe(Step step) {
    return switch (step) {
      case RollOut(int set, var secrets) ->
          Stream.of(
              sets.get(set)
                  .about(
                      RepositoryReason.REPLACE_PODS.with(
                          purpose(secrets), sets.get(set).rollOutTime())));
      case Shared.CREATE_SECRET ->
          Stream.of(RepositoryReason.CREATE_SECRET.with(change().secret()));
      case Shared.ADD_PASSWORD -> Stream.of(RepositoryReason.ADD_PASSWORD.with());
      case Shared.CATCH_UP -> Stream.of(RepositoryReason.CATCH_UP.with());
      case Shared.REMOVE_PASSWORD -> Stream.of(RepositoryReason.REMOVE_PASSWORD.with());
      case Shared.SAVE_PASSWORD ->
          Stream.of(RepositoryReason.KEEP_PASSWORD.with()).filter(_ -> mustSave());
      case Shared.RECORD, Shared.FINISH -> Stream.empty();
    };
  }

  private StepReason purpose(BackupSecrets secrets) {
    RepositoryReason ofRepository =
        secrets.second().contains(change().secret())
            ? RepositoryReason.TO_COPY
            : RepositoryReason.TO_BACK_UP;
    return (request.type().isRotation() ? RepositoryReason.TO_USE_PASSWORD : ofRepository)
        .with(change().secret());
  }

  @Override
  public List<StepReason> begin(ObservedSet set) {
    Plan plan = plan(set);
    BlockedException.throwIfAny(plan.obstacles(), RepositoryReason.CANT_BEGIN::with);
    return plan.notes();
  }

  @Override
  public int progress(ObservedSet set) {
    return 2 * Collections.frequency(templates(), change().to())
        + Collections.frequency(templates(), change().whileCopying());
  }

  @Override
  public List<StepReason> sideEffects(ObservedSet focus) {
    BackupSecrets wanted = change().to();
    return SideEffects.ofRestarts(
        sets.stream().filter(it -> !BackupSecrets.of(it.statefulSet()).equals(wanted)).toList());
  }

  /**
   * A step begins only when all sets are healthy, and all their pods have the present templates.
   */
  @Override
  public StepResult step(ObservedSet focus) {
    if (done.contains(Shared.RECORD)
        && !done.contains(Shared.FINISH)
        && !RepositoryChange.recordedOn(sets.getFirst()).equals(chosen)) {
      return StepResult.Blocked.refused(RepositoryReason.SUPERSEDED.with());
    }
    return carryOut(
        SecretRotation.next(focus.forPlan(), left()).map(it -> it, focus::about),
        focus,
        target.patches(),
        this::apply,
        this::summary);
  }

  private StepResult apply(Step step) {
    StepResult result =
        switch (step) {
          case RollOut(int index, var secrets) -> {
            ObservedSet set = sets.get(index);
            target
                .patches()
                .of(set)
                .replacePods(set, secrets.patch(set.statefulSet()), AnnotationPatch.NONE);
            yield new StepResult.Applied(
                set.about(RepositoryReason.REPLACING.with(purpose(secrets))));
          }
          case Shared.RECORD -> annotate(Optional.of(change().text()));
          case Shared.CREATE_SECRET -> createSecret();
          case Shared.ADD_PASSWORD ->
              send(KeyRequest.Action.ADD, change().to(), RepositoryReason.PASSWORD_ADDED);
          case Shared.CATCH_UP -> catchUp();
          case Shared.SAVE_PASSWORD -> writePassword();
          case Shared.REMOVE_PASSWORD ->
              send(KeyRequest.Action.REMOVE, change().from(), RepositoryReason.PASSWORD_REMOVED);
          case Shared.FINISH -> annotate(Optional.empty());
        };
    if (step instanceof RollOut) {
      done.remove(Shared.CATCH_UP); // the next set may fall behind meanwhile
    } else if (result instanceof StepResult.Applied || result instanceof StepResult.Running) {
      done.add(step);
    }
    return result;
  }

  private StepResult annotate(Optional<String> value) {
    target
        .patches()
        .of(sets.getFirst())
        .annotate(
            sets.getFirst(), AnnotationPatch.setOrRemove(Annotations.REPOSITORY_CHANGE, value));
    return new StepResult.Running(List.of(), Duration.ZERO);
  }

  /**
   * A Secret of the same name would not do: a kubelet does not read an immutable one again while
   * any of its pods uses it.
   */
  private StepResult createSecret() {
    Ref ref = Ref.to(Kind.SECRET, target.set().namespace(), change().secret());
    ObjectNode secret =
        Meta.create("v1", "Secret", ref.namespace(), ref.name()).put("immutable", true);
    secret
        .putObject("data")
        .put(
            RepositoryVariables.PASSWORD,
            Base64.getEncoder()
                .encodeToString(RandomSecrets.password().getBytes(StandardCharsets.UTF_8)));
    target.kube().create(ref, secret);
    return new StepResult.Applied(RepositoryReason.SECRET_CREATED.with(ref.name(), savePassword()));
  }

  private boolean mustSave() {
    return change().isGenerated() && request.secret().isEmpty();
  }

  private StepResult writePassword() {
    String secret = change().secret();
    String password = checks(sets.getFirst()).password(request.type(), change().to());
    if (change().isGenerated()
        && directory.isPresent()
        && directory.get().addPassword(target.set().namespace(), secret, password)) {
      return new StepResult.Applied(
          RepositoryReason.PASSWORD_WRITTEN.with(secret, directory.get().secrets().toString()));
    }
    return mustSave()
        ? StepResult.Blocked.refused(
            RepositoryReason.NOT_SAVED.with(passwordCommand(), change().commandWithSecret()))
        : new StepResult.Running(List.of(), Duration.ZERO);
  }

  private StepResult send(KeyRequest.Action action, BackupSecrets of, RepositoryReason success) {
    RepositoryChecks checks = checks(sets.getFirst());
    List<String> users =
        sets.stream().filter(_ -> !request.force()).map(it -> Meta.key(it.statefulSet())).toList();
    String line =
        new KeyRequest(
                action,
                request.type() == ChangeType.SECOND_PASSWORD,
                checks.password(request.type(), of),
                users)
            .line(checks.password(ChangeType.PASSWORD, templates().getFirst()));
    try {
      return new BackupPods(target.kube(), client.set(sets.getFirst()))
          .ask(line, LogProtocol::receive)
          .<StepResult>map(why ->
              why.contains(LogProtocol.REFUSED)
                  ? StepResult.Blocked.refused(RepositoryReason.REQUEST_REFUSED.with())
                  : new StepResult.Waiting(RepositoryReason.NO_ANSWER.with(why)))
          .orElseGet(() -> new StepResult.Applied(success.with()));
    } catch (BackupFailure e) {
      String why = String.valueOf(e.getMessage());
      if (why.contains(KeyRequest.SHARED)) {
        return StepResult.Blocked.refused(
            RepositoryReason.SHARED.with(why.substring(why.indexOf(KeyRequest.SHARED))));
      }
      return why.contains(RepositoryKeys.LOCKED)
          ? new StepResult.Waiting(RepositoryReason.LOCKED.with(rotatedAddress()), true)
          : StepResult.Blocked.unhealthy(RepositoryReason.KEY_FAILED.with(why));
    }
  }

  private String rotatedAddress() {
    RepositoryVariables both = checks(sets.getFirst()).variables(change().to());
    return argument(
        request.type() == ChangeType.SECOND_PASSWORD ? both.second().orElseThrow() : both);
  }

  private static String argument(RepositoryVariables repository) {
    return repository.address().isEmpty() ? "ADDRESS" : ShellWord.of(repository.address());
  }

  private StepResult catchUp() {
    return sets.stream()
        .filter(it -> BackupSecrets.of(it.statefulSet()).equals(change().whileCopying()))
        .flatMap(set ->
            checks(set)
                .lag(change(), SetBackups.report(set.podObjects().stream()), request.force())
                .map(it -> it.map(set::about))
                .stream())
        .findFirst()
        .orElseGet(() ->
            new StepResult.Applied(
                (request.force() ? RepositoryReason.NOT_AWAITED : RepositoryReason.CAUGHT_UP)
                    .with()));
  }

  private List<StepReason> summary() {
    RepositoryChange change = change();
    RepositoryVariables now = checks(sets.getFirst()).variables(change.to());
    List<StepReason> lines = new ArrayList<>();
    lines.add(
        switch (change.type()) {
          case COPY ->
              RepositoryReason.COPIES_TO.with(
                  now.second().map(RepositoryVariables::address).orElse(""));
          case MOVE -> RepositoryReason.BACKS_UP_TO.with(now.address());
          case PASSWORD, SECOND_PASSWORD -> RepositoryReason.ROTATED.with(savePassword());
        });
    change.unusedSecrets().ifPresent(lines::add);
    if (change.type() == ChangeType.MOVE && change.copies()) {
      RepositoryChecks checks = checks(sets.getFirst());
      lines.add(
          RepositoryReason.FORMER_STAYS.with(
              checks.credentials(change.from().first(), commands()::secret),
              argument(checks.variables(change.from()))));
    }
    return lines;
  }

  private StepReason savePassword() {
    return RepositoryReason.SAVE_PASSWORD.with(passwordCommand());
  }

  private String passwordCommand() {
    return commands().secret(change().secret(), RepositoryVariables.PASSWORD);
  }

  private RemedyCommands commands() {
    return new RemedyCommands(target.runtime(), target.set().namespace());
  }

  @Override
  public void close() {
    client.close();
  }
}
