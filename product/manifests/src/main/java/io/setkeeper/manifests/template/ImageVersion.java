package io.setkeeper.manifests.template;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.version.PatchVersion;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The reader of the release series in the tag of a mongod's image. A tag is only a name: for a set
 * that runs, ask its mongods.
 */
public final class ImageVersion {
  /** A tag such as {@code 7}, {@code 7.0}, {@code v4.4.29} or {@code 8.0-noble}. */
  private static final Pattern TAG = Pattern.compile("v?(\\d{1,2})(?:\\.(\\d{1,2}))?(?:[._-].*)?");

  /** A tag such as {@code latest}, {@code noble} or {@code latest-ubi9}. */
  private static final Pattern WORD = Pattern.compile("[a-zA-Z_-]*|(latest|stable)[._-].*");

  /** Lower numbers are those of the image itself, as in {@code 0.1.0-SNAPSHOT}. */
  private static final int FIRST_MAJOR = 2;

  /** From this major release on, the minor ones are published, too, and take over its tag. */
  private static final int FIRST_WITH_MINORS = 8;

  private ImageVersion() {}

  /**
   * The release in an image's tag. Empty if the tag does not name one release, and for an image
   * that is not known to have MongoDB's version numbers.
   */
  public static Optional<MongoVersion> of(String image) {
    return hasMongoVersions(image) ? inTag(image) : Optional.empty();
  }

  /** The same with the patch number, if the tag has one. */
  public static Optional<PatchVersion> withPatch(String image) {
    return of(image).map(series -> PatchVersion.in(series, ImageName.tag(image)));
  }

  /** The release that an image's tag names, provided that its numbers are MongoDB's. */
  public static Optional<MongoVersion> inTag(String image) {
    Matcher tag = TAG.matcher(ImageName.tag(image));
    if (!tag.matches() || Integer.parseInt(tag.group(1)) < FIRST_MAJOR) {
      return Optional.empty();
    }
    int major = Integer.parseInt(tag.group(1));
    return Optional.ofNullable(tag.group(2))
        .map(Integer::parseInt)
        .or(() -> lastMinor(major))
        .map(minor -> new MongoVersion(major, minor));
  }

  /**
   * Whether the name moves from one release to the next, as {@code mongo}, {@code mongo:noble} and
   * {@code mongo:8} do. {@code mongo:8.0} moves only within its release.
   */
  public static boolean floats(String image) {
    if (ImageName.isPinned(image)) {
      return false;
    }
    Matcher tag = TAG.matcher(ImageName.tag(image));
    return tag.matches()
        ? hasMongoVersions(image)
            && tag.group(2) == null
            && Integer.parseInt(tag.group(1)) >= FIRST_WITH_MINORS
        : WORD.matcher(ImageName.tag(image)).matches();
  }

  /** The stand-in's tag is the version of Setkeeper. */
  private static boolean hasMongoVersions(String image) {
    return KnownImages.isMongod(image) && !ImageName.lastPart(image).equals("standin");
  }

  /** The series at which a tag such as {@code mongo:4} has stopped; empty if it still moves. */
  private static Optional<Integer> lastMinor(int major) {
    return switch (major) {
      case 2, 3 -> Optional.of(6);
      case 4 -> Optional.of(4);
      default -> major < FIRST_WITH_MINORS ? Optional.of(0) : Optional.empty();
    };
  }
}
