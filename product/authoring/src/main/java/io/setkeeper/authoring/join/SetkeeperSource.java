package io.setkeeper.authoring.join;

import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.OperationMarks;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.kubernetes.AnnotationReader;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.status.backup.BackupVariables;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * A source that Setkeeper manages, which gets a standby or moves to another namespace or Kubernetes
 * cluster. Pure.
 *
 * <p>To move, it must be paused. Its sidecars would otherwise give their pods the votes back, and
 * they know nothing of the member IDs and pod terminations that the new sidecars record.
 */
record SetkeeperSource(SourceWorkload workload) {

  static Optional<SetkeeperSource> of(SourceWorkload workload) {
    return Optional.of(workload)
        .filter(it ->
            it.template().sidecars().stream().anyMatch(Container::isSetkeeper)
                || it.runsSetkeeper())
        .map(SetkeeperSource::new);
  }

  /** The obstacle of an operation that has left a mark on the StatefulSet. */
  Optional<Diagnostic> unfinishedOperation(String remedy, String cluster) {
    String keyFile =
        new StatefulSetObject(workload.object()).podAnnotation(Annotations.KEY_FILE_MARK);
    Set<String> unfinished = OperationMarks.alerting(annotations().keySet(), keyFile);
    if (unfinished.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        JoinCode.UNFINISHED_OPERATION.error(
            "It has an unfinished operation: " + String.join(", ", new TreeSet<>(unfinished)),
            remedy
                + " For the command, see:\n  setkeeper status "
                + workload.address().arguments()
                + cluster));
  }

  boolean isPaused() {
    return AnnotationReader.read(annotations()).paused();
  }

  /** What in its backups and declared users keeps a new set from joining it. */
  List<Diagnostic> obstacles(NewSet set) {
    List<Diagnostic> found = new ArrayList<>();
    if (repository().isPresent()
        && repository().equals(set.options().backup().map(it -> withoutSlash(it.repository())))) {
      found.add(
          JoinCode.BACKUP_REPOSITORY.error(
              "It uses the repository of --backup, and both sets take backups",
              "Name another path or bucket."));
    }
    for (String name : declared().declarations()) {
      if (workload.sources().find(Kind.SECRET, name).isEmpty()) {
        found.add(
            JoinCode.USERS.warning(
                "Its Secret %s can't be read, so the new set would not manage that user or role"
                    .formatted(name),
                "Create the Secret, or get the permission to read it."));
      }
    }
    return found;
  }

  /**
   * Copies of the Secrets that declare its users and roles. In its own namespace, they are named
   * after the new set, so that they outlive the source's manifests.
   */
  Map<Principal.Kind, List<ObjectNode>> declarations(NewSet set, boolean sharesNamespace) {
    Map<Principal.Kind, List<ObjectNode>> copies = new EnumMap<>(Principal.Kind.class);
    for (Principal.Kind kind : Principal.Kind.values()) {
      for (String name : declared().secrets(kind)) {
        workload
            .sources()
            .find(Kind.SECRET, name)
            .ifPresent(secret -> {
              ObjectNode copy =
                  Meta.create(
                      "v1", "Secret", set.namespace(), sharesNamespace ? renamed(name, set) : name);
              copy.setAll(secret.deepCopy().asObject().retain("data", "stringData"));
              copies.computeIfAbsent(kind, _ -> new ArrayList<>()).add(copy);
            });
      }
    }
    return copies;
  }

  private String renamed(String secret, NewSet set) {
    return set.name()
        + "-"
        + secret.replaceFirst("^" + Pattern.quote(workload.address().name() + "-"), "");
  }

  /** What does not move with the data, and what {@code migrate} can't check. */
  List<String> notes(boolean isInOtherCluster) {
    List<String> notes = new ArrayList<>();
    if (isInOtherCluster) {
      notes.add(
          "The source must stay paused until you delete it, and migrate can't check that in another Kubernetes cluster. Add %s to its manifests."
              .formatted(Annotations.PAUSED));
    }
    if (workload.template().backup().isPresent()) {
      notes.add(
          "The source's backups stay in its repository. Keep that password, to restore earlier times with setkeeper restore --from.");
    }
    Set<String> settings = timeouts().keySet();
    if (!settings.isEmpty()) {
      notes.add(
          "These annotations of the source were not copied: %s."
              .formatted(String.join(", ", settings)));
    }
    return notes;
  }

  /** The annotations of the election and stall timeouts. */
  Map<String, String> timeouts() {
    Map<String, String> timeouts = new TreeMap<>(annotations());
    timeouts.keySet().retainAll(Set.of(Annotations.ELECTION_TIMEOUT, Annotations.STALL_TIMEOUT));
    return timeouts;
  }

  /**
   * The maintenance settings that a new set lacks. They depend on each site's storage and nodes.
   */
  Optional<String> maintenanceNote(NewSet set) {
    return Stream.of(
            MaintenanceAnnotations.MAX_STORAGE,
            MaintenanceAnnotations.REBUILD,
            MaintenanceAnnotations.SPREAD)
        .filter(it ->
            annotations().containsKey(it)
                && !set.options().maintenance().annotations().containsKey(it))
        .map(it -> it + "=" + annotations().get(it))
        .reduce((first, second) -> first + " and " + second)
        .map("Each site has its own maintenance policy. Only the active site has %s."::formatted);
  }

  private Optional<String> repository() {
    return workload
        .template()
        .backup()
        .map(it ->
            BackupVariables.of(it.tree(), workload.sources()).values().get("RESTIC_REPOSITORY"))
        .map(SetkeeperSource::withoutSlash);
  }

  private static String withoutSlash(String repository) {
    return repository.strip().replaceFirst("/+$", "");
  }

  private UserAnnotations declared() {
    return UserAnnotations.of(annotations());
  }

  private Map<String, String> annotations() {
    return Fields.strings(workload.object(), "metadata", "annotations");
  }
}
