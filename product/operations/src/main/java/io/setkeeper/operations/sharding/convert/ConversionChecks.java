package io.setkeeper.operations.sharding.convert;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.ShardPlanReason;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.engine.ArgoApplication;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.RollOutChecks;
import io.setkeeper.manifests.check.InitDataCheck;
import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.sharding.PartNames;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.operations.sharding.ConversionReason;
import io.setkeeper.status.SetStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What the set itself must fulfil before it becomes a shard. Pure. */
record ConversionChecks(ObservedSet set, PodTemplate template) {
  /** What rules the conversion out, or must be done first. */
  List<StepReason> obstacles(boolean isSuspended) {
    List<StepReason> found = new ArrayList<>();
    if (set.status().mongodb().standIn()) {
      return List.of(ConversionReason.STAND_IN.with());
    }
    RollOutChecks.obstacles(set, template)
        .forEach(it -> found.add(ConversionReason.CANT_REPLACE.with(it)));
    owner(isSuspended).ifPresent(found::add);
    set.versions().flatMap(ConversionChecks::versions).ifPresent(found::add);
    if (set.view().name().length() > PartNames.LONGEST_CLUSTER) {
      found.add(ConversionReason.LONG_NAME.with(PartNames.LONGEST_CLUSTER));
    }
    if (set.annotation(Annotations.PAUSED).filter(it -> !it.equals("false")).isPresent()) {
      found.add(ShardPlanReason.PAUSED.with(set.view().name()));
    }
    if (set.hasHorizons()) {
      found.add(ConversionReason.HORIZONS.with());
    }
    if (template
        .member()
        .flatMap(it -> it.value("--clusterAuthMode"))
        .filter(it -> !it.equals("keyFile"))
        .isPresent()) {
      found.add(ConversionReason.X509.with());
    }
    template
        .member()
        .flatMap(InitDataCheck::cause)
        .map(ConversionReason.INIT_DATA::with)
        .ifPresent(found::add);
    named(ConversionReason.ARBITERS, hosts(Member::arbiterOnly)).ifPresent(found::add);
    named(
            ConversionReason.FOREIGN_MEMBERS,
            set.status().members().stream()
                .filter(it -> it.pod().isEmpty() && set.status().whole())
                .map(SetStatus.MemberStatus::host))
        .ifPresent(found::add);
    named(
            ConversionReason.USER_PROBLEMS,
            set.status().users().stream()
                .filter(it -> it.state() == UserStatus.State.PROBLEM)
                .map(UserStatus::text))
        .ifPresent(found::add);
    if (List.of("config", new PartNames(set.view().name()).config()).contains(set.status().set())) {
      found.add(ConversionReason.RESERVED_NAME.with());
    }
    return List.copyOf(found);
  }

  /**
   * A tag such as {@code latest} may have moved since the set's pods pulled it.
   *
   * @param versions those that the new config servers and routers report
   */
  Optional<StepReason> otherRelease(List<String> versions) {
    return set.versions()
        .map(Compatibility::release)
        .flatMap(own ->
            versions.stream()
                .flatMap(it -> MongoVersion.parse(it).stream())
                .filter(it -> !it.equals(own))
                .findFirst()
                .map(it -> ConversionReason.OTHER_RELEASE.with(own, it, set.image())));
  }

  private Stream<String> hosts(Predicate<Member> which) {
    return set.primary().stream()
        .flatMap(it -> it.config().members().stream())
        .filter(which)
        .map(it -> it.host().toString());
  }

  /** The reason with these names; empty if there are none. */
  static Optional<StepReason> named(StepReason.Code code, Stream<String> names) {
    return Optional.of(names.toList()).filter(it -> !it.isEmpty()).map(code::with);
  }

  /**
   * With the role, 5.0 refuses the cluster time that its clients have (error 210); 7.0 keeps the
   * keys for it. {@code addShard} would raise a lower FCV, and so end the way back from an upgrade.
   */
  private static Optional<StepReason> versions(Compatibility versions) {
    if (!versions.release().isSince(7, 0)) {
      return Optional.of(ConversionReason.OLD_RELEASE.with(versions.release()));
    }
    return versions.isAt(versions.release())
        ? Optional.empty()
        : Optional.of(ConversionReason.OLD_FEATURES.with(versions.features(), versions.release()));
  }

  /** Who would remove the role again. Setkeeper's chart stops instead. */
  private Optional<StepReason> owner(boolean isSuspended) {
    JsonNode object = set.statefulSet();
    Optional<ObjectNode> operator = Meta.controller(object);
    if (operator.isPresent()) {
      return operator.map(
          it -> ConversionReason.OPERATOR.with(Meta.kind(it), Json.text(it, "name")));
    }
    Optional<String> tool;
    if (ArgoApplication.manages(object)) {
      tool = Optional.of("Argo CD");
    } else if (Meta.labels(object).keySet().stream()
        .anyMatch(it -> it.endsWith(".toolkit.fluxcd.io/name"))) {
      tool = Optional.of("Flux");
    } else {
      tool =
          ChartValues.release(set.statefulSet())
              .filter(_ -> !ChartValues.isOfChart(set.statefulSet()))
              .map(_ -> "Helm");
    }
    return tool.filter(_ -> !isSuspended).map(ConversionReason.KEPT_BY::with);
  }
}
