package io.setkeeper.status.vitals;

import static java.util.stream.Collectors.joining;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.vitals.CommitQuorum;
import io.setkeeper.core.vitals.IndexBuild;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.problem.StatusCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.node.ObjectNode;

/**
 * An unfinished index build, and the members that it waits for.
 *
 * @param primary the primary's pod
 * @param built the number of voters that have built it
 */
public record IndexBuildStatus(
    IndexBuild build, String primary, List<Awaited> awaited, long built) {
  /** Every build waits for nobody for a moment before its commit. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  /**
   * A member that has not built it yet. Its components are fields of the JSON output.
   *
   * @param reason such as {@code is down}
   * @param blocked whether it does not work on the build
   * @param percent the progress of its present phase
   */
  public record Awaited(String member, String reason, boolean blocked, Optional<Integer> percent) {}

  static IndexBuildStatus of(CommitQuorum quorum, SetWaits set) {
    return new IndexBuildStatus(
        quorum.build(),
        set.pod(),
        quorum.awaited().stream().map(it -> awaited(it, set)).toList(),
        quorum.parts().stream().filter(it -> it.isBuilt() && it.member().voting()).count());
  }

  private static Awaited awaited(CommitQuorum.Part part, SetWaits set) {
    Optional<String> obstacle =
        part.build().isEmpty() ? set.obstacle(part.member()) : Optional.empty();
    return new Awaited(
        set.name(part.member()),
        part.build()
            .map(IndexBuildStatus::progress)
            .or(() -> obstacle)
            .orElse("reports no progress"),
        obstacle.isPresent(),
        part.build().flatMap(IndexBuild::percent));
  }

  private static String progress(IndexBuild build) {
    return build.phase().isEmpty()
        ? "is about to build"
        : "is building (%s%s)"
            .formatted(build.phase(), build.percent().map(it -> ", " + it + "%").orElse(""));
  }

  /** One line for a person. */
  public String text() {
    return "Index build of %s, for %s: %s"
        .formatted(
            build.title(),
            MemberVitals.text(build.age()),
            awaited.isEmpty() ? "built on " + primary + " and the other voters" : reasons());
  }

  private String reasons() {
    return awaited.stream().map(it -> it.member() + " " + it.reason()).collect(joining("; "));
  }

  /** The warning about a build on which no member works any more. */
  Optional<Diagnostic> warning() {
    if (!awaited.stream().allMatch(Awaited::blocked) || build.age().compareTo(GRACE) < 0) {
      return Optional.empty();
    }
    return Optional.of(
        StatusCode.INDEX_BUILD_WAITING.warning(
            "pod/" + primary,
            "the index build of %s still waits after %s: %s"
                .formatted(
                    build.title(),
                    MemberVitals.text(build.age()),
                    awaited.isEmpty()
                        ? "all voters have built it. Unless it is being committed, its commit quorum counts a member that was removed or has no vote"
                        : reasons()),
            "%s. To finish it now, run in mongosh: db.getSiblingDB(%s).runCommand({setIndexCommitQuorum: %s, indexNames: %s, commitQuorum: %d})"
                .formatted(
                    awaited.isEmpty()
                        ? "The primary's sidecar finishes it once all members have built it, unless the set is paused"
                        : "It finishes when these members have built it",
                    literal(build.database()),
                    literal(build.collection()),
                    literal(build.indexes()),
                    built)));
  }

  private static String literal(Object value) {
    return Json.MAPPER.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII).writeValueAsString(value);
  }

  ObjectNode json() {
    ObjectNode json =
        Json.object().put("namespace", build.namespace()).put("seconds", build.age().toSeconds());
    build.indexes().forEach(json.putArray("indexes")::add);
    return json.set("waitsFor", Json.MAPPER.valueToTree(awaited));
  }
}
