package io.setkeeper.glusterfs.volume;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An option that a StorageClass asks for, in its {@code volumeoptions}. It becomes an argument of
 * the program {@code gluster}, so a text that the program takes for an option of its own is
 * refused.
 */
public record VolumeOption(String key, String value) {
  private static final Pattern TEXT = Pattern.compile("\\s*(\\S+)\\s+(\\S.*?)\\s*");
  private static final Pattern KEY = Pattern.compile("[a-z][a-z0-9-]*(\\.[A-Za-z0-9_-]+)+");
  private static final Pattern GROUP = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]*");

  /**
   * Parses {@code KEY VALUE}, such as {@code client.ssl on} or {@code group virt}.
   *
   * @throws IllegalArgumentException if the text is no option that a class may set
   */
  public static VolumeOption parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "The volume option '%s' is not a key and a value, such as 'client.ssl on'"
              .formatted(text));
    }
    VolumeOption option = new VolumeOption(parts.group(1), parts.group(2));
    boolean usable =
        option.key.equals("group")
            ? GROUP.matcher(option.value).matches()
            : KEY.matcher(option.key).matches() && !option.value.startsWith("-");
    if (!usable || option.key.startsWith(VolumeLabels.PREFIX)) {
      throw new IllegalArgumentException(
          "A StorageClass can't set the volume option '%s'".formatted(text));
    }
    return option;
  }
}
