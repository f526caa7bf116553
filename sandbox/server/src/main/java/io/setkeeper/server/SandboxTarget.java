package io.setkeeper.server;

import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.proxy.ConnectionString;
import io.setkeeper.proxy.MemberAddress;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.SetCredentials;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.remote.cluster.SidecarSecrets;
import io.setkeeper.remote.connect.ClientUri;
import io.setkeeper.server.manifest.Manifests;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The sandbox in a directory.
 *
 * @param environment the variables that name the default directory
 * @param database the default database in its connection strings
 */
public record SandboxTarget(
    StateDirectory directory, Environment environment, Optional<String> database)
    implements RuntimeTarget {
  /** The sandbox, with connection strings that name no database. */
  public SandboxTarget(StateDirectory directory, Environment environment) {
    this(directory, environment, Optional.empty());
  }

  @Override
  public CommandException refusal(ApiException e, String permissions) {
    return new CommandException(
        "The sandbox refused: " + e.getMessage(), "Check it: setkeeper status");
  }

  @Override
  public String options(String namespace) {
    return (namespace.equals(Manifests.DEFAULT_NAMESPACE) ? "" : " -n " + namespace)
        + directory.option(environment);
  }

  @Override
  public String kubectlOptions() {
    return " --kubeconfig " + ShellWord.of(directory.kubeconfig().toString());
  }

  /**
   * The user's settings count only as far as the mongods require them, because they may be meant
   * for a cluster. The Secrets and the certificates are on this machine, so they need no setting.
   */
  @Override
  public MongodAccess access(MongoSet set, Supplier<MongodAccess> given) {
    if (!set.requiresAuth() && !set.demandsTls()) {
      return MongodAccess.OPEN;
    }
    MongodAccess own = given.get();
    Optional<TlsSettings> tls =
        set.demandsTls() ? own.tls().or(() -> SandboxTls.of(directory, set)) : Optional.empty();
    if (!set.requiresAuth()) {
      return new MongodAccess(Optional.empty(), tls);
    }
    if (own.credentials().isPresent()) {
      return new MongodAccess(own.credentials(), tls, own.keyFile());
    }
    try (Kube kube = ServerProcess.connect(directory, _ -> {})) {
      SetCredentials credentials = SetCredentials.of(kube, set);
      return new MongodAccess(
          credentials.preferred(),
          tls,
          credentials
              .user()
              .flatMap(_ -> new SidecarSecrets(kube, directory.secrets()).keyFile(set)));
    }
  }

  @Override
  public MongodAccess ownAccess(MongoSet set) {
    MongodAccess ofPods = access(set, () -> MongodAccess.OPEN);
    if (ofPods.tls().isEmpty()) {
      return ofPods;
    }
    try (Kube kube = ServerProcess.connect(directory, _ -> {})) {
      MongodAccess ofSecrets =
          new SidecarSecrets(kube, directory.secrets()).complete(set, MongodAccess.OPEN);
      return new MongodAccess(
          ofPods.credentials(), ofSecrets.tls().or(ofPods::tls), ofPods.keyFile());
    }
  }

  @Override
  public boolean isLocal() {
    return true;
  }

  @Override
  public Optional<String> domain() {
    return Optional.of("cluster.local");
  }

  @Override
  public long rssMiB(long pid) {
    return Memory.rssMiB(pid);
  }

  @Override
  public Optional<String> connection(MongoSet set, List<String> pods) {
    return Optional.of(proxies(set, pods))
        .filter(proxies -> !proxies.isEmpty())
        .map(proxies -> ConnectionString.outside(set.setName(), proxies))
        .map(this::withDatabase);
  }

  @Override
  public Optional<String> connection(ShardedCluster cluster) {
    Map<MemberAddress, Integer> proxies = ProxyFile.read(directory.proxies());
    proxies.keySet().retainAll(ClientUri.routers(cluster));
    return Optional.of(proxies)
        .filter(it -> !it.isEmpty())
        .map(ConnectionString::ofRouterProxies)
        .map(this::withDatabase);
  }

  private String withDatabase(String uri) {
    return database.map(name -> ClientUri.withDatabase(uri, name)).orElse(uri);
  }

  /** The ports of these pods' proxies. */
  public Map<MemberAddress, Integer> proxies(MongoSet set, List<String> pods) {
    Map<MemberAddress, Integer> proxies = new HashMap<>(ProxyFile.read(directory.proxies()));
    List<String> hosts = pods.stream().map(set::host).toList();
    proxies.keySet().removeIf(member -> !hosts.contains(member.toString()));
    return proxies;
  }

  @Override
  public String toString() {
    return "the sandbox in " + directory.path();
  }
}
