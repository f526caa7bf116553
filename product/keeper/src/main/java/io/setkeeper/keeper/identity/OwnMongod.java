package io.setkeeper.keeper.identity;

import io.setkeeper.keeper.settings.SidecarSettings;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.SetName;
import java.util.Optional;

/** This pod's mongod, before the sidecar knows its set. It is connected to when it is asked. */
public final class OwnMongod implements AutoCloseable {
  private final SidecarSettings settings;
  private Optional<Mongods> mongods = Optional.empty();

  public OwnMongod(SidecarSettings settings) {
    this.settings = settings;
  }

  /**
   * Asks for the name of the replica set ({@link Mongods#setName}).
   *
   * @param host the pod's host name, which the mongod's certificate must have
   * @throws IllegalArgumentException if a file in the settings for authentication or TLS is
   *     invalid; the message names it
   */
  SetName setName(String host) {
    Mongods open =
        mongods.orElseGet(() -> new Mongods(settings.access(), address -> host, () -> {}));
    mongods = Optional.of(open);
    return open.setName(settings.ownMongod());
  }

  @Override
  public void close() {
    mongods.ifPresent(Mongods::close);
  }
}
