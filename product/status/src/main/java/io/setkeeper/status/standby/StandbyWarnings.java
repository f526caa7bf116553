package io.setkeeper.status.standby;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.observe.StandbyView;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.standby.StandbyStatus.SiteMember;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is wrong between the two sites, with the next command. Commands for the other site have no
 * arguments, because this site does not know its context and namespace. Pure.
 *
 * @param others the other site's members
 * @param isAnnounced whether a switch to this site has asked for visible members
 * @param object this site's StatefulSet
 */
record StandbyWarnings(
    StandbyView view,
    List<SiteMember> others,
    boolean isAnnounced,
    String object,
    RemedyCommands commands) {
  /** The same limit as in the alert SetkeeperStandbyLagging. */
  private static final Duration MAX_LAG = Duration.ofMinutes(1);

  private static final String ASK_STANDBY = "Run setkeeper status on the standby.";

  /** A switch that has not moved a vote yet is reported beside what it may be waiting for. */
  List<Diagnostic> find() {
    return Stream.concat(ofState().stream(), announced().stream()).toList();
  }

  private Optional<Diagnostic> ofState() {
    return switch (view.state()) {
      case SYNCING -> degraded();
      case REPLICATING -> lagging().or(this::degraded);
      case SWITCHING -> switching();
      case DISCONNECTED -> isActive() ? unreachable() : disconnected();
      case MISSING ->
          warning(
              StatusCode.STANDBY_MISSING,
              "the standby is missing, so no other site has the current data",
              "When the former active site is back, run setkeeper standby rejoin there.",
              "If it is permanently lost, create another standby with setkeeper create --standby-of.",
              "Or continue without one: " + command("standby remove"));
      case FENCED ->
          warning(
              StatusCode.SITE_FENCED,
              "the other site was promoted, so this site is fenced; its volumes may have writes that the active site lacks",
              "Point all clients to the other site.",
              "Save those writes, and make this site the standby: " + command("standby rejoin"));
      case REMOVED ->
          warning(
              StatusCode.STANDBY_REMOVED,
              "this standby was removed from the replica set, and no longer replicates",
              "Delete its manifests and PVCs when you no longer need its data.");
    };
  }

  private Optional<Diagnostic> lagging() {
    return view.lagBeyondDelay().orElse(0) <= MAX_LAG.toSeconds()
        ? Optional.empty()
        : warning(
            StatusCode.STANDBY_LAGGING,
            "the standby is %d s behind, and a promotion would lose the writes of that time"
                .formatted(view.lagSeconds().orElseThrow()),
            "Check the bandwidth between the sites, and the standby's disks and CPU.");
  }

  /** The standby's own status reports its members as issues. */
  private Optional<Diagnostic> degraded() {
    List<String> faulty =
        others.stream()
            .filter(it -> it.state() == MemberState.DOWN || it.state() == MemberState.RECOVERING)
            .map(it -> it.host() + " is " + it.state())
            .toList();
    return !isActive() || faulty.isEmpty()
        ? Optional.empty()
        : warning(
            StatusCode.STANDBY_DEGRADED,
            "the standby is degraded: " + String.join(", ", faulty),
            ASK_STANDBY);
  }

  private Optional<Diagnostic> announced() {
    if (view.state() != StandbyView.State.REPLICATING) {
      return Optional.empty();
    }
    if (isActive() || !isAnnounced) {
      return view.observer().filter(view.sites()::hasVisibleStandby).isEmpty()
          ? Optional.empty()
          : warning(
              StatusCode.SITE_SWITCH_UNFINISHED,
              "a switch has not finished: the standby's members are visible to clients, but have no votes",
              isActive()
                  ? ASK_STANDBY
                  : "Its sidecars hide them again. If this lasts, see why: " + command("explain"));
    }
    return warning(
        StatusCode.SITE_SWITCH_UNFINISHED,
        "a switch to this site has begun: its members are visible to clients, but have no votes",
        "If no command is running, continue with: " + command("standby switch"),
        "Or hide them again: kubectl annotate %s %s- -n %s%s"
            .formatted(
                object,
                Annotations.JOIN_PHASE,
                commands.namespace(),
                commands.runtime().kubectlOptions()));
  }

  private Optional<Diagnostic> switching() {
    return isActive()
        ? warning(
            StatusCode.SITE_SWITCH_UNFINISHED,
            "the switch to this site has not finished: the other site still has votes",
            "If no command is running, continue with: " + command("standby switch"),
            "To reverse it, run setkeeper standby switch on the other site.")
        : warning(
            StatusCode.SITE_SWITCH_UNFINISHED,
            "the switch to the other site has not finished: this site still has votes",
            "If no command is running, run setkeeper standby switch on the other site.",
            "Or reverse it: " + command("standby switch"));
  }

  private Optional<Diagnostic> unreachable() {
    return warning(
        StatusCode.STANDBY_DISCONNECTED,
        "no member of the standby answers; writes on this site do not depend on it",
        ASK_STANDBY,
        "Check DNS, the network and the certificates between the sites.",
        "Only if the standby is permanently lost, and was not promoted: "
            + command("standby remove"));
  }

  private Optional<Diagnostic> disconnected() {
    if (view.observer().isEmpty()) {
      return warning(
          StatusCode.STANDBY_DISCONNECTED,
          "no mongod of this standby answers as a member",
          "See why: " + command("explain"));
    }
    if (view.reachesOtherSite()) {
      return warning(
          StatusCode.STANDBY_DISCONNECTED,
          "members of the active site answer, but this standby sees no primary",
          "If this lasts longer than an election, run setkeeper status on the active site.");
    }
    return warning(
        StatusCode.STANDBY_DISCONNECTED,
        "no member of the active site answers, so this standby receives no writes",
        "If the active site is running, check DNS, the network and the certificates between the sites.",
        view.applied().isPresent()
            ? "Only if the active site is lost, make this site active: " + command("promote")
            : "If it is lost, restore a backup: no member of this standby is SECONDARY.");
  }

  private boolean isActive() {
    return view.sites().role() == SiteRole.ACTIVE;
  }

  private String command(String name) {
    return commands.setkeeper(name, object);
  }

  private Optional<Diagnostic> warning(StatusCode code, String cause, String... remedy) {
    return Optional.of(code.warning(object, cause, String.join("\n", remedy)));
  }
}
