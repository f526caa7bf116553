package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.SpareMember;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.template.BackupDisk;
import io.setkeeper.manifests.template.BackupSupport;
import io.setkeeper.manifests.template.Container;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The check of the container that makes backups: it can open copies of the member's files. */
final class BackupCheck implements Check {

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return Stream.concat(ofContainers(set), new RestoreTestJobCheck().findings(set, scope));
  }

  private static Stream<Diagnostic> ofContainers(DeclaredSet set) {
    return set.template().containers().stream()
        .filter(Container::isBackup)
        .flatMap(container ->
            finding(set, container)
                .or(() -> eviction(set, container))
                .or(() -> sizeLimit(set, container))
                .or(() -> tooFewMembers(set))
                .or(() -> workSpace(set, container))
                .or(() -> seed(set, container))
                .stream());
  }

  private static Optional<Diagnostic> seed(DeclaredSet set, Container backup) {
    Function<Container, List<JsonNode>> secrets =
        it -> it.tree().path("envFrom").findValues("name");
    return set.template()
        .seed()
        .filter(it ->
            !it.image().equals(backup.image()) || !secrets.apply(it).equals(secrets.apply(backup)))
        .map(it ->
            CheckCode.BACKUP.warning(
                set.item(),
                "container %s has another image or other Secrets than container %s: new members may not start from the backup"
                    .formatted(it.name(), backup.name()),
                "Run setkeeper modernize, which copies them"));
  }

  /** The members of another site may make a lock harmless. */
  private static Optional<Diagnostic> tooFewMembers(DeclaredSet set) {
    JsonNode statefulSet = set.item().tree();
    return SpareMember.missingIn(statefulSet)
        .filter(_ -> statefulSet.at("/spec/replicas").asInt(0) > 0)
        .filter(_ -> !statefulSet.at("/metadata/annotations").has(Annotations.JOIN_SEEDS))
        .map(remedy ->
            CheckCode.BACKUP.warning(
                set.item(), "it has no member to spare, so it takes no base backups", remedy));
  }

  private static Optional<Diagnostic> workSpace(DeclaredSet set, Container container) {
    JsonNode volume = BackupDisk.workVolume(set.pod(), container.tree()).orElseGet(Json::object);
    long size = BackupDisk.largest(List.of(volume.at("/ephemeral/volumeClaimTemplate")));
    long data = BackupDisk.largest(set.pvcs());
    boolean isSmall =
        volume.has("emptyDir")
            ? data > BackupDisk.LARGE_FOR_A_NODE
                && !Json.has(container.tree(), "resources", "requests", "ephemeral-storage")
            : size > 0 && size < data;
    return BackupDisk.volumeFor(data)
        .filter(_ -> isSmall && !container.hasVariable("SETKEEPER_BACKUP_SNAPSHOT_CLASS"))
        .filter(_ ->
            BackupDisk.needsCopy(
                BackupContainer.hasRestoreTest(container.tree()), set.mongod().image()))
        .map(wanted ->
            CheckCode.BACKUP.warning(
                set.item(),
                "backups copy up to %s to %s, and fail once the data has outgrown it"
                    .formatted(
                        Quantity.of(data), size > 0 ? "a smaller work volume" : "the node's disk"),
                BackupDisk.remedy(wanted.text())));
  }

  private static Optional<Diagnostic> sizeLimit(DeclaredSet set, Container container) {
    Optional<Quantity> known = container.variable(BackupDisk.VOLUME_LIMIT).flatMap(Quantity::parse);
    return BackupDisk.sizeLimit(set.pod(), container.tree())
        .filter(limit -> known.filter(it -> it.compareTo(limit) <= 0).isEmpty())
        .map(limit ->
            CheckCode.BACKUP.warning(
                set.item(),
                ("container %s does not know that its work directory has a sizeLimit of"
                        + " %s: a large backup gets the pod evicted, with its mongod")
                    .formatted(container.name(), limit.text()),
                "Give it the variable %s with the value \"%d\""
                    .formatted(BackupDisk.VOLUME_LIMIT, limit.bytes())));
  }

  private static Optional<Diagnostic> eviction(DeclaredSet set, Container container) {
    return BackupDisk.limited(set.pod())
        .filter(_ -> BackupDisk.isOnNode(set.pod(), container.tree()))
        .filter(_ -> !container.hasVariable(BackupDisk.LIMIT))
        .map(_ ->
            CheckCode.BACKUP.warning(
                set.item(),
                ("container %s does not know the pod's limit of ephemeral-storage: a large"
                        + " backup gets the pod evicted, with its mongod")
                    .formatted(container.name()),
                "Run setkeeper modernize, which adds the variable " + BackupDisk.LIMIT));
  }

  private static Optional<Diagnostic> finding(DeclaredSet set, Container container) {
    String image = set.mongod().image();
    // In a sandbox of an earlier version, the container has an image of its own.
    if (container.hasCommand() && !container.image().equals(image)) {
      return Optional.of(
          CheckCode.BACKUP.error(
              set.item(),
              ("container %s has the image %s, and mongod has %s: only the same MongoDB version"
                      + " can open the backups")
                  .formatted(container.name(), container.image(), image),
              "Give container %s the image %s".formatted(container.name(), image)));
    }
    return BackupSupport.obstacle(set.pod(), set.member())
        .map(why ->
            CheckCode.BACKUP.error(
                set.item(),
                "container %s can't make backups: %s".formatted(container.name(), why),
                "Remove the container, or correct that before the members have data"));
  }
}
