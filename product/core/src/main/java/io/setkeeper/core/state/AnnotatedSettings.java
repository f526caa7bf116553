package io.setkeeper.core.state;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The names of the settings that a member has from its annotation {@code setkeeper.io/member-N}:
 * its priority, hidden and delay, unless they are MongoDB's default. When the annotation no longer
 * has one of them, the member gets the default back.
 *
 * <p>The names are in the member's tag {@value #TAG}, so they change in the same reconfig as the
 * settings. Without them, a member that its annotation had hidden would look like one that a person
 * has hidden in the config itself, and that one stays as it is.
 *
 * <p>Tags stay when the annotation no longer has them: mongod refuses a config without a tag that
 * {@code settings.getLastErrorModes} uses.
 */
public record AnnotatedSettings(Set<String> names) {
  /** The tag that has the names. */
  public static final String TAG = "setkeeper";

  private static final String PRIORITY = "priority";
  private static final String HIDDEN = "hidden";
  private static final String DELAY = "delay";

  public AnnotatedSettings {
    names = Set.copyOf(names);
  }

  /** The settings that the member has from its annotation. A tag with other words is a person's. */
  public static AnnotatedSettings of(Member member) {
    return new AnnotatedSettings(
        Arrays.stream(member.tags().getOrDefault(TAG, "").split(","))
            .filter(List.of(PRIORITY, HIDDEN, DELAY)::contains)
            .collect(Collectors.toSet()));
  }

  private static AnnotatedSettings of(MemberSpec annotation) {
    Set<String> names = new TreeSet<>();
    if (annotation.priority().orElse(1) != 1) {
      names.add(PRIORITY);
    }
    if (annotation.hidden().orElse(false)) {
      names.add(HIDDEN);
    }
    if (annotation.delaySecs().orElse(0) != 0) {
      names.add(DELAY);
    }
    return new AnnotatedSettings(names);
  }

  /** Whether the member still has a setting that has gone from the annotation. */
  public boolean hasLeftovers(MemberSpec annotation) {
    return !of(annotation).names.containsAll(names);
  }

  /** The annotation's settings, and the defaults of those that have gone from it. */
  public MemberSpec with(MemberSpec annotation) {
    return new MemberSpec(
        annotation.votes(),
        annotation.priority().isEmpty() && names.contains(PRIORITY)
            ? OptionalDouble.of(1)
            : annotation.priority(),
        annotation.hidden().or(() -> Optional.of(false).filter(it -> names.contains(HIDDEN))),
        annotation.delaySecs().isEmpty() && names.contains(DELAY)
            ? OptionalLong.of(0)
            : annotation.delaySecs(),
        annotation.arbiter(),
        annotation.tags());
  }

  /** The member's tags with those of the annotation, and with the names of its settings. */
  public Map<String, String> tags(Map<String, String> tags, MemberSpec annotation) {
    Map<String, String> next = new HashMap<>(tags);
    next.putAll(annotation.tags());
    if (!names.isEmpty()) {
      next.remove(TAG);
    }
    Set<String> now = new TreeSet<>(of(annotation).names);
    if (!now.isEmpty()) {
      next.put(TAG, String.join(",", now));
    }
    return next;
  }

  /**
   * Whether {@link #hide} has marked a member without a vote, and it was not announced since. A
   * standby's member keeps the mark when it becomes visible only to relay the oplog.
   */
  public static boolean isMarkedHidden(Member member) {
    return member.votes() == 0 && of(member).names.contains(HIDDEN);
  }

  /** A non-voting member, hidden until the settings of its annotation are applied. */
  public static Member hide(Member member) {
    if (member.hidden()) {
      return member;
    }
    Set<String> names = new TreeSet<>(of(member).names);
    names.add(HIDDEN);
    Map<String, String> tags = new HashMap<>(member.tags());
    tags.put(TAG, String.join(",", names));
    return new Member(
        member.id(),
        member.host(),
        0,
        0,
        true,
        member.delaySecs(),
        false,
        false,
        tags,
        member.horizons());
  }
}
