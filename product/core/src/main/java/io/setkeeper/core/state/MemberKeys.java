package io.setkeeper.core.state;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The keys in the mongods' key file, by which the members log in to each other. There are one or
 * two. A mongod offers the first one, and the second one if the first is refused. It accepts both
 * (source: internal_auth.cpp, authenticate.cpp, security_key.cpp).
 *
 * @param keys without blanks, which do not count; never printed
 */
public record MemberKeys(List<String> keys) {
  /** The most keys that a mongod starts with. */
  public static final int MOST = 2;

  /** A key in quotes. YAML ends there, so mongod reads nothing after it. */
  private static final Pattern QUOTED = Pattern.compile("\\s*([\"'])([^\"']*)\\1");

  public MemberKeys {
    keys = List.copyOf(keys);
  }

  /** A single key. */
  public static MemberKeys of(String key) {
    return new MemberKeys(List.of(key));
  }

  /**
   * Reads a key file. Several keys are a YAML list. A key has only letters, digits, {@code +},
   * {@code /} and {@code =}, so it has none of the characters around it.
   */
  public static MemberKeys parse(String text) {
    String plain = text.replaceAll("(?m)(^|\\s)#.*$", "");
    Matcher quoted = QUOTED.matcher(plain);
    if (quoted.lookingAt()) {
      return of(quoted.group(2).replaceAll("\\s", ""));
    }
    return new MemberKeys(
        Stream.of(plain.split("[-,\\[\\]]", -1))
            .map(key -> key.replaceAll("[\\s\"']", ""))
            .filter(key -> !key.isEmpty())
            .toList());
  }

  /** The content of a key file with these keys. */
  public String text() {
    return keys.size() == 1
        ? keys.getFirst() + "\n"
        : keys.stream().map(key -> "- " + key + "\n").collect(Collectors.joining());
  }

  /** The last key, which is the newest one. */
  public String newest() {
    return keys.getLast();
  }

  /** Whether two members with these key files accept each other. */
  public boolean fit(MemberKeys other) {
    return keys.stream().anyMatch(other.keys()::contains);
  }

  /** A short hash of the newest key. */
  public String hash() {
    return Sha256.of(newest()).substring(0, 12);
  }

  /** The number of keys only. */
  @Override
  public String toString() {
    return keys.size() + " keys";
  }
}
