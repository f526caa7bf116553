package io.setkeeper.operations.storage.rescue;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.cluster.DirectoryDownload;
import io.setkeeper.remote.cluster.Kube;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The guard of every deletion of a member's volume, for one command. A volume can have the only
 * copy of two things: {@link RollbackFiles}, which are saved to the user's disk, and {@link
 * UnarchivedOplog}, for whose archiving the command waits. What is known to be there, and can't be
 * saved, keeps the volume until the user discards it. What is not known does not, so a lost disk
 * stays replaceable.
 *
 * <p>An operation calls {@link #save} and {@link #unarchived} before its first change, so that it
 * is refused with nothing half done. It calls {@link #before} for each volume, because a member can
 * roll back, and the archive can stop, in the hours between.
 */
public final class VolumeRescue {
  private final DirectoryDownload containers;
  private final RescueOptions options;

  /** Whether the pods' manifests name the volumes' real paths, unlike those of a sandbox. */
  private final boolean searches;

  /** The subjects that were saved or given up, and reported. */
  private final Set<String> settled = new HashSet<>();

  /** By pod, the subject whose search has failed, and gets another attempt before the deletion. */
  private final Map<String, String> unsearched = new HashMap<>();

  /** By pod, the last second that it had when the wait for the archive began. */
  private final Map<String, Long> awaited = new HashMap<>();

  /**
   * @param isLocal whether the pods are processes of this machine
   */
  public VolumeRescue(Kube kube, String namespace, boolean isLocal, RescueOptions options) {
    this(
        isLocal ? DirectoryDownload.local() : DirectoryDownload.in(kube, namespace),
        !isLocal,
        options);
  }

  VolumeRescue(DirectoryDownload containers, boolean searches, RescueOptions options) {
    this.containers = containers;
    this.searches = searches;
    this.options = options;
  }

  public static VolumeRescue of(OperationTarget target, RescueOptions options) {
    return new VolumeRescue(
        target.kube(), target.set().namespace(), target.runtime().isLocal(), options);
  }

  /** The objects of those of these pods that exist. */
  public static List<JsonNode> pods(ObservedSet set, List<String> names) {
    return set.podObjects().stream().filter(it -> names.contains(Json.name(it))).toList();
  }

  /** Whether a pod reports no rollback files. A new one can't until its mongod has answered. */
  public static boolean hasNoFiles(ObservedSet set, String pod) {
    return files(pods(set, List.of(pod))).isEmpty() && unknown(set, List.of(pod)).isEmpty();
  }

  /** A note for each of these pods that does not answer, and has reported no files. */
  public static List<StepReason> unknown(ObservedSet set, List<String> names) {
    return names.stream()
        .filter(it -> !(set.snapshot().mongod(it) instanceof Mongod.InSet))
        .filter(it -> files(pods(set, List.of(it))).isEmpty())
        .map(RescueReason.NOT_KNOWN::with)
        .toList();
  }

  private static List<RollbackFiles> files(List<JsonNode> pods) {
    return pods.stream().flatMap(it -> RollbackFiles.of(it).stream()).toList();
  }

  /**
   * What a rescue is going to do, or has done.
   *
   * @param obstacles the losses that the user has not accepted
   */
  public record Findings(List<StepReason> notes, List<StepReason> obstacles) {
    public static final Findings NONE = new Findings(List.of(), List.of());

    public Findings and(Findings other) {
      return new Findings(
          Stream.concat(notes.stream(), other.notes.stream()).toList(),
          Stream.concat(obstacles.stream(), other.obstacles.stream()).toList());
    }

    /** Refuses the request if there is an obstacle, and names them all. */
    public List<StepReason> notesOrRefuse() {
      if (!obstacles.isEmpty()) {
        throw new BlockedException(
            new StepResult.Blocked(
                obstacles.getFirst(), false, obstacles.subList(1, obstacles.size())));
      }
      return notes;
    }

    /** For volumes that stay: all findings as notes. */
    public List<StepReason> all() {
      return Stream.concat(notes.stream(), obstacles.stream()).toList();
    }
  }

  private static Findings note(StepReason note) {
    return new Findings(List.of(note), List.of());
  }

  private static Findings obstacle(StepReason obstacle) {
    return new Findings(List.of(), List.of(obstacle));
  }

  private Findings loss(StepReason loss) {
    return options.discardsUnsaved() ? note(RescueReason.DISCARDED.with(loss)) : obstacle(loss);
  }

  /** What {@link #save} would do, as far as the pods' status shows it. It changes nothing. */
  public Findings plan(List<JsonNode> pods) {
    return files(pods).stream().map(this::plan).reduce(Findings.NONE, Findings::and);
  }

  private Findings plan(RollbackFiles files) {
    String pod = files.member().pod();
    if (options.directory().isEmpty()) {
      return loss(RescueReason.UNATTENDED.with(pod, files.sentence()));
    }
    Path copy = files.copyIn(options.directory().get());
    if (Files.isDirectory(copy)) {
      return note(RescueReason.SAVED.with(pod, copy, files.sentence()));
    }
    return files
        .obstacle()
        .map(why -> loss(RescueReason.NOT_SAVED.with(pod, why, files.sentence())))
        .orElseGet(() -> note(RescueReason.WILL_SAVE.with(pod, copy, files.sentence())));
  }

  /** Saves these pods' rollback files, unless this command has already settled them. */
  public Findings save(List<JsonNode> pods) {
    return saveReported(pods).and(saveUnreported(pods));
  }

  /** The part of {@link #save} for the files that the pods report. */
  public Findings saveReported(List<JsonNode> pods) {
    return once(files(pods), this::save);
  }

  /** The part of {@link #save} that searches the volumes of the other pods. */
  public Findings saveUnreported(List<JsonNode> pods) {
    if (!searches || options.directory().isEmpty()) {
      return Findings.NONE;
    }
    return once(
        pods.stream()
            .flatMap(it -> RollbackFiles.unreported(it).stream())
            .filter(it -> it.obstacle().isEmpty())
            .toList(),
        this::saveIfAny);
  }

  private Findings once(List<RollbackFiles> subjects, Function<RollbackFiles, Findings> rescue) {
    Findings all = Findings.NONE;
    for (RollbackFiles files : subjects) {
      Findings found = settled.contains(files.name()) ? Findings.NONE : rescue.apply(files);
      if (found.obstacles().isEmpty()) {
        settled.add(files.name());
      }
      all = all.and(found);
    }
    return all;
  }

  private Findings saveIfAny(RollbackFiles files) {
    String pod = files.member().pod();
    try {
      return files.exist(containers) ? save(files) : Findings.NONE;
    } catch (IOException e) {
      unsearched.put(pod, files.name());
      return note(RescueReason.NOT_SEARCHED.with(pod, String.valueOf(e.getMessage())));
    } catch (InterruptedException _) {
      return interrupted(files);
    }
  }

  private static Findings interrupted(RollbackFiles files) {
    Thread.currentThread().interrupt();
    return obstacle(
        RescueReason.NOT_SAVED.with(
            files.member().pod(), "the command was interrupted", files.sentence()));
  }

  private Findings save(RollbackFiles files) {
    Optional<SaveDirectory> directory =
        options.directory().filter(it -> !Files.isDirectory(files.copyIn(it)));
    if (directory.isEmpty()) {
      return plan(files);
    }
    String pod = files.member().pod();
    try {
      return files
          .download(containers, directory.get())
          .map(why -> loss(RescueReason.NOT_SAVED.with(pod, why, files.sentence())))
          .orElseGet(() -> plan(files));
    } catch (IOException e) {
      return loss(RescueReason.NOT_WRITTEN.with(pod, files.copyIn(directory.get()), e));
    } catch (InterruptedException _) {
      return interrupted(files);
    }
  }

  /** The entries that are lost with all these pods' volumes, because archiving has stopped. */
  public Findings unarchived(ObservedSet set, List<String> leaving, UnarchivedOplog.Starts starts) {
    return Optional.of(set)
        .filter(UnarchivedOplog::hasStopped)
        .flatMap(it -> UnarchivedOplog.of(it, leaving, starts))
        .map(it -> loss(stopped(it)))
        .orElse(Findings.NONE);
  }

  private StepReason stopped(UnarchivedOplog oplog) {
    return options.directory().isPresent()
        ? RescueReason.UNARCHIVED.with(oplog.pods(), oplog.archived())
        : RescueReason.UNATTENDED_OPLOG.with(oplog.pods().getFirst(), oplog.archived());
  }

  /** What is lost with the spare volumes of an in-place restore. */
  public Findings ofSpare(List<SpareVolume> volumes) {
    return volumes.stream()
        .flatMap(it -> it.losses(options).stream())
        .map(this::loss)
        .reduce(Findings.NONE, Findings::and);
  }

  /** The wait until it is known whether those volumes' last writes are archived. */
  public Optional<StepResult> beforeSpare(List<SpareVolume> volumes) {
    var _ = ofSpare(volumes).notesOrRefuse();
    return volumes.stream()
        .filter(it -> !options.discardsUnsaved() && it.awaitsReport())
        .findFirst()
        .map(
            it -> new StepResult.Waiting(RescueReason.SPARE_UNCONFIRMED.with(Json.name(it.pvc()))));
  }

  /** The step that must precede the deletion of a pod's volume; empty if it may go now. */
  public Optional<StepResult> before(ObservedSet set, String pod, UnarchivedOplog.Starts starts) {
    Optional.ofNullable(unsearched.get(pod)).ifPresent(settled::remove);
    Findings found = save(pods(set, List.of(pod))).and(awaitArchive(set, pod, starts));
    unsearched.remove(pod);
    return found.notes().isEmpty()
        ? found.obstacles().stream().findFirst().map(StepResult.Waiting::new)
        : Optional.of(new StepResult.Running(found.notes(), Duration.ZERO));
  }

  private Findings awaitArchive(ObservedSet set, String pod, UnarchivedOplog.Starts starts) {
    UnarchivedOplog oplog = UnarchivedOplog.of(set, List.of(pod), starts).orElse(null);
    // The other members' oplogs began before the wait, even if they don't say when.
    if (oplog == null
        || oplog.archived().getEpochSecond()
            >= awaited.computeIfAbsent(pod, _ -> oplog.written())) {
      return Findings.NONE;
    }
    if (!oplog.hasStopped()) {
      return obstacle(RescueReason.ARCHIVING.with(oplog.pods(), oplog.archived()));
    }
    return options.discardsUnsaved() && !settled.add(pod) ? Findings.NONE : loss(stopped(oplog));
  }
}
