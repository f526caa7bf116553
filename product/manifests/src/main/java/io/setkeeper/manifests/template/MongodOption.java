package io.setkeeper.manifests.template;

import java.util.List;

/**
 * An option of mongod.
 *
 * @param flag its name on the command line, such as {@code --port}; for an entry of a config file
 *     without such a name, the entry's path, such as {@code net.compression.compressors}
 * @param value empty for a switch
 * @param known whether the value is known before the container runs
 * @param words the number of arguments that it takes; 0 in a config file
 */
public record MongodOption(String flag, String value, boolean known, Origin origin, int words) {
  /** The pattern of the flags that raise the verbosity, which can be repeated. */
  public static final String VERBOSITY = "--?v+|--verbose";

  /** Whether the option is an entry of a config file. */
  public boolean isFromConfigFile() {
    return words == 0;
  }

  /**
   * The option as arguments of a command. Empty for a switch that a config file turns off, and for
   * an entry of a config file that the command line does not have.
   */
  public List<String> arguments() {
    if (!flag.startsWith("-") || (MongodOptions.isSwitch(flag) && value.equals("false"))) {
      return List.of();
    }
    if (MongodOptions.isSwitch(flag) || value.isEmpty()) {
      return List.of(flag);
    }
    return words == 1 ? List.of(flag + "=" + value) : List.of(flag, value);
  }
}
