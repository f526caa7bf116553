package io.setkeeper.core.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A release series of MongoDB, such as 8.0. */
public record MongoVersion(int major, int minor) implements Comparable<MongoVersion> {
  /** A version such as {@code 8.0}, {@code 8.0.10} or {@code 8.0.0-rc1}. */
  private static final Pattern TEXT = Pattern.compile("(\\d{1,3})\\.(\\d{1,3})(?:[.-].*)?");

  /** The version that a text begins with; empty if it does not begin with one. */
  public static Optional<MongoVersion> parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    return matcher.matches()
        ? Optional.of(
            new MongoVersion(
                Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2))))
        : Optional.empty();
  }

  /** Whether this version is that one or a later one. */
  public boolean isSince(int major, int minor) {
    return compareTo(new MongoVersion(major, minor)) >= 0;
  }

  /**
   * The versions that a set must run one after the other to get from this one to the target. A
   * mongod reads only data of its own and of the previous major release (manual: release-notes,
   * upgrade), so no major release can be left out. The last one is the target.
   */
  public List<MongoVersion> upgradePathTo(MongoVersion target) {
    List<MongoVersion> path = new ArrayList<>();
    for (MongoVersion next = nextMajor(); next.compareTo(target) < 0; next = next.nextMajor()) {
      path.add(next);
    }
    if (compareTo(target) < 0) {
      path.add(target);
    }
    return List.copyOf(path);
  }

  /** Whether a mongod of this release opens data with this featureCompatibilityVersion. */
  public boolean opens(MongoVersion features) {
    return features.compareTo(this) <= 0 && features.upgradePathTo(this).size() <= 1;
  }

  /** The major release after this version. Up to 4.4, the second number counted too. */
  private MongoVersion nextMajor() {
    if (isSince(4, 4)) {
      return new MongoVersion(major + 1, 0);
    }
    if (isSince(3, 6)) {
      return major == 3 ? new MongoVersion(4, 0) : new MongoVersion(4, minor - minor % 2 + 2);
    }
    return new MongoVersion(3, Math.max(2, minor - minor % 2 + 2));
  }

  @Override
  public int compareTo(MongoVersion other) {
    return Comparator.comparingInt(MongoVersion::major)
        .thenComparingInt(MongoVersion::minor)
        .compare(this, other);
  }

  @Override
  public String toString() {
    return major + "." + minor;
  }
}
