package io.setkeeper.core.plan;

import io.setkeeper.core.keys.Annotations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells from the annotations of a StatefulSet which operation has left them. The CLI's inventory
 * and the sidecar's alert both ask here, so they agree.
 */
public final class OperationMarks {
  /**
   * The operations that raise an alert, with their commands. Between their steps, a healthy set is
   * worse off than before: a member has no vote, or the members still accept a key that was to be
   * replaced.
   */
  private static final Map<OperationKind, String> ALERTING =
      Map.of(
          OperationKind.VOLUME_REPLACEMENT, "resize",
          OperationKind.MEMBER_REPLACEMENT, "replace",
          OperationKind.KEY_ROTATION, "rotate key-file");

  /** This command's moves count as replacements of a member, but only it can finish them. */
  private static final String SPREAD = "spread";

  /** All commands that {@link #alerting} can name. */
  public static final List<String> COMMANDS =
      Stream.concat(ALERTING.values().stream(), Stream.of(SPREAD)).toList();

  /** How the cluster hold of a conversion begins. The StatefulSet's name follows. */
  public static final String CONVERSION_HOLD = "shard statefulset/";

  private OperationMarks() {}

  /**
   * The commands of the unfinished operations that raise an alert.
   *
   * @param annotations the keys of the StatefulSet's annotations
   * @param keyFile the mark in its pod template; empty if there is none
   */
  public static Set<String> alerting(Set<String> annotations, String keyFile) {
    Stream<String> ofMembers =
        annotations.stream()
            .map(key -> key.substring(key.lastIndexOf('-') + 1))
            .flatMap(ordinal ->
                annotations.contains(Annotations.MOVED_MEMBER + ordinal)
                    ? Stream.of(SPREAD)
                    : onMember(annotations::contains, ordinal).map(ALERTING::get).stream());
    Stream<OperationKind> ofKey =
        Stream.of(OperationKind.KEY_ROTATION).filter(_ -> hasFormerKey(keyFile));
    return Stream.concat(ofMembers, ofKey.map(ALERTING::get)).collect(Collectors.toSet());
  }

  /** The operation that works on a member. A replacement takes the vote as a resize does. */
  public static Optional<OperationKind> onMember(Predicate<String> hasAnnotation, String ordinal) {
    if (hasAnnotation.test(Annotations.REPLACED_MEMBER + ordinal)
        || hasAnnotation.test(Annotations.MOVED_MEMBER + ordinal)) {
      return Optional.of(OperationKind.MEMBER_REPLACEMENT);
    }
    return Optional.of(OperationKind.VOLUME_REPLACEMENT)
        .filter(_ -> hasAnnotation.test(Annotations.HELD_MEMBER + ordinal));
  }

  /** Whether pods with this mark of their key file still accept the former key. */
  public static boolean hasFormerKey(String keyFile) {
    return keyFile.endsWith(KeyRotation.WITH_FORMER);
  }

  /** The operation that has set a cluster hold. Its value is the command that continues it. */
  public static OperationKind holder(String hold) {
    if (hold.startsWith("upgrade --")) {
      return hold.contains(" --back") ? OperationKind.ROLLBACK : OperationKind.UPGRADE;
    }
    return hold.startsWith(CONVERSION_HOLD)
        ? OperationKind.CONVERSION
        : OperationKind.EXTERNAL_CHANGE;
  }
}
