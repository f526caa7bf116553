package io.setkeeper.glusterfs.provisioner;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The GlusterFS plugin that Kubernetes had up to version 1.25. */
final class FormerPlugin {
  /** The name of the plugin in StorageClasses. */
  static final String NAME = "kubernetes.io/glusterfs";

  private static final int LAST_MINOR = 25;

  /** Some distributions write a plus sign after the number. */
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  private FormerPlugin() {}

  /** Whether a Kubernetes of this version has the plugin. */
  static boolean isIn(String major, String minor) {
    return number(major) == 1 && number(minor) <= LAST_MINOR;
  }

  private static int number(String text) {
    Matcher number = NUMBER.matcher(text);
    return number.lookingAt() ? Integer.parseInt(number.group()) : Integer.MAX_VALUE;
  }

  /** The names that the provisioner serves. The plugin's own is Kubernetes' while it has that. */
  static Set<String> without(boolean plugin, Set<String> names) {
    return names.stream()
        .filter(name -> !plugin || !name.equals(NAME))
        .collect(Collectors.toUnmodifiableSet());
  }
}
