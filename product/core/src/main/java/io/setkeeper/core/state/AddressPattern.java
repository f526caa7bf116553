package io.setkeeper.core.state;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The outside address of each pod, by its ordinal. A pattern has one of three forms:
 *
 * <pre>
 *   shop-{ordinal}.db.example.org:27017    a host for each pod
 *   db.example.org:{30000+ordinal}         a port for each pod
 *   a.example.org,b.example.org:27018      a list, which begins with ordinal 0 and may have gaps
 * </pre>
 *
 * @param text in lower case: drivers send names so, and mongod compares them letter by letter
 */
public record AddressPattern(String text) {
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\{(?:(\\d{1,5})\\+)?ordinal(?:\\+(\\d{1,5}))?}");
  private static final Pattern LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");
  private static final String FORMS =
      "write a pattern such as mongo-{ordinal}.db.example.org:27017 or"
          + " db.example.org:{30000+ordinal}";
  private static final int HIGHEST_PORT = 65_535;
  private static final int LONGEST_HOST = 253;
  private static final int MOST_DIGITS = 9;
  private static final int MOST_MEMBERS = 50;

  /**
   * Reads a pattern.
   *
   * @throws IllegalArgumentException with the fault and the remedy
   */
  public static AddressPattern parse(String written) {
    return read(written, true);
  }

  /** Reads a pattern for the members' own hosts, which may also be IPv4 addresses. */
  public static AddressPattern parseMemberNames(String written) {
    return read(written, false);
  }

  private static AddressPattern read(String written, boolean isHorizon) {
    String text = written.strip().toLowerCase(Locale.ROOT).replaceAll("\\s*([,+])\\s*", "$1");
    List<String> entries = entries(text);
    if (entries.isEmpty()) {
      throw new IllegalArgumentException("it has no address; " + FORMS);
    }
    entries.forEach(it -> check(it, isHorizon));
    if (text.contains(",") && text.contains("{")) {
      throw fault(
          text,
          "mixes a list and a pattern; "
              + (isHorizon ? "separate horizons with ';', as in a=PATTERN;b=PATTERN" : FORMS));
    }
    if (!text.contains(",") && !text.contains("{")) {
      throw fault(text, "has no {ordinal}, and each member needs its own address; " + FORMS);
    }
    if (entries.stream().map(it -> HostPort.parse(filled(it, 0))).distinct().count()
        < entries.size()) {
      throw fault(text, "has an address twice; give each member its own host or port");
    }
    return new AddressPattern(text);
  }

  private static List<String> entries(String text) {
    return Stream.of(text.split(",", -1)).filter(it -> !it.isEmpty()).toList();
  }

  private static void check(String entry, boolean isHorizon) {
    String first = filled(entry, 0);
    List<String> parts = List.of(first.split(":", -1));
    String host = parts.getFirst();
    if (first.contains("{") || first.contains("}")) {
      throw fault(entry, "has an unknown placeholder; write {ordinal} or {NUMBER+ordinal}");
    }
    if (first.contains("/")) {
      throw fault(entry, "is more than a host and a port; " + FORMS);
    }
    if (isHorizon && (host.startsWith("[") || host.matches("[0-9.]+"))) {
      throw fault(
          entry,
          "has an IP address, and mongod chooses a horizon by the name in the TLS handshake; write"
              + " a DNS name");
    }
    if (host.matches("[0-9.]+") && !isIpAddress(host)) {
      throw fault(entry, "has no valid IPv4 address; write four numbers from 0 to 255");
    }
    if (parts.size() > 2
        || host.length() > LONGEST_HOST
        || !Stream.of(host.split("\\.", -1)).allMatch(LABEL.asMatchPredicate())) {
      throw fault(
          entry,
          "has no valid DNS name; write letters, digits and '-', with dots between the parts");
    }
    String port = entry.substring(entry.indexOf(':') + 1);
    if (parts.size() == 2
        && !(isPort(port) || (PLACEHOLDER.matcher(port).matches() && isPort(parts.getLast())))) {
      throw fault(
          entry,
          "has no valid port; write a number from 1 to 65535, or a sum such as {30000+ordinal}");
    }
  }

