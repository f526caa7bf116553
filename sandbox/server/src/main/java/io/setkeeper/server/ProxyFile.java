package io.setkeeper.server;

import io.setkeeper.proxy.MemberAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The file in the state directory with the port of each member's proxy, as {@code host:port=port}
 * lines. It lists former members too, so that a member that comes back gets its old port.
 */
public final class ProxyFile {
  private ProxyFile() {}

  /** The ports by member; empty if there is no file. */
  public static SortedMap<MemberAddress, Integer> read(Path file) {
    SortedMap<MemberAddress, Integer> ports = new TreeMap<>();
    new ValuesFile(file)
        .read()
        .forEach((name, port) -> {
          if (port.matches("[1-9][0-9]{0,4}")) {
            MemberAddress.parse(name)
                .ifPresent(member -> ports.put(member, Integer.parseInt(port)));
          }
        });
    return ports;
  }

  /** Replaces the whole file. */
  static void write(Path file, Map<MemberAddress, Integer> ports) {
    SortedMap<String, String> lines = new TreeMap<>();
    ports.forEach((member, port) -> lines.put(member.toString(), port.toString()));
    new ValuesFile(file).write(lines);
  }
}
