package io.setkeeper.authoring.join;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.remote.CommandException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The argument of {@code --join}: where the source runs. Its text never has a password. */
public sealed interface JoinAddress {
  /**
   * Parses the argument.
   *
   * @param namespace that of a workload which names none
   * @throws CommandException if it has none of the known forms
   */
  static JoinAddress parse(String text, String namespace) {
    return Uri.parse(text.strip())
        .or(() -> Workload.parse(text.strip(), namespace))
        .orElseThrow(() ->
            new CommandException(
                "--join names neither a valid connection string nor a workload",
                "Use mongodb://HOST:PORT, [NAMESPACE/]statefulset/NAME or [NAMESPACE/]deployment/NAME. Percent-encode special characters in a password"));
  }

  /**
   * A workload in the Kubernetes cluster.
   *
   * @param kind {@code statefulset} or {@code deployment}
   */
  record Workload(String namespace, String kind, String name) implements JoinAddress {
    private static final Pattern FORM =
        Pattern.compile(
            "(?:([a-z0-9][-a-z0-9]*)/)?(?i:(?:(statefulsets?|sts)|deployments?|deploy)(?:\\.apps)?)/([a-z0-9][-a-z0-9.]*)");

    /** Parses {@code [NAMESPACE/]KIND/NAME}. */
    public static Optional<Workload> parse(String text, String namespace) {
      return Optional.of(FORM.matcher(text))
          .filter(Matcher::matches)
          .map(it ->
              new Workload(
                  Objects.requireNonNullElse(it.group(1), namespace),
                  it.group(2) == null ? "deployment" : "statefulset",
                  it.group(3)));
    }

    /** Its path on the API server. */
    public String path() {
      return "/apis/apps/v1/namespaces/%s/%ss/%s".formatted(namespace, kind, name);
    }

    /** The arguments that select it in kubectl. */
    public String arguments() {
      return "%s/%s -n %s".formatted(kind, name, namespace);
    }

    @Override
    public String toString() {
      return String.join("/", namespace, kind, name);
    }
  }

  /**
   * A connection string. The driver's parser is not used, because it demands a password and queries
   * DNS.
   *
   * @param options by their names in lower case
   */
  record Uri(
      boolean isSrv,
      List<HostPort> hosts,
      Optional<String> user,
      Optional<String> password,
      Map<String, String> options)
      implements JoinAddress {
    private static final Pattern FORM =
        Pattern.compile(
            "mongodb(\\+srv)?://(?:([^:/?@]+)(?::([^/?]*))?@)?([-\\w.:,\\[\\]]+)(?:/([^?@]*))?(?:\\?(.*))?");

    private static Optional<JoinAddress> parse(String text) {
      Matcher parts = FORM.matcher(text);
      if (!parts.matches()) {
        return Optional.empty();
      }
      try {
        Map<String, String> options = new HashMap<>();
        part(parts, 5).ifPresent(database -> options.put("authsource", decode(database)));
        for (String option : part(parts, 6).orElse("").split("[&;]", -1)) {
          String[] pair = option.split("=", 2);
          if (pair[0].contains("@")) {
            // A password has a question mark, and its beginning would be printed as the port.
            return Optional.empty();
          }
          if (pair.length == 2 && !pair[1].isEmpty()) {
            options.put(pair[0].toLowerCase(Locale.ROOT), decode(pair[1]));
          }
        }
        return Optional.of(
            new Uri(
                part(parts, 1).isPresent(),
                Stream.of(parts.group(4).split(",", -1)).map(HostPort::parse).toList(),
                part(parts, 2).map(Uri::decode),
                part(parts, 3).map(Uri::decode),
                Map.copyOf(options)));
      } catch (IllegalArgumentException malformed) {
        return Optional.empty();
      }
    }

    private static Optional<String> part(Matcher parts, int group) {
      return Optional.ofNullable(parts.group(group)).filter(it -> !it.isEmpty());
    }

    private static String decode(String text) {
      return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    Optional<String> option(String name) {
      return Optional.ofNullable(options.get(name.toLowerCase(Locale.ROOT)));
    }

    boolean enables(String... names) {
      return Stream.of(names).flatMap(it -> option(it).stream()).anyMatch("true"::equalsIgnoreCase);
    }

    @Override
    public String toString() {
      return hosts.stream()
          .map(it -> isSrv ? it.host() : it.toString())
          .collect(Collectors.joining(","));
    }
  }

  /** Parses the argument of {@code --standby-of}. */
  static JoinAddress parseActiveSite(String text, String namespace) {
    return Workload.parse(text.strip(), namespace)
        .filter(it -> it.kind().equals("statefulset"))
        .orElseThrow(() ->
            new CommandException(
                "--standby-of needs a StatefulSet with Setkeeper's sidecar",
                StandbyChecks.NOT_SETKEEPER.remedy()));
  }
}
