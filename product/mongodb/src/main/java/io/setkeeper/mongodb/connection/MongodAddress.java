package io.setkeeper.mongodb.connection;

import io.setkeeper.core.state.HostPort;

/**
 * The address of a mongod, with its host name.
 *
 * @param address the address to connect to, as seen from here
 * @param name the host name that its certificate must have
 */
public record MongodAddress(HostPort address, String name) {
  /** The address of a mongod that is reached by its host name. */
  public static MongodAddress of(HostPort member) {
    return new MongodAddress(member, member.host());
  }
}
