package io.setkeeper.observe;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.vitals.VitalSigns;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * What a sidecar knows of its member, for {@code status}. The sidecar keeps one on its pod, and
 * makes a new one for each request at {@link #PATH}. No sidecar or operation acts on a report.
 *
 * @param at when the pass of the control loop began
 * @param specHash the {@link #hashOf hash} of the StatefulSet before that pass
 * @param mongodSince when the mongod's container started
 * @param member empty if the mongod did not answer, or is in no set
 * @param coordinator present only on the coordinator of a sharded cluster
 */
public record MemberReport(
    Instant at,
    String specHash,
    Optional<Instant> mongodSince,
    Optional<Mongod.InSet> member,
    Decision decision,
    Details details,
    Optional<CoordinatorReport> coordinator) {
  /**
   * The sidecar's endpoint. Each line of a request has the digests of some credentials, separated
   * by spaces. The sidecar answers only if mongod accepts one of each line.
   */
  public static final String PATH = "/report";

  /** How often an unchanged report is written again, which shows that its sidecar still works. */
  public static final Duration RENEWAL = Duration.ofMinutes(1);

  /** The age at which a report expires. It allows for one lost renewal, and for clock skew. */
  public static final Duration LIFETIME = Duration.ofMinutes(3);

  /**
   * What the control loop does not read.
   *
   * @param certificate the chain that mongod presents to every client
   */
  public record Details(
      Optional<String> version, VitalSigns vitals, Optional<CertificateText> certificate) {
    public static final Details UNKNOWN =
        new Details(Optional.empty(), VitalSigns.UNKNOWN, Optional.empty());
  }

  /**
   * A hash of what a StatefulSet asks of the sidecars. Its generation does not cover annotations.
   */
  public static String hashOf(JsonNode statefulSet) {
    Map<String, String> requests =
        new TreeMap<>(Fields.strings(statefulSet, "metadata", "annotations"));
    requests
        .keySet()
        .removeIf(key ->
            !key.contains(Annotations.PREFIX)
                || key.startsWith(Annotations.MAINTAIN_PREFIX)
                || key.equals(Annotations.BACKUP_REQUEST));
    return Json.text(statefulSet, "metadata", "generation")
        + "-"
        + Integer.toHexString(requests.toString().hashCode());
  }

  public MemberReport with(Details read) {
    return new MemberReport(at, specHash, mongodSince, member, decision, read, coordinator);
  }

  /** Whether another report differs only in time and measurements, which can wait for a renewal. */
  public boolean hasSameStateAs(MemberReport other) {
    return state().equals(other.state());
  }

  private List<Object> state() {
    return List.of(
        specHash,
        mongodSince,
        decision.reason().what(),
        coordinator,
        member.map(MemberReport::state));
  }

  private static List<Object> state(Mongod.InSet in) {
    return List.of(
        in.writable(),
        in.term(),
        in.config(),
        in.compatibility(),
        in.peers().stream()
            .map(it -> List.<Object>of(it.state(), it.healthy(), lags(it, in)))
            .toList());
  }

  private static boolean lags(PeerView peer, Mongod.InSet observer) {
    long delay = observer.config().member(peer.id()).map(Member::delaySecs).orElse(0L);
    return observer.writable()
        && peer.applied().secondsBehind(observer.applied())
            > Policy.PROMOTION_LAG.toSeconds() + delay;
  }
}
