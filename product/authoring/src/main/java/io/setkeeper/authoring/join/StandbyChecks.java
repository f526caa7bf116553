package io.setkeeper.authoring.join;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ExternalServices;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.RoutableNames;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.mongodb.survey.ServerSurvey.Replication;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.SituationReader;
import java.util.List;
import java.util.Optional;

/**
 * Finds what a Setkeeper set needs before it can get a standby, and the commands for that. Pure.
 *
 * @param cluster the options that name the source's Kubernetes cluster, with a space before each
 */
record StandbyChecks(SourceWorkload workload, String cluster) {

  static final Diagnostic SHARDED =
      JoinCode.UNSUPPORTED.error(
          "Sharded standbys are not supported: only a replica set can have a standby",
          "To survive the loss of a Kubernetes cluster, keep backups outside it, for setkeeper restore --from.");

  static final Diagnostic NOT_SETKEEPER =
      JoinCode.STANDBY.error(
          "It is not a StatefulSet with Setkeeper's sidecar, which both sites need",
          "Name one as NAMESPACE/statefulset/NAME. Move any other MongoDB to Setkeeper first, with create --join or modernize.");

  /** Empty unless Setkeeper manages the source. */
  static Optional<StandbyChecks> of(JoinSource source, String cluster) {
    return source
        .workload()
        .flatMap(SetkeeperSource::of)
        .map(it -> new StandbyChecks(it.workload(), cluster));
  }

  Optional<Diagnostic> role(Optional<Replication> replication) {
    if (dependsOnOtherSite()
        || replication
            .flatMap(it -> it.config().member(it.self()))
            .filter(SiteRole.STANDBY::includes)
            .isPresent()) {
      return Optional.of(
          JoinCode.STANDBY.error(
              "It is itself a standby",
              "Name the active site. If that is lost, promote this one first:\n  "
                  + command("promote")));
    }
    return situation()
        .migration()
        .map(_ ->
            JoinCode.UNFINISHED_OPERATION.error(
                "It has an unfinished migration",
                "Finish that first. For the command, see:\n  " + command("status")));
  }

  Optional<Diagnostic> members(ReplicaSetConfig config) {
    List<Member> standby = config.members().stream().filter(SiteRole.STANDBY::includes).toList();
    if (!standby.isEmpty()) {
      return Optional.of(
          JoinCode.STANDBY.error(
              "It already has a standby, at %s, and a second standby is not supported"
                  .formatted(standby.getFirst().host()),
              "If that one is lost, or to replace it, remove it first:\n  "
                  + command("standby remove")));
    }
    return config.members().stream()
        .map(Member::host)
        .filter(it -> !isPod(it))
        .map(HostPort::toString)
        .reduce((first, second) -> first + "," + second)
        .map(hosts ->
            JoinCode.STANDBY.error(
                "It has members outside its StatefulSet. Votes spread over Kubernetes clusters and automatic failover between them are not supported",
                "All members must belong to one of the two sites. To remove the others:\n  kubectl annotate %s %s=%s --overwrite%s"
                    .formatted(
                        workload.address().arguments(),
                        Annotations.REMOVE_MEMBERS,
                        hosts,
                        cluster)));
  }

  private boolean isPod(HostPort member) {
    String namespace = workload.address().namespace();
    return names()
            .pattern()
            .filter(it -> it.ordinalOf(member, statefulSet().firstOrdinal()).isPresent())
            .isPresent()
        || workload.runningPods().stream()
            .flatMap(it -> new PodObject(it).ip().stream())
            .anyMatch(member::hasAddress)
        || (member
                .host()
                .matches(
                    "\\Q%s\\E-\\d+\\.\\Q%s\\E(\\..+)?"
                        .formatted(statefulSet().name(), statefulSet().service()))
            && JoinNetwork.namespaceOf(member.host()).orElse(namespace).equals(namespace));
  }

  Diagnostic paused() {
    return JoinCode.STANDBY.error(
        "It is paused, so its sidecars would not notice the standby",
        "Resume it, unless it is being moved, and remove the annotation from its manifests:\n  kubectl annotate %s %s-%s"
            .formatted(workload.address().arguments(), Annotations.PAUSED, cluster));
  }

  /** The remaining steps that give the running members routable names. */
  String renaming(String context, boolean hasTls) {
    String site = context.matches("[a-z0-9]([-a-z0-9]{0,30}[a-z0-9])?") ? context : "east";
    String pattern =
        names()
            .pattern()
            .map(Object::toString)
            .orElse("%s-{ordinal}.%s.example.org:27017".formatted(statefulSet().name(), site));
    String services =
        names().pattern().isPresent()
            ? ""
            : "Choose a pattern in your own domain (%s). Create its Services, and limit who can reach them:%s\n"
                .formatted(
                    RoutableNames.DOCS,
                    change(
                        "--member-names",
                        "memberNames",
                        RoutableNames.parse(pattern).standby().toString()));
    return services
        + "When the names lead to the pods' Services from both sites, rename the members. No pod restarts:"
        + (hasTls ? "\n  " + command("rotate certificates") : "")
        + change("--member-names", "memberNames", pattern)
        + "\n  "
        + command("status")
        + " --wait";
  }

  /** The commands that change its Helm release, or its manifests in the default directory. */
  private String change(String option, String key, String value) {
    return ChartValues.release(workload.object())
        .filter(_ -> ChartValues.isOfChart(workload.object()))
        .map(it ->
            "\n  helm upgrade %s deploy/chart -n %s --reuse-values --set-literal %s%s"
                .formatted(
                    it,
                    workload.address().namespace(),
                    ShellWord.of(key + "=" + value),
                    cluster.replace(" --context ", " --kube-context ")))
        .orElseGet(() ->
            "\n  setkeeper modernize --in-place %1$s %2$s %3$s\n  kubectl apply -f %1$s%4$s"
                .formatted(statefulSet().name(), option, ShellWord.of(value), cluster));
  }

  /** A Setkeeper command for the source. */
  String command(String subcommand) {
    return "setkeeper %s %s%s".formatted(subcommand, workload.address().arguments(), cluster);
  }

  boolean dependsOnOtherSite() {
    return situation().role().isPresent() && situation().join().isPresent();
  }

  private Situation situation() {
    return workload
        .sources()
        .find(Kind.CONFIG_MAP, DeclaredSet.recordName(statefulSet().name()))
        .map(SituationReader::recordedIn)
        .orElseGet(Situation.Alone::new);
  }

  private RoutableNames names() {
    return new ExternalServices(statefulSet()).memberNames();
  }

  private StatefulSetObject statefulSet() {
    return new StatefulSetObject(workload.object());
  }
}
