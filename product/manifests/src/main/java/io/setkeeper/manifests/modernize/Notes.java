package io.setkeeper.manifests.modernize;

import io.setkeeper.manifests.desired.ClientAccess;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.network.AddressFamilies;
import io.setkeeper.manifests.network.Ipv6Options;
import io.setkeeper.manifests.network.PolicyRule;
import io.setkeeper.manifests.network.PolicyRule.Direction;
import io.setkeeper.manifests.pod.ServiceAccountToken;
import io.setkeeper.manifests.pod.SpreadRules;
import io.setkeeper.manifests.rule.PreStopGate;
import io.setkeeper.manifests.rule.RestrictedNamespace;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.HiddenVolume;
import io.setkeeper.manifests.template.ImageUser;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.template.RestartProbe;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The notes on how to apply the result, and on what was not changed. */
final class Notes {
  private static final int OTHERS_READ = 0004;

  private Notes() {}

  static List<Note> of(Bundle before, Bundle after, ModernizeOptions options) {
    List<Note> notes = new ArrayList<>();
    after
        .items("StatefulSet")
        .filter(item -> DeclaredSet.of(item, after).isEmpty())
        .filter(item -> after.routers().noneMatch(routers -> routers.item().equals(item)))
        .map(item -> Note.of(item, "runs no mongod with --replSet: left as it is"))
        .forEach(notes::add);
    before.sets().flatMap(set -> Adoption.names(set).stream()).forEach(notes::add);
    before.sets().flatMap(set -> Adoption.unknownImage(set, options).stream()).forEach(notes::add);
    for (DeclaredSet set : after.sets().toList()) {
      Stream.of(
              hook(set),
              liveness(set),
              mounts(set),
              UserNote.of(before, set),
              policy(set, after),
              binding(set, before, after, options),
              backup(before, set, options),
              rolloutOfSpreading(before, set),
              ownZones(set, options))
          .flatMap(Optional::stream)
          .forEach(notes::add);
      before
          .find("StatefulSet", set.name(), set.item())
          .flatMap(old -> Adoption.note(old, set.item()))
          .map(note ->
              HiddenVolume.in(set.template()).isPresent()
                  ? Note.of(
                      set.item(),
                      "WARNING: if it runs already, do not apply this yet: the rollout erases each member. See the error about its volume")
                  : note)
          .ifPresent(notes::add);
      Adoption.service(before, after, set).ifPresent(notes::add);
      NetworkNotes.of(before, after, set, options).forEach(notes::add);
    }
    after
        .routers()
        .forEach(routers -> Adoption.service(before, after, routers).ifPresent(notes::add));
    return notes;
  }

  private static Optional<Note> hook(DeclaredSet set) {
    return PreStopGate.hasHook(set) && !PreStopGate.hasGate(set)
        ? Optional.of(
            Note.of(
                set.item(),
                ("mongod has its own preStop hook, which is kept. Without the sidecar's hook"
                        + " (httpGet prestop on port %d), a primary that stops causes a failover")
                    .formatted(set.keeperPort())))
        : Optional.empty();
  }

  private static Optional<Note> liveness(DeclaredSet set) {
    return set.mongod().tree().has("livenessProbe") && !RestartProbe.isIn(set.mongod())
        ? Optional.of(
            Note.of(
                set.item(),
                "mongod has its own livenessProbe, which is kept, so the sidecar can't have a stalled"
                    + " mongod restarted. To allow that, remove the probe and run modernize again"))
        : Optional.empty();
  }

  private static Optional<Note> mounts(DeclaredSet set) {
    return set.keeper()
        .filter(sidecar -> sidecar.volumeNames().anyMatch(name -> !isReadable(set, name)))
        .filter(sidecar -> Json.at(sidecar.tree(), "securityContext", "runAsNonRoot").asBoolean())
        .map(sidecar ->
            Note.of(
                set.item(),
                ("container %s mounts files, and the sidecar does not run as root: allow it to"
                        + " read them, for example with defaultMode 0444 in a volume of its own"
                        + " (mongod wants a key file that only its owner can read)")
                    .formatted(sidecar.name())));
  }

