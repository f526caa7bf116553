package io.setkeeper.status.standby;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.observe.StandbyView;
import io.setkeeper.observe.StandbyView.State;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.status.problem.RemedyCommands;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.node.ObjectNode;

/**
 * The role of a site, and the state of the standby as that site sees it. Pure.
 *
 * @param lagSeconds the lag of the standby's most recent member; empty if unknown
 * @param dataTime the time of the standby's newest write; empty if unknown
 * @param members the other site's members
 * @param warnings they have no influence on this site's health
 */
public record StandbyStatus(
    SiteRole role,
    State state,
    OptionalLong lagSeconds,
    Optional<Instant> dataTime,
    List<SiteMember> members,
    List<Diagnostic> warnings) {
  public StandbyStatus {
    members = List.copyOf(members);
    warnings = List.copyOf(warnings);
  }

  /** A member of the other site. Its components are fields of the JSON output. */
  public record SiteMember(String host, MemberState state, int votes, OptionalLong lagSeconds) {}

  /** Empty if the set has no standby, and is none. */
  public static Optional<StandbyStatus> of(
      Snapshot snapshot, Decision decision, RemedyCommands commands) {
    if (!(snapshot.statefulSet() instanceof StatefulSetView.Known set)) {
      return Optional.empty();
    }
    boolean isAnnounced =
        snapshot.join().filter(it -> it.phase() == Join.Phase.ANNOUNCE).isPresent();
    return StandbyView.of(snapshot, decision)
        .map(view -> {
          List<SiteMember> members =
              view.sites().other().stream().map(it -> member(view, it)).toList();
          return new StandbyStatus(
              view.sites().role(),
              view.state(),
              view.lagSeconds(),
              view.dataTime(),
              members,
              new StandbyWarnings(view, members, isAnnounced, "statefulset/" + set.name(), commands)
                  .find());
        });
  }

  private static SiteMember member(StandbyView view, Member member) {
    Optional<PeerView> peer = view.observer().flatMap(it -> it.peer(member.id()));
    return new SiteMember(
        member.host().toString(),
        peer.map(PeerView::state).orElse(MemberState.UNKNOWN),
        member.votes(),
        peer.filter(PeerView::healthy)
            .map(it -> view.secondsBehind(it.applied()))
            .orElseGet(OptionalLong::empty));
  }

  /** Whether this site is the standby. */
  public boolean isStandby() {
    return role == SiteRole.STANDBY;
  }

  /** Whether a member belongs to the other site. */
  public boolean isOfOtherSite(String host) {
    return members.stream().anyMatch(it -> it.host().equals(host));
  }

  /** The host of the primary, if it is in the other site. */
  public Optional<String> otherPrimary() {
    return members.stream()
        .filter(it -> it.state() == MemberState.PRIMARY)
        .map(SiteMember::host)
        .findFirst();
  }

  /** The role and the state in a few words. */
  public String summary() {
    return (isStandby() ? "standby, " : "active; its standby is ") + state.text();
  }

  /**
   * Whether this site is a standby that gets no writes, so that its warning explains its health.
   */
  public boolean isCutOff() {
    return isStandby()
        && (state == State.FENCED
            || state == State.REMOVED
            || (state == State.DISCONNECTED && !members.isEmpty()));
  }

  /** The summary, with the standby's lag and data time. */
  public String title() {
    return "Site: "
        + summary()
        + (lagSeconds.isPresent() ? ", %d s behind".formatted(lagSeconds.getAsLong()) : "")
        + dataTime.map(it -> ", with data up to " + it).orElse("");
  }

  /** The object in the JSON output of {@code status} and {@code explain}. */
  public ObjectNode json() {
    ObjectNode json = Json.object().put("role", role.text()).put("state", state.text());
    json.put("lagSeconds", lagSeconds.stream().boxed().findAny().orElse(null));
    json.put("dataTime", dataTime.map(Instant::getEpochSecond).orElse(null));
    json.set("members", Json.MAPPER.valueToTree(members));
    json.putArray("warnings").addAll(warnings.stream().map(Problems::json).toList());
    return json;
  }
}
