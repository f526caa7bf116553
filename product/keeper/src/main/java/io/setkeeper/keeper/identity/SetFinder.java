package io.setkeeper.keeper.identity;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.keeper.settings.SidecarSettings;
import io.setkeeper.kubernetes.OwnerResolver;
import io.setkeeper.kubernetes.SetScope;
import io.setkeeper.kubernetes.exit.MongodTermination;
import io.setkeeper.mongodb.SetName;
import io.setkeeper.observe.ExitedMongods;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The search for the replica set of this pod. The pod itself names its StatefulSet, and often the
 * replica set, too: in mongod's command line. If it does not, for example because mongod has a
 * config file, this pod's mongod is asked.
 */
public final class SetFinder {
  private final SidecarSettings settings;
  private final Supplier<OwnerResolver> pod;
  private final Question mongod;

  /** The question to this pod's mongod, {@link OwnMongod#setName}. */
  @FunctionalInterface
  interface Question {
    SetName ask(String host);
  }

  /**
   * @param pod reads this pod
   */
  public SetFinder(SidecarSettings settings, Supplier<OwnerResolver> pod, OwnMongod mongod) {
    this(settings, pod, mongod::setName);
  }

  SetFinder(SidecarSettings settings, Supplier<OwnerResolver> pod, Question mongod) {
    this.settings = settings;
    this.pod = pod;
    this.mongod = mongod;
  }

  /** The result of one attempt. */
  public sealed interface Result {}

  /** The set was found. */
  public record Found(SetScope scope, String setName, GoverningService service) implements Result {}

  /**
   * The API server or this pod's mongod has not answered yet.
   *
   * @param byApiServer whether the API server refused the request or did not answer
   * @param end the last failure of this pod's mongod
   */
  public record NotYet(String why, boolean byApiServer, Optional<MongodTermination> end)
      implements Result {}

  /** There is no set that the sidecar can manage. The reason includes the remedy. */
  public record Never(String why) implements Result {}

  /** Makes one attempt. */
  public Result find() {
    return switch (pod.get()) {
      case OwnerResolver.None(String why) -> new Never(why);
      case OwnerResolver.NotYet(String why) -> new NotYet(why, true, Optional.empty());
      case OwnerResolver.Known known -> find(known);
    };
  }

  private Result find(OwnerResolver.Known owner) {
    Optional<GoverningService> service =
        GoverningService.choose(settings.service(), owner.subdomain());
    if (service.isEmpty()) {
      return new Never(nameless(owner.statefulSet()));
    }
    SetScope scope = scope(owner, service.get().name());
    if (owner.setName().isPresent()) {
      return new Found(scope, owner.setName().get(), service.get());
    }
    try {
      return switch (mongod.ask(scope.host(settings.pod()).host())) {
        case SetName.Known(String name) -> new Found(scope, name, service.get());
        case SetName.NotYet(String why) ->
            new NotYet(
                "this pod's mongod does not report its replica set's name yet: "
                    + whyItIsDown(owner).orElse(why),
                false,
                owner.end());
        case SetName.None none -> withoutName();
      };
    } catch (IllegalArgumentException e) {
      return new Never(String.valueOf(e.getMessage())); // a file for auth or TLS is invalid
    }
  }

  private static Optional<String> whyItIsDown(OwnerResolver.Known owner) {
    return owner.end().filter(end -> !end.isRestarted()).map(ExitedMongods::words);
  }

  private String nameless(String statefulSet) {
    return "pod %1$s has no DNS name, which a member needs, because StatefulSet %2$s has no serviceName: create a headless Service (clusterIP: None, publishNotReadyAddresses: true), write its name as serviceName, create the StatefulSet again (kubectl delete -n %3$s statefulset %2$s --cascade=orphan, then kubectl apply), and restart the pods (kubectl rollout restart -n %3$s statefulset %2$s)"
        .formatted(settings.pod(), statefulSet, settings.namespace());
  }

  /**
   * The search continues: the entry point of the official image first runs a mongod without a name,
   * to create users, and its scripts may take long.
   */
  private Result withoutName() {
    return new NotYet(
        "no container of pod %s has --replSet, and its mongod runs without a replica set's name; if it stays so, add --replSet to the command line of mongod, or replication.replSetName to its config file"
            .formatted(settings.pod()),
        false,
        Optional.empty());
  }

  private SetScope scope(OwnerResolver.Known owner, String service) {
    return new SetScope(
        settings.namespace(),
        owner.statefulSet(),
        settings.podLabels(),
        service,
        settings.domain(),
        settings.port());
  }

  /**
   * The Service in the members' host names: that of the setting, or else the pod's subdomain, which
   * is the {@code serviceName} of its StatefulSet.
   *
   * <p>Kubernetes gives a pod a name only under its subdomain. A setting that names another Service
   * is followed all the same, with a warning: the members of a running set may have names there
   * that somebody has made resolve in another way, and another choice would rename them.
   *
   * @param name the Service's name
   * @param origin where the name is from, for a person who has to change it
   * @param warning what is wrong with the setting; empty if nothing is
   */
  public record GoverningService(String name, String origin, Optional<String> warning) {
    private static final String SETTING = "KUBERNETES_MONGO_SERVICE_NAME";

    /**
     * Chooses the Service; empty if neither is there, because the pods then have no names.
     *
     * @param subdomain the pod's subdomain, if it has one
     */
    static Optional<GoverningService> choose(Optional<String> setting, Optional<String> subdomain) {
      return setting
          .map(name -> new GoverningService(name, SETTING, warning(name, subdomain)))
          .or(() ->
              subdomain.map(name ->
                  new GoverningService(name, "the StatefulSet's serviceName", Optional.empty())));
    }

    private static Optional<String> warning(String setting, Optional<String> subdomain) {
      return subdomain
          .filter(name -> !name.equals(setting))
          .map(name ->
              "%1$s is %2$s, but pods have names only under the Service in their StatefulSet's serviceName, which is %3$s. If the set has not formed yet, set the variable to %3$s, or remove it"
                  .formatted(SETTING, setting, name));
    }

    /**
     * Adds a remedy to a refused initiation if mongod did not find itself under its member's name.
     *
     * @param self the member's name that was tried
     */
    public Outcome explain(Outcome initiation, HostPort self, SidecarSettings settings) {
      return initiation instanceof Outcome.Refused(String why, _)
              && why.contains("maps to this node")
          ? new Outcome.Refused(
              "%s; this pod's mongod does not reach itself as %s: %s"
                  .formatted(why, self, warning.orElseGet(() -> causes(settings))))
          : initiation;
    }

    private String causes(SidecarSettings settings) {
      return "a headless Service %1$s (clusterIP: None, publishNotReadyAddresses: true) must select this pod, the StatefulSet's serviceName must be %1$s, and mongod must listen on the pod's address (--bind_ip_all, and --ipv6 if that address is IPv6); the name is made of %2$s and KUBERNETES_CLUSTER_DOMAIN (%3$s)"
          .formatted(name, origin, settings.domain());
    }
  }
}
