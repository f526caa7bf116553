package io.setkeeper.restore.state;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.ConfigMapStore;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An unfinished restore, as its ConfigMap describes it. It is stored as JSON, with the names of
 * these components. Pure.
 *
 * <p>The ConfigMap is created before the restore's other objects, and deleted after them. It lists
 * what the restore may create. An object belongs to the restore only if it also has the annotation
 * {@link Annotations#RESTORE_ID}, which is part of the request that creates it. So neither a killed
 * command nor a lost response leaves the ownership in doubt.
 *
 * @param id unique, and valid as part of an object's name
 * @param source what is restored: {@code statefulset/shop} or {@code cluster/shop}
 * @param namespace where the restore creates its objects, including this ConfigMap
 * @param time the target time, which for {@code latest} is chosen once
 * @param command the arguments that resume it, such as {@code restore --to latest}, without the
 *     source and the options that select the namespace and the Kubernetes cluster
 * @param objects the API paths of the objects that it may create, in that order
 * @param details whatever else the mode needs to resume; never credentials
 */
@RecordBuilder
public record RestoreState(
    String id,
    Mode mode,
    String sourceNamespace,
    String source,
    String namespace,
    Instant time,
    List<String> command,
    List<String> objects,
    Map<String, String> details)
    implements RestoreStateBuilder.With {

  /** The detail with the names of the pods whose progress {@code status} shows. */
  public static final String PODS = "pods";

  /** The detail with the value of {@code --to}, if the command resumes without it. */
  public static final String TARGET = "target";

  /** The detail with the options that name another repository than a running deployment's own. */
  public static final String ORIGIN = "origin";

  static final ConfigMapStore<RestoreState> STORE =
      new ConfigMapStore<>(RestoreState.class, "restore.json", Labels.RESTORE_STATE, "1");

  private static final String REHEARSE = "rehearse";

  /** The kinds of restores. Their names are stored. */
  public enum Mode {
    NEW_SET,
    AT,
    COLLECTIONS,
    IN_PLACE
  }

  public RestoreState {
    command = List.copyOf(command);
    objects = List.copyOf(objects);
    details = Collections.unmodifiableMap(new TreeMap<>(details));
  }

  public static String newId() {
    return UUID.randomUUID().toString().substring(0, 8);
  }

  /** The name of the StatefulSet or the sharded cluster. */
  public String sourceName() {
    return source.substring(source.indexOf('/') + 1);
  }

  /** The ConfigMap. */
  public Ref ref() {
    return refIn(namespace);
  }

  Ref refIn(String otherNamespace) {
    return Ref.to(Kind.CONFIG_MAP, otherNamespace, "setkeeper-restore-" + id);
  }

  /** Returns a copy of an object that is marked as created by this restore. */
  public ObjectNode marked(ObjectNode object) {
    ObjectNode copy = object.deepCopy();
    Json.with(copy, "metadata", "annotations").put(Annotations.RESTORE_ID, id);
    return copy;
  }

  /** Whether this restore has created an object. */
  public boolean owns(JsonNode object) {
    return Meta.annotation(object, Annotations.RESTORE_ID).equals(id);
  }

  public Optional<String> detail(String name) {
    return Optional.ofNullable(details.get(name));
  }

  /** A detail that is a list of names, separated by commas. */
  public List<String> names(String detail) {
    return Stream.of(detail(detail).orElse("").split(",", -1)).filter(it -> !it.isEmpty()).toList();
  }

  /** The {@link #objects} of one kind. */
  public List<Ref> objects(Kind kind) {
    String prefix = Ref.to(kind, namespace, "").path();
    return objects.stream()
        .filter(it -> it.startsWith(prefix))
        .map(it -> Ref.to(kind, namespace, it.substring(prefix.length())))
        .toList();
  }

  /** The arguments that resume it, as text for a shell, without the options for the place. */
  public String resumeCommand() {
    List<String> words = new ArrayList<>(command);
    words.add(Math.min(words.size(), mode == Mode.AT || belongsToUndo() ? 2 : 1), source);
    return words.stream().map(ShellWord::of).collect(Collectors.joining(" "));
  }

  /** The same for its removal. */
  public String abortCommand() {
    return "%s %s --abort --into %s"
        .formatted(
            belongsToRehearsal() ? REHEARSE : "restore",
            ShellWord.of(source),
            ShellWord.of(namespace));
  }

  /** Whether it is the worker of an undo. */
  public boolean belongsToUndo() {
    return command.indexOf("undo") == 0;
  }

  /** Whether it is the first step of a rehearsal, which also removes it. */
  public boolean belongsToRehearsal() {
    return command.indexOf(REHEARSE) == 0;
  }

  /** The advice with both commands. */
  public StepReason commands() {
    return ResumeReason.COMMANDS.with(resumeCommand(), abortCommand());
  }

  /**
   * The sentences about this restore. They need only the names of the original, which may be lost.
   */
  public Wording wording(RuntimeTarget runtime) {
    String name = sourceName();
    return new Wording(
        runtime,
        new MongoSet(sourceNamespace, name, name, 0, 0, name, "", "", 0, false, false, List.of()));
  }

  public RestoreState with(String detail, String value) {
    Map<String, String> all = new HashMap<>(details);
    all.put(detail, value);
    return withDetails(all);
  }

  public ObjectNode toConfigMap(String in) {
    return marked(STORE.configMap(refIn(in), this));
  }

  /** Parses a ConfigMap; empty if it is not a restore's, or is damaged. */
  public static Optional<RestoreState> of(JsonNode configMap) {
    return STORE
        .parse(configMap)
        .filter(it -> !it.id.isEmpty() && it.ref().name().equals(Json.name(configMap)));
  }
}
