package io.setkeeper.core.backup;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The notice to a terminating backup process that its whole replica set is shutting down. The
 * process then archives the end of the oplog, and answers with a {@link FinalArchiveResult}.
 *
 * @param pods the IP address of each pod, by name. The Service may be deleted already, and the DNS
 *     names with it.
 */
public record SetShutdown(Map<String, String> pods) {
  /** The sidecar's path for the notice. The answer is empty if the set keeps running. */
  public static final String PATH = "/set-shutdown";

  /** The sidecar's answer while mongod's preStop hook is still waiting. */
  public static final String UNDECIDED = "undecided";

  /** The file in the work directory in which a sandbox gives the notice. */
  public static final String FILE = "set-shutdown";

  private static final String HEADER = "shutdown";

  public SetShutdown {
    pods = Map.copyOf(pods);
  }

  /** Reads a notice; empty for any other text. */
  public static Optional<SetShutdown> parse(String text) {
    return Optional.of(text)
        .filter(it -> it.startsWith(HEADER))
        .map(it ->
            new SetShutdown(
                it.lines()
                    .map(line -> line.split("=", 2))
                    .filter(pair -> pair.length == 2)
                    .collect(
                        Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, _) -> first))));
  }

  /** The notice as text, with a line for each pod. */
  public String text() {
    return pods.entrySet().stream()
        .map(pod -> "\n" + pod.getKey() + "=" + pod.getValue())
        .collect(Collectors.joining("", HEADER, ""));
  }
}
