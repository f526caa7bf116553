package io.setkeeper.engine;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.vitals.MemberRollbacks;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The notes about the rollback files on a volume that is to be deleted, however old they are. */
public enum RollbackFilesReason implements StepReason.Code {
  ON_VOLUME("pod directory rollback fetch"),
  ON_SPARE_VOLUME("claims rollback"),
  NOT_KNOWN("pod");

  private final String facts;

  RollbackFilesReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }

  /** A note for each of these pods that reports files. */
  public static List<StepReason> of(List<JsonNode> pods) {
    return pods.stream().flatMap(it -> of(MemberRollbacks.of(it)).stream()).toList();
  }

  private static Optional<StepReason> of(MemberRollbacks member) {
    return member
        .rollbacks()
        .lastWithFiles()
        .map(
            it ->
                ON_VOLUME.with(
                    member.pod(), member.rollbacks().directory(), it.sentence("it"), member));
  }

  /** The note for one member. A new pod reports nothing until its mongod has answered. */
  public static Optional<StepReason> of(ObservedSet set, String pod) {
    boolean answers = set.snapshot().mongod(pod) instanceof Mongod.InSet;
    return of(set.podObjects().stream().filter(it -> Json.name(it).equals(pod)).toList()).stream()
        .findFirst()
        .or(() -> Optional.of(NOT_KNOWN.with(pod)).filter(_ -> !answers));
  }
}
