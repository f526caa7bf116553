package io.setkeeper.restore.repository;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestoringContainer;
import io.setkeeper.status.backup.RepositoryAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The repository's credentials in a set without backups, which needs them only until it is
 * restored. They are in the Secrets that only the restoring container uses, and the restore deletes
 * those. Pure.
 */
public final class LentCredentials {
  private LentCredentials() {}

  /**
   * Moves the credentials that would stay into a Secret of their own: those that are written in the
   * pod template, or are in a Secret that other containers use too.
   */
  public static Original separate(Original from) {
    ObjectNode statefulSet = from.statefulSet().deepCopy();
    Optional<ObjectNode> found = BackupContainer.in(statefulSet);
    if (found.isEmpty() || from.credentials().isPresent()) {
      return from;
    }
    ObjectNode backup = found.get();
    PodReferences others = othersThan(Json.text(backup, "name"), statefulSet);
    SecretsAndConfigMaps contents = SecretsAndConfigMaps.of(from.around());
    Entry own =
        RepositorySecret.unusedSecret(from.set().name() + RepositorySecret.SUFFIX, contents);
    Map<String, Optional<Entry>> origins = origins(backup, contents);
    List<Entry> moved = new ArrayList<>();
    contents
        .variables(backup)
        .forEach((name, value) -> {
          Optional<Entry> origin = origins.getOrDefault(name, Optional.empty());
          boolean stays =
              origin
                  .map(it -> it.kind() != Kind.SECRET || others.contains("Secret", it.object()))
                  .orElse(!value.contains("$("));
          if (stays && isCredential(name, value)) {
            contents.offer(own.with(name), value);
            PodEditor.env(backup).put(PodEditor.secretVariable(name, own.object(), name));
            origin
                .filter(it -> others.all().map(Entry::of).noneMatch(it::equals))
                .ifPresent(moved::add);
          }
        });
    Stream<Manifest> made = contents.made().stream().map(it -> Original.manifest(Kind.SECRET, it));
    return new Original(from.set(), statefulSet, List.of())
        .with(
            Stream.concat(from.around().stream().map(it -> without(it, moved)), made).toList(),
            from.related());
  }

  private static boolean isCredential(String variable, String value) {
    String name = variable.replaceFirst("^" + RepositoryVariables.SECOND, "");
    return (RepositorySecret.isKey(name) && !RepositoryAddress.namesFile(name))
        || name.equals(RepositoryVariables.PASSWORD)
        || (name.equals(RepositoryVariables.ADDRESS) && RepositorySecret.hasPassword(value));
  }

  /** Where each variable comes from; empty for one that is written in the template. */
  private static Map<String, Optional<Entry>> origins(
      ObjectNode container, SecretsAndConfigMaps contents) {
    Map<String, Optional<Entry>> origins = new HashMap<>();
    for (Entry source : PodEntries.sources(container)) {
      contents.values(source).keySet().forEach(it -> origins.put(it, Optional.of(source.with(it))));
    }
    Container.of(container)
        .env()
        .forEach(it -> origins.put(Json.text(it, "name"), PodEntries.ofVariable(it)));
    return origins;
  }

  private static Manifest without(Manifest object, List<Entry> moved) {
    ObjectNode copy = object.object().deepCopy();
    for (Entry entry : moved) {
      if (entry.kind() == object.ref().type() && entry.object().equals(object.ref().name())) {
        Stream.of("data", "stringData")
            .filter(copy::has)
            .forEach(it -> Json.with(copy, it).remove(entry.key()));
      }
    }
    return new Manifest(object.file(), object.ref(), copy);
  }

  /** The names of the Secrets that only the restoring container of a StatefulSet uses. */
  public static List<String> secrets(JsonNode restored) {
    PodReferences others = othersThan(RestoringContainer.NAME, restored);
    return new PodReferences(PodTemplate.of(restored).spec())
        .all()
        .filter(it -> it.kind() == Kind.SECRET && !others.contains("Secret", it.name()))
        .map(PodReferences.Reference::name)
        .distinct()
        .toList();
  }

  /** Lets the pods start after those Secrets are deleted. */
  public static void makeOptional(ObjectNode restored) {
    List<String> lent = secrets(restored);
    Stream.of("secret", "secretRef", "secretKeyRef")
        .flatMap(it -> PodEditor.of(restored).spec().findValues(it).stream())
        .filter(it -> lent.contains(PodReferences.nameIn(it)))
        .forEach(it -> it.asObject().put("optional", true));
  }

  /** The references of a pod without one container, and without the volumes that only it mounts. */
  private static PodReferences othersThan(String container, JsonNode statefulSet) {
    PodEditor pod = PodEditor.ofCopy(statefulSet);
    List<String> volumes =
        pod.pod().allContainers().stream()
            .filter(it -> it.name().equals(container))
            .flatMap(Container::volumeNames)
            .toList();
    pod.containers().remove(container::equals);
    pod.initContainers().remove(container::equals);
    pod.removeUnmountedVolumes(volumes::contains);
    return new PodReferences(pod.spec());
  }
}
