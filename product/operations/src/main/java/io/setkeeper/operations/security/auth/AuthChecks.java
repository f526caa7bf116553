package io.setkeeper.operations.security.auth;

import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.AuthTransition;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.sharding.ClusterAnnotations;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.RollOutChecks;
import io.setkeeper.engine.ShellClients;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.manifests.rule.SidecarCredentials;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.Router;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the objects and the config must be like before the first of the steps that are left. Pure.
 */
record AuthChecks(ObservedSet set, PodTemplate template, AuthTransition plan, AuthRequest request) {
  /** A login, or a command that needs none. */
  private static final Pattern SHELL_THAT_WORKS =
      Pattern.compile(
          "\\s(-u|--username|--authenticationMechanism)|://[^/\\s]+@|\\.auth\\(|(?i)\\b(ping|hello|ismaster)\\b");

  /**
   * Checks that the operation can read the present mode, and write the others.
   *
   * @throws BlockedException if not
   */
  static void requirePossible(ObservedSet set, PodTemplate template, AuthMode target) {
    if (set.status().mongodb().standIn() && target != AuthMode.OFF) {
      throw new BlockedException(AuthReason.STAND_IN.with());
    }
    boolean isPossible =
        template.server().filter(it -> it.showsAllOptions()).isPresent()
            && (PodAuthentication.modeOf(template) == target
                || PodAuthentication.canEdit(template, target));
    if (!isPossible) {
      throw new BlockedException(AuthReason.OPTIONS_ELSEWHERE.with());
    }
  }

  List<StepReason> obstacles() {
    List<StepReason> found = new ArrayList<>(RollOutChecks.obstacles(set, template));
    if (set.view().cluster().isEmpty()
        && (template.role().isPresent()
            || set.versions().filter(Compatibility::sharded).isPresent())) {
      found.add(AuthReason.SHARDED.with());
    }
    set.status().members().stream()
        .filter(member -> member.pod().isEmpty())
        .forEach(member -> found.add(AuthReason.MEMBER_WITHOUT_POD.with(member.host())));
    if (plan.isRising()) {
      found.addAll(toSwitchOn());
    }
    found.addAll(dangers());
    return found;
  }

  /** The obstacles that also keep a replacement of pods from being turned around. */
  List<StepReason> dangers() {
    List<StepReason> found = new ArrayList<>();
    if (plan.opens() && set.hasHorizons()) {
      found.add(AuthReason.REACHED_FROM_OUTSIDE.with());
    }
    doubles()
        .filter(_ -> !request.acceptsDoubles())
        .ifPresent(it -> found.add(AuthReason.DOUBLES_NOT_ACCEPTED.with(it)));
    return found;
  }

  /** What a person should know, although it blocks nothing. */
  List<StepReason> notes() {
    List<StepReason> found = new ArrayList<>();
    if (plan.changesSessions() && set.isRouter()) {
      found.add(AuthReason.ROUTERS_RESTART.with(Router.SHORT_QUIESCE));
    }
    if (losesSessionsAtStepDown()) {
      if (doubles().isEmpty()) {
        found.add(AuthReason.WRITES_DRAINED.with());
      }
      doubles().filter(_ -> request.acceptsDoubles()).ifPresent(found::add);
      found.add(AuthReason.SECONDARY_READS.with());
    }
    if (plan.changesSessions() && plan.isRising()) {
      found.add(AuthReason.ROLES_COUNT.with());
    }
    return found;
  }

  private List<StepReason> toSwitchOn() {
    List<StepReason> found = new ArrayList<>();
    if (plan.template() == AuthMode.OFF) {
      PodAuthentication.takenNames(template)
          .forEach(name -> found.add(AuthReason.NAME_TAKEN.with(name)));
    } else {
      template.clients().stream()
          .filter(client -> !SidecarCredentials.hasLogin(client))
          .forEach(client -> found.add(AuthReason.CONTAINER_WITHOUT_LOGIN.with(client.name())));
    }
    if (plan.target() == AuthMode.REQUIRED && !request.shutOut()) {
      found.addAll(ShellClients.without(SHELL_THAT_WORKS, template, AuthReason.ANONYMOUS_SHELL));
    }
    return found;
  }

  /**
   * The server to which a client connects assigns its sessions to a user. Behind a router they stay
   * the same, whatever the primary's mode.
   */
  private boolean losesSessionsAtStepDown() {
    return plan.changesSessions()
        && (set.view().cluster().isEmpty()
            || set.annotation(ClusterAnnotations.DIRECT_CLIENTS).isPresent());
  }

  private Optional<StepReason> doubles() {
    return losesSessionsAtStepDown()
        ? StepDownRisk.of(set, template).map(AuthReason.DOUBLES::with)
        : Optional.empty();
  }
}
