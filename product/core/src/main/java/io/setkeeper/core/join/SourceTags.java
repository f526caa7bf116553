package io.setkeeper.core.join;

import io.setkeeper.core.state.AnnotatedSettings;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.SiteRole;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The tags of a migration's source by which clients may choose members. */
public final class SourceTags {
  /** Setkeeper's bookkeeping, and the tags with which Percona's operator identifies a pod. */
  private static final Set<String> INTERNAL =
      Set.of(
          AnnotatedSettings.TAG,
          SiteRole.TAG,
          SiteRole.HIGHEST_ID_TAG,
          SiteRole.PROMOTED_AT_TAG,
          "podName",
          "serviceName",
          "nodeName");

  private SourceTags() {}

  public static Map<String, String> of(Member member) {
    Map<String, String> tags = new TreeMap<>(member.tags());
    tags.keySet().removeAll(INTERNAL);
    return tags;
  }

  /**
   * The tags of each source member that no new member has all of. A read preference may need them
   * together.
   */
  public static List<String> missing(List<Member> source, List<Map<String, String>> ofNewMembers) {
    return source.stream()
        .map(SourceTags::of)
        .filter(tags ->
            !tags.isEmpty()
                && ofNewMembers.stream()
                    .noneMatch(it -> it.entrySet().containsAll(tags.entrySet())))
        .map(Object::toString)
        .distinct()
        .toList();
  }
}
