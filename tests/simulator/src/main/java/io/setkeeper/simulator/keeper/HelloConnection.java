package io.setkeeper.simulator.keeper;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import java.util.Optional;

/**
 * The connection that a sidecar keeps open to the primary's mongod, to follow its hello replies. It
 * breaks when that process ends. A network failure breaks it only much later.
 */
final class HelloConnection {
  private final SimulationContext context;
  private final String self;
  private Optional<HostPort> address = Optional.empty();
  private Optional<SimulatedMongod> mongod = Optional.empty();

  HelloConnection(SimulationContext context, String self) {
    this.context = context;
    this.self = self;
  }

  /** Opens the connection, or opens it again, if a mongod answers at this address. */
  void keepTo(HostPort primary) {
    if (!isOpen(primary)) {
      address = Optional.of(primary);
      mongod =
          context
              .mongods()
              .resolve(primary)
              .filter(place -> context.network().reaches(self, place))
              .flatMap(context.mongods()::at);
    }
  }

  boolean isOpen(HostPort to) {
    return address.equals(Optional.of(to)) && mongod.filter(SimulatedMongod::alive).isPresent();
  }

  /** Returns whether the connection leads to the mongod at this place, or last did. */
  boolean isTo(String place) {
    return mongod.filter(it -> it.place().equals(place)).isPresent();
  }
}
