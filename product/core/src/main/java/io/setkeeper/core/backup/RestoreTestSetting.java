package io.setkeeper.core.backup;

/** The setting with which a set turns its own restore test off. */
public final class RestoreTestSetting {
  /** The variable of the backup container that sets it. */
  public static final String VARIABLE = "SETKEEPER_BACKUP_RESTORE_TEST";

  private RestoreTestSetting() {}

  /**
   * Whether a value enables the test. An empty text does.
   *
   * @throws IllegalArgumentException if it is neither {@code true} nor {@code false}
   */
  public static boolean parse(String text) {
    return switch (text) {
      case "", "true" -> true;
      case "false" -> false;
      default ->
          throw new IllegalArgumentException("'%s' is neither true nor false".formatted(text));
    };
  }
}