  /** Whether a host is an IPv4 address. */
  public static boolean isIpAddress(String host) {
    return (host + ".").matches("((25[0-5]|(2[0-4]|1\\d|[1-9]?)\\d)\\.){4}");
  }

  private static boolean isPort(String text) {
    return text.matches("[1-9][0-9]{0,4}") && Integer.parseInt(text) <= HIGHEST_PORT;
  }

  private static IllegalArgumentException fault(String text, String why) {
    return new IllegalArgumentException("'" + text + "' " + why);
  }

  private static String filled(String text, int ordinal) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(it ->
            Integer.toString(
                ordinal
                    + Stream.of(it.group(1), it.group(2))
                        .filter(Objects::nonNull)
                        .mapToInt(Integer::parseInt)
                        .sum()));
  }

  /** Whether it lists the addresses one by one. */
  public boolean isList() {
    return text.contains(",");
  }

  /** The address of a pod; empty if the list has none for it, or if its port would be too high. */
  public Optional<HostPort> address(int ordinal) {
    Optional<String> entry =
        isList()
            ? Stream.of(text.split(",", -1)).skip(ordinal).findFirst()
            : Optional.of(filled(text, ordinal));
    return entry
        .filter(it -> it.contains(":") ? isPort(it.substring(it.indexOf(':') + 1)) : !it.isEmpty())
        .map(HostPort::parse);
  }

  /**
   * The ordinal of the pod with this address, among as many pods as a set can have. Later ports or
   * addresses may belong to other servers.
   */
  public OptionalInt ordinalOf(HostPort address, int firstOrdinal) {
    return candidates(address.toString())
        .filter(it ->
            it >= 0 && it < firstOrdinal + MOST_MEMBERS && address(it).equals(Optional.of(address)))
        .findFirst();
  }

  /** The ordinals that the digits at the first placeholder may stand for. */
  private IntStream candidates(String address) {
    Matcher first = PLACEHOLDER.matcher(text);
    if (!first.find()) {
      return IntStream.range(0, text.split(",", -1).length);
    }
    int offset = Integer.parseInt(filled(first.group(), 0));
    return IntStream.range(first.start(), Math.min(address.length(), first.start() + MOST_DIGITS))
        .takeWhile(last -> Character.isDigit(address.charAt(last)))
        .map(last -> Integer.parseInt(address.substring(first.start(), last + 1)) - offset);
  }

  /** Whether each pod has a port of its own. */
  public boolean hasOwnPorts() {
    if (!isList()) {
      return text.contains(":{");
    }
    List<Integer> ports = entries(text).stream().map(it -> HostPort.parse(it).port()).toList();
    return Set.copyOf(ports).size() == ports.size();
  }

  /** Whether the pods share one host, and differ only in their ports. */
  public boolean sharesHost() {
    List<String> hosts = entries(text).stream().map(it -> it.split(":", 2)[0]).distinct().toList();
    return hosts.size() == 1 && !hosts.getFirst().contains("{");
  }

  /**
   * The names that a certificate needs for these pods. Where a wildcard can cover all ordinals, it
   * is the only name, so the set can grow without a new certificate.
   */
  public List<String> certificateNames(int firstOrdinal, int replicas) {
    List<String> host = List.of(text.split(":", 2)[0].split("\\.", 2));
    String domain = host.getLast();
    if (host.getFirst().contains("{") && domain.contains(".") && !domain.contains("{")) {
      return List.of("*." + domain);
    }
    return IntStream.range(firstOrdinal, firstOrdinal + Math.max(1, replicas))
        .mapToObj(this::address)
        .flatMap(Optional::stream)
        .map(HostPort::host)
        .distinct()
        .toList();
  }

  @Override
  public String toString() {
    return text;
  }
}
