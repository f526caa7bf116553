package io.setkeeper.status.external;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.mongodb.RouteProbe;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.proxy.ConnectionString;
import io.setkeeper.proxy.MemberAddress;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.SetReader;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;

/** The connection string for clients outside the cluster, and the check of its addresses. */
public record ExternalUri(
    MongoDeployment opened,
    Optional<String> setName,
    List<OutsideAddress> addresses,
    boolean usesTls) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * Reads the addresses of the members or routers.
   *
   * @throws CommandException if they have none
   */
  public static ExternalUri read(MongoDeployment opened, Optional<String> horizon) {
    return opened.select(
        set -> ofMembers(opened.open(set), horizon),
        cluster ->
            new ExternalUri(
                opened, Optional.empty(), OutsideAddress.ofRouters(cluster, horizon), true));
  }

  private static ExternalUri ofMembers(
      MongoDeployment.ReplicaSet opened, Optional<String> horizon) {
    MongoSet set = opened.set();
    try (SetReader reader = SetReader.open(opened.kube(), opened.runtime(), set, opened.access())) {
      Snapshot snapshot = reader.snapshot();
      boolean hasNames =
          horizon.isEmpty()
              && snapshot.statefulSet() instanceof StatefulSetView.Known known
              && known.annotations().memberNames().isPresent();
      return new ExternalUri(
          opened,
          Optional.of(
              snapshot.ownMongod() instanceof Mongod.InSet in
                  ? in.config().setName()
                  : set.setName()),
          OutsideAddress.all(set, snapshot, horizon),
          !hasNames || opened.access().tls().isPresent());
    } catch (IllegalArgumentException e) {
      throw Access.unusable(e);
    }
  }

  /** Horizons need TLS: without it, mongod answers with the inside addresses. */
  public String text() {
    List<MemberAddress> seeds =
        addresses.stream()
            .flatMap(it -> MemberAddress.parse(it.address().toString()).stream())
            .toList();
    return setName
        .map(it -> ConnectionString.inside(it, seeds) + (usesTls ? "&tls=true" : ""))
        .orElseGet(() -> ConnectionString.ofRouters(seeds) + "?tls=true");
  }

  /**
   * Checks all addresses at once, and prints a line for each. Returns whether each leads to its
   * member.
   */
  public boolean check(PrintWriter err) {
    TlsSettings tls =
        Access.at(
                opened.runtime(),
                usesTls ? opened.users().demandingTls() : opened.users(),
                opened.environment())
            .tls()
            .orElse(TlsSettings.DEFAULT);
    RouteProbe probe = Access.using(() -> new RouteProbe(tls, TIMEOUT));
    Set<String> remedies = new LinkedHashSet<>();
    err.println("Checking the addresses from this machine:");
    err.flush();
    addresses.stream()
        .gather(
            Gatherers.mapConcurrent(
                addresses.size(), it -> Map.entry(it, probe.ask(it.address(), usesTls))))
        .forEachOrdered(answer -> {
          OutsideAddress own = answer.getKey();
          Optional<Diagnostic> fault =
              RouteProblems.of(
                  opened.servers(),
                  own,
                  answer.getValue(),
                  addresses,
                  opened.runtime().kubectlOptions());
          err.printf(
              "  %s  %s  %s%n",
              own.member(), own.address(), fault.map(Diagnostic::cause).orElse("ok"));
          err.flush();
          fault.map(Diagnostic::remedy).ifPresent(remedies::add);
        });
    remedies.forEach(err::println);
    if (remedies.isEmpty() && tls.ca().isPresent()) {
      err.println(
          "Clients need the members' CA: add &tlsCAFile=FILE (docs/deploy/external-access.md#connect)");
    }
    if (remedies.isEmpty() && tls.certificate().isPresent()) {
      err.println(
          "The check used a client certificate. If mongod requires one, add"
              + " &tlsCertificateKeyFile=FILE");
    }
    return remedies.isEmpty();
  }
}
