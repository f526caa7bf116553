package io.setkeeper.manifests.template;

import io.setkeeper.core.state.MongoVersion;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The reader of the release series in the tag of a mongod's image. */
public final class ImageVersion {
  /**
   * The beginning of a tag such as {@code 7}, {@code 7.0}, {@code v4.4.29} or {@code 8.0-noble}.
   */
  private static final Pattern TAG = Pattern.compile("v?(\\d{1,3})(?:\\.(\\d{1,3}))?(?:[.-].*)?");

  private ImageVersion() {}

  /**
   * The version in an image's tag. Empty if it has none, and for an image that is not known to have
   * MongoDB's version numbers.
   */
  public static Optional<MongoVersion> of(String image) {
    String name = image.replaceFirst("@.*$", "");
    int colon = name.lastIndexOf(':');
    if (colon < name.lastIndexOf('/') || !KnownImages.isMongod(image)) {
      return Optional.empty();
    }
    Matcher tag = TAG.matcher(name.substring(colon + 1));
    return tag.matches()
        ? Optional.of(
            new MongoVersion(
                Integer.parseInt(tag.group(1)),
                Optional.ofNullable(tag.group(2))
                    .map(Integer::parseInt)
                    .orElseGet(() -> newest(Integer.parseInt(tag.group(1))))))
        : Optional.empty();
  }

  /** The series that a tag such as {@code mongo:4} stands for. */
  private static int newest(int major) {
    return switch (major) {
      case 3 -> 6;
      case 4 -> 4;
      default -> 0;
    };
  }
}
