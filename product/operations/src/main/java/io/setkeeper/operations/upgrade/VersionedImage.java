package io.setkeeper.operations.upgrade;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.template.ImageName;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.manifests.template.KnownImages;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of an image with another version of MongoDB, in the same repository. The new tag keeps
 * the variant that the present one names, because some repositories have no tags without one:
 *
 * <pre>
 *   7.0.14-ubi9-20241003T080000Z → 8.0-ubi9      7.0.14-8 → 8.0      mongo:7.0-jammy → mongo:8.0
 * </pre>
 */
final class VersionedImage {
  /** What stands before and after the version in a tag. */
  private static final Pattern TAG = Pattern.compile("(v?)\\d{1,2}(?:\\.\\d+)*([_-].*)?");

  /** The parts of a suffix that belong to one build: its number, its time, its commit. */
  private static final Pattern BUILD =
      Pattern.compile("^-\\d+(?=-|$)|-(?:rc?\\d+|\\d{8}(?:T\\d+Z)?|[0-9a-f]{7,40})(?=-|$)");

  /**
   * The official image, also in a mirror, has each release for one Ubuntu, and without its name.
   */
  private static final Pattern UBUNTU =
      Pattern.compile("-(xenial|bionic|focal|jammy|noble|resolute)");

  /** The repositories in which each tag with a version names a variant, too. */
  private static final Set<String> ONLY_VARIANTS =
      Set.of("mongodb-community-server", "mongodb-enterprise-server");

  private VersionedImage() {}

  /**
   * The image like the present one with another version.
   *
   * @param version a series such as {@code 8.0}, or one version of it
   */
  static String like(String present, String version) {
    Matcher tag = TAG.matcher(ImageName.tag(present));
    boolean hasVersion =
        tag.matches() && (ImageVersion.inTag(present).isPresent() || ImageVersion.floats(present));
    String prefix = hasVersion ? tag.group(1) : "";
    String suffix = hasVersion ? Optional.ofNullable(tag.group(2)).orElse("") : "";
    return ImageName.untagged(present) + ":" + prefix + version + variant(present, suffix, version);
  }

  /** Whether the repository is known to have MongoDB's versions as tags, or its tag shows that. */
  static boolean hasVersionsAsTags(String present, MongoVersion running) {
    return KnownImages.isMongod(present)
        || ImageVersion.inTag(present).equals(Optional.of(running));
  }

  private static String variant(String present, String suffix, String version) {
    String variant = BUILD.matcher(suffix).replaceAll("");
    if (UBUNTU.matcher(variant).matches()) {
      return "";
    }
    if (variant.isEmpty() && ONLY_VARIANTS.contains(ImageName.lastPart(present))) {
      boolean isRecent = MongoVersion.parse(version).filter(it -> it.isSince(8, 0)).isPresent();
      return isRecent ? "-ubi9" : "-ubi8";
    }
    return variant;
  }
}