  /** Whether a volume is one of ours, or a Secret whose files every user can read. */
  private static boolean isReadable(DeclaredSet set, String volume) {
    return volume.startsWith("setkeeper-")
        || set.template().volume(volume).filter(ServiceAccountToken::isVolume).isPresent()
        || set.template().volume(volume).stream()
            .filter(it -> it.findValues("mode").isEmpty())
            .anyMatch(it -> (Fields.number(it, 0, "secret", "defaultMode") & OTHERS_READ) != 0);
  }

  private static Optional<Note> backup(Bundle before, DeclaredSet set, ModernizeOptions options) {
    boolean hadOne =
        before
            .find("StatefulSet", set.name(), set.item())
            .flatMap(old -> DeclaredSet.of(old, before))
            .filter(old -> old.template().containers().stream().anyMatch(Container::isBackup))
            .isPresent();
    return options
        .backup()
        .map(wish ->
            Note.of(
                set.item(),
                hadOne
                    ? "it has backups already, which keep their repository"
                    : "the password of its backups is in the Secret %1$s-password. Nobody can read them without it: keep a copy outside the cluster. Add the credentials of the storage to the Secret %1$s"
                        .formatted(set.backupSecret())));
  }

  private static Optional<Note> rolloutOfSpreading(Bundle before, DeclaredSet set) {
    String namespace = set.item().namespace().isEmpty() ? "" : " -n " + set.item().namespace();
    return before
        .find("StatefulSet", set.name(), set.item())
        .filter(old -> !new SpreadRules(old.tree()).isRequired())
        .filter(_ -> new SpreadRules(set.item().tree()).isRequired() && set.replicas() > 1)
        .map(_ ->
            Note.of(
                set.item(),
                ("if members share a node or zone, spread them before you apply this, or the rollout"
                        + " stops at a pod whose volume can't move: setkeeper spread statefulset/%s%s"
                        + " --context CONTEXT (docs/deploy/scheduling.md#require-separate-nodes-and-zones)")
                    .formatted(set.name(), namespace)));
  }

  private static Optional<Note> ownZones(DeclaredSet set, ModernizeOptions options) {
    return options
        .spread()
        .filter(_ -> new SpreadRules(set.item().tree()).leavesZonesToUser())
        .map(_ ->
            Note.of(
                set.item(),
                "it has its own topologySpreadConstraint for zones, which is kept, so --spread"
                    + " applies only to nodes. To change that, remove it and run modernize again"));
  }

  private static Optional<Note> policy(DeclaredSet set, Bundle after) {
    return ClientAccess.policies(set, after).findAny().isPresent()
        ? Optional.empty()
        : ClientAccess.outside(set, after)
            .findFirst()
            .map(service ->
                Note.of(
                    set.item(),
                    ("no NetworkPolicy was added: it would cut off the clients that come"
                            + " through %s")
                        .formatted(service)));
  }

  private static Optional<Note> binding(
      DeclaredSet set, Bundle before, Bundle after, ModernizeOptions options) {
    boolean added = after.items("RoleBinding").count() > before.items("RoleBinding").count();
    return added && set.item().namespace().isEmpty()
        ? Optional.of(
            Note.of(
                set.item(),
                ("the RoleBinding names the ServiceAccount's namespace, %s: for another one, use"
                        + " --namespace NAMESPACE")
                    .formatted(options.namespace())))
        : Optional.empty();
  }

  /** The note on mongod's user in a namespace that enforces the standard "restricted". */
  private static final class UserNote {
    private static final String CONTEXT = "securityContext";
    private static final String KEY =
        "It needs its own copy of a key file that is mounted from a Secret";

