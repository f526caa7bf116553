package io.setkeeper.operations.sharding.convert;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.ConversionEnd;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.sharding.Shard;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.users.Principal;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.mongodb.ClientConnection;
import io.setkeeper.mongodb.ShardCommands;
import io.setkeeper.operations.sharding.ConversionProgress;
import io.setkeeper.operations.sharding.ConversionReason;
import io.setkeeper.status.ClusterStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The end of a conversion, as {@link ConversionEnd} decides it. */
public final class FinishConversionProcedure implements SetProcedure {
  private final OperationTarget target;
  private final List<String> ignored;
  private final ConversionClient client;

  private FinishConversionProcedure(OperationTarget target, List<String> ignored) {
    this.target = target;
    this.ignored = List.copyOf(ignored);
    this.client = new ConversionClient(target);
  }

  /**
   * The operation for a converted set.
   *
   * @param ignored the clients that may stay, by the name of their application, or else of their
   *     driver
   */
  public static Operation of(OperationTarget target, List<String> ignored) {
    return new Operation(() -> new FinishConversionProcedure(target, ignored));
  }

  @Override
  public ObservedSet read() {
    ObservedSet set = client.set().read();
    if (set.annotation(Annotations.CONVERSION).isPresent() || set.view().cluster().isEmpty()) {
      throw new BlockedException(ConversionReason.NOT_CONVERTED.with());
    }
    ClusterRole role =
        client
            .set()
            .template(set)
            .role()
            .orElseThrow(() -> new BlockedException(ConversionReason.ROLE_LOST.with()));
    if (role != ClusterRole.SHARD) {
      throw new BlockedException(ConversionReason.CONFIG_SERVERS.with());
    }
    return set;
  }

  @Override
  public Plan plan(ObservedSet set) {
    if (ConversionProgress.of(set).isEmpty()) {
      return Plan.withoutSteps(List.of(OperationReason.NOTHING_TO_DO.with()));
    }
    ClusterStatus cluster = client.cluster().read();
    ConversionEnd end = observe(set, cluster);
    return new Plan(
            List.of(),
            List.of(new Plan.Step(ConversionReason.ALLOW_SHARDS.with())),
            end.obstacle().stream().toList(),
            notes(cluster),
            List.of())
        .after(end.unknownDatabases().stream().map(ConversionReason.REGISTER::with).toList());
  }

  @Override
  public StepResult step(ObservedSet set) {
    List<StepReason> summary =
        List.of(ConversionReason.FINISHED.with(set.view().cluster().orElseThrow()));
    if (ConversionProgress.of(set).isEmpty()) {
      return new StepResult.Done(summary);
    }
    ClusterStatus cluster = client.cluster().read();
    ConversionEnd end = observe(set, cluster);
    return carryOut(
        end.next(),
        set,
        target.patches(),
        step ->
            switch (step) {
              case REGISTER_DATABASE -> register(end.unknownDatabases().getFirst(), shard(cluster));
              case ALLOW_SHARDS -> {
                target.patches().annotate(set, AnnotationPatch.remove(Annotations.DIRECT_CLIENTS));
                yield new StepResult.Applied(
                    ConversionReason.NO_DIRECT_CLIENTS.with(), notes(cluster));
              }
            },
        () -> summary);
  }

  private StepResult register(String database, Shard shard) {
    return client
        .tell(it -> it.register(database, shard.name()))
        .<StepResult>map(StepResult.Waiting::new)
        .orElse(new StepResult.Applied(ConversionReason.REGISTER.with(database)));
  }

  private Shard shard(ClusterStatus cluster) {
    return cluster
        .snapshot()
        .shard(target.set().name())
        .orElseThrow(() -> notHealthy(cluster.obstacle()));
  }

  private static BlockedException notHealthy(String cause) {
    return BlockedException.unhealthy(ConversionReason.NOT_HEALTHY.with(cause));
  }

  private ConversionEnd observe(ObservedSet set, ClusterStatus cluster) {
    Set<String> known = Set.copyOf(shard(cluster).databases().first());
    List<Member> members =
        set.primary().orElseThrow(() -> notHealthy(set.status().obstacle())).config().members();
    Map<String, String> pods = podsByAddress();
    Map<String, Optional<List<String>>> clients = new HashMap<>();
    for (Member member : members.stream().filter(it -> !it.arbiterOnly()).toList()) {
      clients.put(
          member.host().toString(),
          set.snapshot()
              .pod(member.host())
              .flatMap(client.set()::directClients)
              .map(it -> named(it, pods)));
    }
    List<String> databases =
        client
            .ask(ShardCommands::databases)
            .orElseThrow(() -> notHealthy("the primary does not list its databases"));
    return new ConversionEnd(
        clients, databases.stream().filter(it -> !known.contains(it)).toList());
  }

  private List<String> named(List<ClientConnection> connections, Map<String, String> pods) {
    return connections.stream()
        .filter(it ->
            !it.isSetkeepers()
                && !ignored.contains(it.application().isEmpty() ? it.driver() : it.application()))
        .map(it ->
            pods.containsKey(it.host())
                ? "pod/%s at %s".formatted(pods.get(it.host()), it.client())
                : it.client())
        .toList();
  }

  private Map<String, String> podsByAddress() {
    Map<String, String> names = new HashMap<>();
    target.kube().list(Kind.POD, target.set().namespace()).stream()
        .map(PodObject::new)
        .filter(it -> !it.hasEnded())
        .forEach(pod -> pod.ip().ifPresent(ip -> names.put(ip, pod.name())));
    return names;
  }

  private List<StepReason> notes(ClusterStatus cluster) {
    List<StepReason> notes = new ArrayList<>(List.of(ConversionReason.ONLY_CONNECTED.with()));
    cluster
        .cluster()
        .config()
        .flatMap(config -> client.ask(config, ShardCommands::globals))
        .flatMap(theirs -> client.ask(ShardCommands::globals).map(own -> own.missingIn(theirs)))
        .flatMap(missing ->
            ConversionChecks.named(
                ConversionReason.ONLY_ON_SHARD, missing.stream().map(Principal::described)))
        .ifPresent(notes::add);
    if (target.set().requiresAuth()) {
      notes.add(ConversionReason.FORMER_USERS.with());
    }
    return notes;
  }

  @Override
  public void close() {
    client.close();
  }
}
