package io.setkeeper.core.vitals;

import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * How far the members are with an index build of their primary, which commits it once enough of
 * them have built it.
 *
 * @param parts one for each data-bearing member
 */
public record CommitQuorum(IndexBuild build, List<Part> parts) {
  /**
   * A member's part of the build.
   *
   * @param build empty if the member has not begun, or can't be asked
   */
  public record Part(Member member, Optional<IndexBuild> build) {
    public boolean isBuilt() {
      return build.filter(IndexBuild::isBuilt).isPresent();
    }
  }

  /** The quorum of a primary's build, from the builds that each member reports. */
  public static CommitQuorum of(
      IndexBuild build, ReplicaSetConfig config, Function<Member, List<IndexBuild>> reported) {
    return new CommitQuorum(
        build,
        config.members().stream()
            .filter(it -> !it.arbiterOnly())
            .map(it -> new Part(it, reported.apply(it).stream().filter(build::isSameAs).findAny()))
            .toList());
  }

  /** The quorum that the client asked for; empty if no member remembers it. */
  public Optional<String> requested() {
    return parts.stream()
        .flatMap(it -> it.build().flatMap(IndexBuild::quorum).stream())
        .findFirst();
  }

  /** The members that count and have not built it. Only the default counts just the voters. */
  public List<Part> awaited() {
    boolean countsAll = requested().filter(it -> !it.equals(IndexBuild.VOTING_MEMBERS)).isPresent();
    return parts.stream()
        .filter(it -> !it.isBuilt() && (countsAll || it.member().voting()))
        .toList();
  }

  /**
   * Whether the build waits only for members that have left or lost their votes. mongod counts the
   * quorum when a member reports, but not after a reconfig (measured), so it would wait forever.
   *
   * <p>Why it is safe to set the default quorum then: every member that could count has built the
   * index. So the build waits for nobody new, and a quorum that a client chose is lowered only if
   * the set can't meet it any more. If that choice is unknown, any member could count.
   */
  public boolean isOrphaned() {
    return requested().isPresent() ? awaited().isEmpty() : parts.stream().allMatch(Part::isBuilt);
  }
}
