package io.setkeeper.manifests.model;

import io.setkeeper.core.backup.PauseWritesSetting;
import io.setkeeper.core.reconcile.VoteAssignment;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.manifests.template.BackupSupport;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Whether the members that a StatefulSet declares have one that a base backup may lock, when all of
 * them are healthy. It predicts the choice of {@code BackupSource}, for {@code check}, {@code
 * status} and the operations. It does not apply while members outside the StatefulSet have the
 * votes.
 */
public final class SpareMember {
  private SpareMember() {}

  /** The remedy if the set has backups and members, but can take no base backup. */
  public static Optional<String> missingIn(JsonNode statefulSet) {
    PodTemplate pod = PodTemplate.of(statefulSet);
    List<DeclaredMember> members = DeclaredMember.allOf(statefulSet);
    int current = (int) members.stream().filter(DeclaredMember::isCurrent).count();
    return pod.backup().isEmpty()
            || members.isEmpty()
            || existsAmong(members, BackupSupport.pausesWrites(pod))
        ? Optional.empty()
        : Optional.of(PauseWritesSetting.withoutSpareMember(current));
  }

  private static boolean existsAmong(List<DeclaredMember> members, boolean pausesWrites) {
    long willing = members.stream().filter(DeclaredMember::mayVote).count();
    int votes = VoteAssignment.wanted((int) willing);
    long withData = votes - members.stream().filter(DeclaredMember::arbiter).count();
    List<DeclaredMember> current = members.stream().filter(DeclaredMember::isCurrent).toList();
    if (current.size() < 2) {
      return pausesWrites && withData == 1; // only the primary can be locked
    }
    return votes < willing
        || current.stream().anyMatch(it -> !it.mayVote())
        || withData > ReplicaSetConfig.majorityOf(votes)
        || (pausesWrites && withData <= 2);
  }
}
