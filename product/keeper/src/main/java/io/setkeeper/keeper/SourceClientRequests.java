package io.setkeeper.keeper;

import io.setkeeper.core.join.JoinProgress;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.keeper.http.EndpointResponse;
import io.setkeeper.keeper.http.Endpoints;
import io.setkeeper.mongodb.ConnectedClient;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.Timeouts;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The answer at {@link ConnectedClient#PATH}, for {@code setkeeper migrate}, which may have no
 * route to the source. The sidecar has credentials, so it connects only to a source member in its
 * config.
 */
record SourceClientRequests(Supplier<Optional<Snapshot>> latest, MongodAccess access)
    implements Endpoints.Receiver {
  @Override
  public EndpointResponse receive(String host) {
    return latest.get().filter(it -> it.join().isPresent()).flatMap(JoinProgress::of).stream()
        .flatMap(it -> it.sourceMembers().stream())
        .map(Member::host)
        .filter(it -> it.toString().equals(host))
        .findFirst()
        .map(this::clientsOf)
        .orElseGet(() -> EndpointResponse.refused("this is not a source member of a migration"));
  }

  private EndpointResponse clientsOf(HostPort member) {
    try (Mongods mongods = new Mongods(access, Timeouts.FAR, HostPort::host, () -> {})) {
      return mongods
          .authCommands(member)
          .clients()
          .map(ConnectedClient::text)
          .map(EndpointResponse::ok)
          .orElseGet(() -> EndpointResponse.unavailable("the member does not answer $currentOp"));
    }
  }
}
