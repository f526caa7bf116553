package io.setkeeper.rehearsal;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.ConfigMapStore;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.state.Invocation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The progress of a rehearsal, in a ConfigMap beside its copy. It is created before the copy's
 * other objects, and deleted after them. A kept copy keeps it. Used by one thread.
 *
 * <p>A command takes the state over by writing its process into it. Each later write checks that,
 * so of two commands only the last one continues.
 */
final class RehearsalState {
  private static final ConfigMapStore<ObjectNode> STORE =
      new ConfigMapStore<>(ObjectNode.class, "rehearsal.json", Labels.REHEARSAL_STATE, "1");
  private static final String PROCESS = "process";
  private static final String STEPS = "steps";
  private static final String SCRUB = "scrub";

  /** What a rehearsal has to remember. The names are stored. */
  enum Flag {
    /** The user has not named the namespace. It is deleted with the copy if it has its label. */
    TEMPORARY_NAMESPACE,
    /** The copy is meant to stay. */
    KEPT,
    /** The user's tests are among the steps. They are not stored, because they may have secrets. */
    WITH_TESTS,
    /** Applications may have the copy's Secrets. */
    OPENED,
    /** It has been opened without personal data. */
    SCRUBBED,
    /** The restore has lasted longer than one command, so its time is unknown. */
    INTERRUPTED,
    /** The copy is unfit for further steps. */
    BROKEN,
    /** No step is left, so the next command begins again. */
    FINISHED
  }

  private final Kube kube;
  private final ObjectNode json;
  private Optional<ObjectNode> stored;
  private boolean isTaken;

  private RehearsalState(Kube kube, ObjectNode json, Optional<ObjectNode> stored) {
    this.kube = kube;
    this.json = json;
    this.stored = stored;
  }

  /**
   * Reads the state, or returns a blank one.
   *
   * @throws CommandException if the namespace has that of another deployment
   */
  static RehearsalState read(Kube kube, CopyPlace place) {
    Optional<ObjectNode> found = kube.find(place.stateRef());
    if (found.isEmpty()) {
      ObjectNode json =
          Json.object()
              .put("namespace", place.namespace())
              .put("sourceNamespace", place.sourceNamespace())
              .put("source", place.source());
      return new RehearsalState(kube, json, found);
    }
    return parse(kube, found.get())
        .filter(it -> it.place().equals(place))
        .orElseThrow(() ->
            new CommandException(
                "%s in namespace %s is not that of a rehearsal of %s from namespace %s, or is from a later version of Setkeeper"
                    .formatted(
                        place.stateRef(),
                        place.namespace(),
                        place.source(),
                        place.sourceNamespace()),
                "Choose another namespace: --into NAMESPACE"));
  }

  /** The states in a namespace, or in all if that is empty. */
  static List<RehearsalState> in(Kube kube, String namespace) {
    return STORE.list(kube, namespace).stream()
        .flatMap(it -> parse(kube, it.asObject()).stream())
        .toList();
  }

  /** Whoever may write a ConfigMap must not be able to point it at another namespace. */
  private static Optional<RehearsalState> parse(Kube kube, ObjectNode map) {
    return STORE
        .parse(map)
        .map(it -> new RehearsalState(kube, it, Optional.of(map)))
        .filter(it ->
            it.place()
                .stateRef()
                .equals(Ref.to(Kind.CONFIG_MAP, Json.namespace(map), Json.name(map))));
  }

  CopyPlace place() {
    return new CopyPlace(
        Json.text(json, "namespace"),
        Json.text(json, "sourceNamespace"),
        Json.text(json, "source"));
  }

  boolean exists() {
    return stored.isPresent();
  }

  /** Whether a command has begun a rehearsal that none has finished. */
  boolean isUnfinished() {
    return exists() && !is(Flag.FINISHED);
  }

  /** The arguments of the command that has begun it. */
  List<String> command() {
    return Fields.texts(json, "command");
  }

  /** The names of all StatefulSets that the copy has had. */
  List<String> statefulSets() {
    return Fields.texts(json, "statefulSets");
  }

  /** The target time of the restore. */
  Optional<Instant> restoredTo() {
    return Fields.optional(json, "restoredTo").map(Instant::parse);
  }

  boolean is(Flag flag) {
    return Fields.flag(json, "flags", flag.name());
  }

  /** Changes a flag for the next {@link #save}. */
  RehearsalState set(Flag flag, boolean value) {
    Json.with(json, "flags").put(flag.name(), value);
    return this;
  }

  List<StepReport> reports() {
    return Fields.objects(json, STEPS).stream().map(StepReport::new).toList();
  }

  Optional<StepReport> report(RehearsalStep step) {
    return reports().stream().filter(it -> it.step().equals(step.label())).findFirst();
  }

  /** Forgets the steps of the last rehearsal, for the next {@link #save}. */
  RehearsalState restart(List<String> command) {
    json.remove(List.of(STEPS, "restoredTo"));
    command.forEach(json.putArray("command")::add);
    return set(Flag.FINISHED, false).set(Flag.BROKEN, false);
  }

  /** Stores what a restore is about to create. */
  void beginRestore(List<String> names, Instant time) {
    List<String> all = Stream.concat(statefulSets().stream(), names.stream()).distinct().toList();
    all.forEach(json.putArray("statefulSets")::add);
    json.put("restoredTo", time.toString()).remove(SCRUB);
    set(Flag.INTERRUPTED, false).save();
  }

  /** What an unfinished {@link Scrub} has done, for the next {@link #save}. */
  ObjectNode scrubProgress() {
    return Json.with(json, SCRUB);
  }

  /** Stores the result of a step, in place of its progress. */
  void add(StepReport report) {
    json.remove(SCRUB);
    Json.list(json, STEPS).add(report.json());
    save();
  }

  /** Refuses a state on which another process of this machine works. */
  void checkFree(Invocation by) {
    if (isUnfinished() && by.isAnother(Json.text(json, PROCESS)).orElse(false)) {
      throw new CommandException(
          "Another command (%s) is working on the rehearsal in namespace %s"
              .formatted(Json.text(json, PROCESS), place().namespace()),
          "Wait for it, or stop it");
    }
  }

  /** Stores the state as that of this command. */
  void takeOver(Invocation by) {
    json.put(PROCESS, by.process());
    save();
    isTaken = true;
  }

  /**
   * Stores the changes.
   *
   * @throws CommandException if another command has taken the rehearsal over
   */
  void save() {
    if (isTaken) {
      stored = Optional.of(checkOwn());
    }
    ObjectNode map = STORE.configMap(place().stateRef(), json);
    STORE.save(kube, stored, map);
    stored = Optional.of(stored.orElse(map));
  }

  /** Returns the ConfigMap, if no other command has taken the rehearsal over. */
  ObjectNode checkOwn() {
    return kube.find(place().stateRef())
        .filter(map ->
            parse(kube, map)
                .filter(it -> it.json.path(PROCESS).equals(json.path(PROCESS)))
                .isPresent())
        .orElseThrow(() ->
            new CommandException(
                "Another command has resumed or aborted the rehearsal in namespace "
                    + place().namespace(),
                "Run only one command for a copy at a time"));
  }

  void delete() {
    kube.deleteIfSame(place().stateRef().path(), checkOwn());
  }
}
