package io.setkeeper.core.state;

import io.setkeeper.core.users.UserAnnotations;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/** What is known of the StatefulSet. */
public sealed interface StatefulSetView {
  /** Whether an annotation pauses the set: the sidecars read, but change nothing. */
  default boolean paused() {
    return false;
  }

  /** The StatefulSet could not be read, or has not been read yet. */
  record Unknown(String why) implements StatefulSetView {}

  /** The API server reports that there is no StatefulSet. */
  record Absent() implements StatefulSetView {}

  /**
   * The StatefulSet exists.
   *
   * @param replicas {@code spec.replicas}
   * @param firstOrdinal {@code spec.ordinals.start}, 0 by default
   * @param deleting whether it has a deletionTimestamp
   * @param fresh whether the StatefulSet, the pods, PVCs, state ConfigMap and Lease of this
   *     snapshot were read from the API server itself. A cache may be out of date.
   * @param annotations what its annotations ask for
   * @param unfinished the commands that have begun to change the set, and have not ended
   * @param users its annotations about users and roles
   */
  @RecordBuilder
  record Known(
      String namespace,
      String name,
      int replicas,
      int firstOrdinal,
      boolean deleting,
      boolean fresh,
      AnnotationSpec annotations,
      Set<String> unfinished,
      UserAnnotations users)
      implements StatefulSetView, StatefulSetViewKnownBuilder.With {
    public Known {
      unfinished = Set.copyOf(unfinished);
    }

    /** A StatefulSet that no command is changing. */
    public Known(
        String namespace,
        String name,
        int replicas,
        int firstOrdinal,
        boolean deleting,
        boolean fresh,
        AnnotationSpec annotations) {
      this(
          namespace,
          name,
          replicas,
          firstOrdinal,
          deleting,
          fresh,
          annotations,
          Set.of(),
          new UserAnnotations(Map.of()));
    }

    /** This StatefulSet with another {@code spec.replicas}. */
    public Known scaledTo(int count) {
      return withReplicas(count);
    }

    /** This StatefulSet while an operation keeps a member from voting. */
    public Known withoutVoteOf(int ordinal) {
      MemberSpec own = annotations.member(ordinal);
      Map<Integer, MemberSpec> members = new HashMap<>(annotations.members());
      members.put(
          ordinal,
          new MemberSpec(
              OptionalInt.of(0),
              OptionalDouble.empty(),
              own.hidden(),
              own.delaySecs(),
              own.arbiter(),
              own.tags()));
      return withAnnotations(annotations.withMembers(members));
    }

    @Override
    public boolean paused() {
      return annotations.paused();
    }

    /** The wanted number of members: from the annotation, or else {@code spec.replicas}. */
    public int size() {
      return annotations.size().orElse(replicas);
    }

    /** Whether all pods are to end: the StatefulSet is being deleted or is scaled to 0. */
    public boolean removesAllPods() {
      return deleting || replicas <= 0 || size() <= 0;
    }

    /**
     * Whether membership follows the StatefulSet. If it is being deleted, is scaled to 0, or has a
     * size that can't be understood, no member is added or removed.
     */
    public boolean definesMembers() {
      return !removesAllPods() && annotations.sizeIsKnown();
    }

    /** The ordinals of the wanted members. */
    public IntStream ordinals() {
      return IntStream.range(firstOrdinal, firstOrdinal + size());
    }

    /** The same without arbiters. */
    public IntStream dataOrdinals() {
      return ordinals().filter(ordinal -> !annotations.member(ordinal).arbiter());
    }

    /** Whether the pod with this ordinal is wanted as a member. */
    public boolean wants(int ordinal) {
      return ordinal >= firstOrdinal && ordinal < firstOrdinal + size();
    }

    /**
     * Whether the member with this ordinal was scaled down: membership follows the StatefulSet,
     * which does not want it.
     */
    public boolean scalesDown(int ordinal) {
      return definesMembers() && !wants(ordinal);
    }

    /** The ordinal in a member's host name; empty if the host is not a pod of this StatefulSet. */
    public OptionalInt ordinalOf(HostPort host) {
      String text = host.host();
      int digits = name.length() + 1;
      int end = text.indexOf('.') < 0 ? text.length() : text.indexOf('.');
      boolean isOurs = text.startsWith(name) && end > digits && text.charAt(digits - 1) == '-';
      return isOurs ? ordinal(text.substring(digits, end)) : OptionalInt.empty();
    }

    /** An ordinal as Kubernetes writes it: without leading zeros. */
    private static OptionalInt ordinal(String digits) {
      boolean isNumber = digits.length() <= 9 && (digits.length() == 1 || digits.charAt(0) != '0');
      for (int i = 0; i < digits.length(); i++) {
        isNumber &= digits.charAt(i) >= '0' && digits.charAt(i) <= '9';
      }
      return isNumber ? OptionalInt.of(Integer.parseInt(digits)) : OptionalInt.empty();
    }
  }
}
