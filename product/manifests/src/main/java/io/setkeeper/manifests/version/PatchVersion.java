package io.setkeeper.manifests.version;

import io.setkeeper.core.state.MongoVersion;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A MongoDB version with its patch number, such as 8.0.4.
 *
 * @param patch empty if only the series is known, as for the tag {@code 8.0}
 */
public record PatchVersion(MongoVersion series, Optional<Integer> patch)
    implements Comparable<PatchVersion> {
  private static final Pattern TEXT =
      Pattern.compile("v?(\\d{1,3}\\.\\d{1,3})(?:\\.(\\d{1,4}))?(?:[-_+.].*)?");

  /** The version that a text begins with, as in {@code 8.0.4-2} and {@code v8.0.4-debian-12-r0}. */
  public static Optional<PatchVersion> parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    Optional<Integer> patch = Optional.ofNullable(matcher.group(2)).map(Integer::parseInt);
    return MongoVersion.parse(matcher.group(1)).map(series -> new PatchVersion(series, patch));
  }

  /** The version in a text that is known to belong to a series, such as the tag of its image. */
  public static PatchVersion in(MongoVersion series, String text) {
    return parse(text)
        .filter(it -> it.series.equals(series))
        .orElseGet(() -> new PatchVersion(series, Optional.empty()));
  }

  @Override
  public int compareTo(PatchVersion other) {
    return Comparator.comparing(PatchVersion::series)
        .thenComparing(it -> it.patch.orElse(-1))
        .compare(this, other);
  }

  @Override
  public String toString() {
    return series + patch.map(it -> "." + it).orElse("");
  }
}
