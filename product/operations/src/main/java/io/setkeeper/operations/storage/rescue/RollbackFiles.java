package io.setkeeper.operations.storage.rescue;

import io.setkeeper.core.vitals.RolledBackWrites;
import io.setkeeper.kubernetes.Placements;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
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
 * @param last the latest rollback that has left files
 */
record RollbackFiles(JsonNode pod, MemberRollbacks member, RolledBackWrites last) {
  /** Empty if the pod reports no files. */
  static Optional<RollbackFiles> of(JsonNode pod) {
    MemberRollbacks member = MemberRollbacks.of(pod);
    return member.rollbacks().lastWithFiles().map(it -> new RollbackFiles(pod, member, it));
  }

  /** What follows the pod's name in that of a copy. */
  static String suffix(RolledBackWrites last) {
    return "-rollback-" + last.at().toString().replaceAll("[-:]", "");
  }

  Path copyIn(SaveDirectory directory) {
    return directory.path().resolve(member.pod() + suffix(last));
  }

  String sentence() {
    return last.sentence("it");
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
      Optional<String> failure =
          files.copy(member.pod(), container, member.rollbacks().directory(), copyIn(directory));
      if (failure.isEmpty()) {
        return failure;
      }
      first = first.or(() -> failure);
    }
    return first;
  }
}
