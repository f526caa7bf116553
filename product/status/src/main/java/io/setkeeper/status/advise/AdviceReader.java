package io.setkeeper.status.advise;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.users.Principal;
import io.setkeeper.kubernetes.ClusterLayouts;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.SetReader;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.remote.connect.ClientCredentials;
import io.setkeeper.status.problem.RemedyCommands;
import io.setkeeper.system.Parallel;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** The reader of the advice about a deployment. It changes nothing, and reads no documents. */
public final class AdviceReader {
  private final MongoDeployment deployment;
  private final Function<MongoSet, MongodAccess> access;
  private final Instant since;
  private final Kube kube;
  private final RuntimeTarget runtime;

  /** What clients connect to, which is the whole cluster if the deployment is one of its sets. */
  private final MongoDeployment whole;

  private AdviceReader(
      MongoDeployment deployment, Function<MongoSet, MongodAccess> access, Instant since) {
    this.deployment = deployment;
    this.access = access;
    this.since = since;
    this.kube = deployment.kube().caching();
    this.runtime = deployment.runtime();
    this.whole =
        deployment
            .select(set -> ShardedCluster.of(kube, set), Optional::of)
            .<MongoDeployment>map(it -> new MongoDeployment.Sharded(kube, runtime, it))
            .orElse(deployment);
  }

  /**
   * Reads all members, which takes a few seconds, and closes its connections.
   *
   * @param access the credentials and TLS settings for each replica set
   * @param since the start of the period
   * @throws CommandException if nothing can be read
   */
  public static Advice read(
      MongoDeployment deployment, Function<MongoSet, MongodAccess> access, Instant since) {
    AdviceReader reader = new AdviceReader(deployment, access, since);
    String admin = reader.admin();
    List<SetSample> sets = Parallel.map(deployment.statefulSets(), it -> reader.sample(it, admin));
    if (sets.stream().allMatch(SetSample::isEmpty)) {
      Optional<Diagnostic> first = sets.stream().flatMap(it -> it.unread().stream()).findFirst();
      throw new CommandException(
          "Nothing of %s can be read%s"
              .formatted(deployment.ref(), first.map(it -> ", such as " + it.cause()).orElse("")),
          first.map(Diagnostic::remedy).orElse("Start its pods"));
    }
    boolean isWhole = reader.whole.ref().equals(deployment.ref());
    return new AdviceRules(sets, isWhole, since, Instant.now()).advise(deployment.ref());
  }

  private SetSample sample(MongoSet set, String admin) {
    JsonNode statefulSet = kube.find(set.ref()).orElseThrow(set::gone);
    PodTemplate template = MongoSet.template(kube, statefulSet);
    List<JsonNode> pods = set.pods(kube);
    Map<String, MongodSpec> specs = new HashMap<>();
    for (JsonNode pod : pods) {
      new PodObject(pod)
          .template(template.configMaps())
          .server()
          .ifPresent(it -> specs.put(Json.name(pod), it));
    }
    boolean isRouter = !deployment.replicaSets().contains(set);
    // Routers have no sidecar with credentials, and know the users of the config servers.
    MongoSet secured = isRouter ? deployment.users() : set;
    AdviceCommands commands = commands(set, admin);
    try (SetReader reader =
        Access.using(
            () -> SetReader.open(deployment.kube(), runtime, secured, access.apply(secured)))) {
      Probes probes = new Probes(reader, commands);
      SetSampler sampler = new SetSampler(probes, commands, specs);
      return isRouter
          ? sampler.routers(ClusterLayouts.pods(new StatefulSetObject(statefulSet), pods))
          : sampler.members(set, reader, new MemberLogs(kube, commands, probes, since), pods);
    }
  }

  private AdviceCommands commands(MongoSet set, String admin) {
    return new AdviceCommands(
        set.name(),
        set.container(),
        whole.select(
            _ -> "", it -> it.config().equals(Optional.of(set)) ? "config" : set.setName()),
        whole.ref(),
        runtime.options(set.namespace()),
        " -n " + set.namespace() + runtime.kubectlOptions(),
        admin,
        runtime.isLocal());
  }

  /**
   * Without credentials, a printed command would run as the first declared user, who may not stop
   * operations or change other databases. A sandbox without such a user takes the sidecar's.
   */
  private String admin() {
    MongoSet users = whole.users();
    if (!users.requiresAuth()
        || Access.of(deployment.environment()).credentials().isPresent()
        || (runtime.isLocal() && ClientCredentials.firstSecret(kube, users).isEmpty())) {
      return "";
    }
    return new RemedyCommands(runtime, users.namespace())
        .asAdmin(
            MongoSet.template(kube, kube.find(users.ref()).orElseThrow(users::gone)),
            access
                .apply(users)
                .credentials()
                .map(it -> Principal.user(it.user(), it.authSource())));
  }
}
