package io.setkeeper.simulator.mongod;

import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The text form of a config, for a trace. */
final class ConfigText {
  private ConfigText() {}

  /**
   * Returns a text such as {@code (term 1, version 4), votes: mongo-0 mongo-1, no vote: mongo-2}.
   */
  static String of(ReplicaSetConfig config) {
    Map<String, String> names =
        config.members().stream()
            .collect(
                Collectors.groupingBy(
                    ConfigText::vote,
                    () -> new TreeMap<String, String>().descendingMap(),
                    Collectors.mapping(ConfigText::name, Collectors.joining(" "))));
    return names.entrySet().stream()
        .map(vote -> vote.getKey() + ": " + vote.getValue())
        .collect(Collectors.joining(", ", config.version() + ", ", ""));
  }

  private static String vote(Member member) {
    return member.newlyAdded() ? "newlyAdded" : member.voting() ? "votes" : "no vote";
  }

  /** Returns the first label of the member's host name, or the whole IP address. */
  private static String name(Member member) {
    String host = member.host().host();
    return host.matches("[0-9.]+") ? host : host.split("\\.", 2)[0];
  }
}
