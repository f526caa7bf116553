package io.setkeeper.mongodb.settings;

import java.util.List;

/**
 * Invalid settings in the environment. The message names every fault on its own line, with its
 * remedy.
 */
public final class UnusableSettings extends Exception {
  private static final long serialVersionUID = 1;

  public UnusableSettings(List<String> faults) {
    super(String.join(System.lineSeparator(), faults));
  }
}
