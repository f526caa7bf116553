package io.setkeeper.operations.storage.rescue;

import io.setkeeper.core.vitals.RolledBackWrites;
import io.setkeeper.kubernetes.Placements;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.remote.cluster.DirectoryDownload;
import io.setkeeper.status.vitals.MemberRollbacks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The rollback files on one pod's volume, and their download. A copy gets its name only when it is
 * complete, so a later command can rely on one that exists.
 *
 * @param path their directory in the pod
 * @param name that of the copy
 * @param sentence what is known of the writes in them
 */
record RollbackFiles(
    JsonNode pod, MemberRollbacks member, String path, String name, String sentence) {
  /** Empty if the pod reports no files. */
  static Optional<RollbackFiles> of(JsonNode pod) {
    MemberRollbacks member = MemberRollbacks.of(pod);
    String path = member.rollbacks().directory();
    return member
        .rollbacks()
        .lastWithFiles()
        .map(it ->
            new RollbackFiles(pod, member, path, member.pod() + suffix(it), it.sentence("it")));
  }

  /**
   * The files that a pod may have without reporting them. A sidecar learns of a rollback only from
   * mongod's recent log, so it misses one from before its time.
   */
  static Optional<RollbackFiles> unreported(JsonNode pod) {
    if (of(pod).isPresent()) {
      return Optional.empty();
    }
    return new PodObject(pod)
        .template(ConfigMaps.NONE)
        .member()
        .map(it ->
            new RollbackFiles(
                pod,
                MemberRollbacks.of(pod),
                it.dataDirectory().replaceFirst("/*$", "/rollback"),
                "%s-rollback-%s".formatted(Json.name(pod), Json.uid(pod)),
                "they are from a rollback that no sidecar has reported"));
  }

  /**
   * Whether there are any. It needs a pod without an {@link #obstacle}.
   *
   * @throws IOException if the pod does not tell
   */
  boolean exist(DirectoryDownload files) throws IOException, InterruptedException {
    return files.hasFiles(member.pod(), containers().getFirst(), path);
  }

  /** What follows the pod's name in that of a copy. */
  static String suffix(RolledBackWrites last) {
    return "-rollback-" + last.at().toString().replaceAll("[-:]", "");
  }

  Path copyIn(SaveDirectory directory) {
    return directory.path().resolve(name);
  }

  /** Why the pod's status rules a download out. */
  Optional<String> obstacle() {
    if (Placements.of(new PodObject(pod)).unreportedSince().isPresent()) {
      return Optional.of("its node does not report");
    }
    return Optional.of("no container with its volume runs").filter(_ -> containers().isEmpty());
  }

  /**
   * The container that takes backups also mounts the volume, and runs while mongod crashes. If the
   * pod does not show which one is mongod's, all are tried.
   */
  private List<String> containers() {
    return member
        .container()
        .map(it -> Stream.of(it, "backup"))
        .orElseGet(() -> new PodObject(pod).allStatuses().stream().map(it -> Json.text(it, "name")))
        .filter(name ->
            new PodObject(pod)
                .status(name)
                .filter(it -> Json.has(it, "state", "running"))
                .isPresent())
        .toList();
  }

  /**
   * Copies the files, and returns why the pod has not given them.
   *
   * @throws IOException if they can't be written
   */
  Optional<String> download(DirectoryDownload files, SaveDirectory directory)
      throws IOException, InterruptedException {
    if (obstacle().isPresent()) {
      return obstacle();
    }
    var _ = directory.create();
    Optional<String> first = Optional.empty();
    for (String container : containers()) {
      Optional<String> failure = files.copy(member.pod(), container, path, copyIn(directory));
      if (failure.isEmpty()) {
        return failure;
      }
      first = first.or(() -> failure);
    }
    return first;
  }
}
