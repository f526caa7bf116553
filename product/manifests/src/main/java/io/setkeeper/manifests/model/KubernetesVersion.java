package io.setkeeper.manifests.model;

import io.setkeeper.manifests.UnusableManifest;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A minor version of Kubernetes. */
public record KubernetesVersion(int major, int minor) implements Comparable<KubernetesVersion> {
  /** The oldest version that manifests are written for. */
  public static final KubernetesVersion OLDEST = new KubernetesVersion(1, 20);

  private static final Pattern TEXT = Pattern.compile("v?(\\d{1,3})\\.(\\d{1,4})\\+?([.+-].*)?");

  /**
   * Reads {@code 1.29}, {@code v1.29.3} and the like.
   *
   * @throws UnusableManifest for any other text, and for a version that is too old
   */
  public static KubernetesVersion parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    if (!matcher.matches()) {
      throw new UnusableManifest(
          "'%s' is not a version of Kubernetes".formatted(text), "Write it as 1.29, for example");
    }
    KubernetesVersion version =
        new KubernetesVersion(
            Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2)));
    if (version.compareTo(OLDEST) < 0) {
      throw new UnusableManifest(
          "Kubernetes %s is older than %s, the oldest version that manifests are written for"
              .formatted(version, OLDEST),
          "Use --kubernetes %s or later".formatted(OLDEST));
    }
    return version;
  }

  /** A minor version of Kubernetes 1. */
  public static KubernetesVersion v1(int minor) {
    return new KubernetesVersion(1, minor);
  }

  /** Whether this version is that one or a later one. */
  public boolean has(KubernetesVersion since) {
    return compareTo(since) >= 0;
  }

  @Override
  public int compareTo(KubernetesVersion other) {
    return Comparator.comparingInt(KubernetesVersion::major)
        .thenComparingInt(KubernetesVersion::minor)
        .compare(this, other);
  }

  @Override
  public String toString() {
    return major + "." + minor;
  }
}
