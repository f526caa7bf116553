package io.setkeeper.operations.security.auth;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.AuthTransition;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.RollOutChecks;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.manifests.rule.SidecarCredentials;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.Router;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What the objects and the config must be like before the first of the steps that are left. Pure.
 */
record AuthChecks(ObservedSet set, PodTemplate template, AuthTransition plan, AuthRequest request) {
  /** A shell that authenticates, or a command that needs no authentication. */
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
          .filter(client -> !SidecarCredentials.hasCredentials(client))
          .forEach(
              client -> found.add(AuthReason.CONTAINER_WITHOUT_CREDENTIALS.with(client.name())));
    }
    if (plan.target() == AuthMode.REQUIRED && !request.shutOut()) {
      found.addAll(
          RollOutChecks.shellsWithout(SHELL_THAT_WORKS, template, AuthReason.ANONYMOUS_SHELL));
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
            || set.annotation(Annotations.DIRECT_CLIENTS).isPresent());
  }

  private Optional<StepReason> doubles() {
    return losesSessionsAtStepDown()
        ? StepDownRisk.of(set, template).map(AuthReason.DOUBLES::with)
        : Optional.empty();
  }

  /**
   * The reasons why no sidecar can drain the primary's writes ({@link
   * io.setkeeper.mongodb.WriteDrain}) before a member of another authentication mode takes over.
   * Pure.
   */
  private static final class StepDownRisk {
    private StepDownRisk() {}

    /** The first one; empty if none is known. */
    static Optional<StepReason> of(ObservedSet set, PodTemplate template) {
      Optional<MongoVersion> old =
          set.versions().map(Compatibility::release).filter(it -> !it.isSince(8, 0));
      if (old.isPresent()) {
        return Optional.of(AuthReason.OLD_RELEASE.with(old.get()));
      }
      if (!Json.has(
          template.member().orElseThrow().container().tree(), "lifecycle", "preStop", "httpGet")) {
        return Optional.of(AuthReason.NO_HOOK.with());
      }
      return set.primary().flatMap(primary -> ofPriorities(priorities(set, primary.config())));
    }

    /** The priorities of the electable members, by ordinal. */
    private static List<Double> priorities(ObservedSet set, ReplicaSetConfig config) {
      return set.snapshot().pods().stream()
          .sorted(Comparator.comparingInt(Pod::ordinal))
          .flatMap(pod -> config.member(pod.host()).stream())
          .map(Member::priority)
          .filter(it -> it > 0)
          .toList();
    }

    /**
     * The highest ordinal is replaced first. A member of the highest priority takes over by itself
     * when it is back, perhaps from one of a lower ordinal, which has the former mode.
     */
    private static Optional<StepReason> ofPriorities(List<Double> priorities) {
      if (priorities.size() < 2) {
        return Optional.of(AuthReason.NO_SUCCESSOR.with());
      }
      Double highest = Collections.max(priorities);
      return priorities.stream().dropWhile(highest::equals).anyMatch(highest::equals)
          ? Optional.of(AuthReason.TAKEOVER.with())
          : Optional.empty();
    }
  }
}