    /** Empty if the pod had a security context already, or needs none. */
    static Optional<Note> of(Bundle before, DeclaredSet set) {
      return before
          .find("StatefulSet", set.name(), set.item())
          .filter(old -> !old.tree().at(PodPaths.POD).has(CONTEXT))
          .filter(old -> RestrictedNamespace.isEnforced(old, before))
          .map(_ -> Note.of(set.item(), text(set)));
    }

    private static String text(DeclaredSet set) {
      Optional<Integer> user = RestrictedNamespace.user(set);
      if (user.isEmpty()) {
        return ("the user of image %s is not known, and mongod must keep the one that owns its files."
                + " kubectl exec %s-0 -c %s%s -- stat -c %%u %s/WiredTiger prints it. Write it as runAsUser"
                + " into the securityContext of container %3$s, and run modernize again. If it is 0,"
                + " give the files to another user first (docs/deploy/adopt.md#volumes-owned-by-root)")
            .formatted(
                set.mongod().image(),
                set.name(),
                set.mongod().name(),
                set.item().namespace().isEmpty() ? "" : " -n " + set.item().namespace(),
                set.member().dataDirectory());
      }
      return ImageUser.of(set.mongod().image()).isFromTheStart()
              || Fields.number(set.mongod().tree(), 0, CONTEXT, "runAsUser") > 0
          ? "mongod keeps the user %s, who owns its files. %s".formatted(user.get(), KEY)
          : ("mongod runs as user %1$s now. It must own its files: if it ran as root before, run"
                  + " chown -R %1$s:%1$s on its volume first (docs/deploy/adopt.md#volumes-owned-by-root). %2$s")
              .formatted(user.get(), KEY);
    }
  }

  /** The notes on the network of a set. */
  private static final class NetworkNotes {
    static Stream<Note> of(Bundle before, Bundle after, DeclaredSet set, ModernizeOptions options) {
      return Stream.concat(
          Stream.of(rollout(before, after, set), unchanged(set, options)).flatMap(Optional::stream),
          options.network().ports().stream().flatMap(port -> closed(after, set, port).stream()));
    }

    /** A mongod with IPv6 tries only the first address of a member, and that may be IPv6. */
    private static Optional<Note> rollout(Bundle before, Bundle after, DeclaredSet set) {
      boolean isNew =
          before
              .find("StatefulSet", set.name(), set.item())
              .flatMap(old -> DeclaredSet.of(old, before))
              .filter(old -> !hasIpv6(old) && hasIpv6(set))
              .isPresent();
      return after
          .find("Service", set.service(), set.item())
          .filter(service -> isNew && new AddressFamilies(service.tree()).mayBeDual())
          .map(service ->
              Note.of(
                  service,
                  "if the set runs already: a mongod with --ipv6 does not reach those without it"
                      + " through a Service of both families. Give the Service only IPv4 until"
                      + " all pods are replaced (docs/deploy/networking.md#ipv6)"));
    }

    private static Optional<Note> unchanged(DeclaredSet set, ModernizeOptions options) {
      return (options.network().ipv6() || options.network().ipv6Cluster()) && !hasIpv6(set)
          ? Optional.of(
              Note.of(
                  set.item(),
                  "mongod's options are not all in these files, or can't be edited there: add --ipv6 yourself, unless mongod has it"))
          : Optional.empty();
    }

    private static boolean hasIpv6(DeclaredSet set) {
      return new Ipv6Options(set.member()).isOn();
    }

    private static Optional<Note> closed(Bundle after, DeclaredSet set, int port) {
      List<Item> policies =
          ClientAccess.policies(set, after).filter(Direction.INGRESS::isLimitedBy).toList();
      return PolicyRule.all(set, policies, Direction.INGRESS).stream()
              .anyMatch(rule -> rule.mayBeForMembers() && rule.allows(port))
          ? Optional.empty()
          : policies.stream()
              .findFirst()
              .map(policy ->
                  Note.of(
                      policy,
                      "it is also for other pods, or has no rule for mongod's port: allow port %d yourself"
                          .formatted(port)));
    }
  }
}
