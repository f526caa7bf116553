package io.setkeeper.core.backup;

/** The settings with which a set turns the restore test in its pods off, or moves it. */
public final class RestoreTestSetting {
  /** The variable of the backup container that sets it. */
  public static final String VARIABLE = "SETKEEPER_BACKUP_RESTORE_TEST";

  /**
   * The variable that is {@code true} if a CronJob runs the test. {@link #VARIABLE} is {@code
   * false} then.
   */
  public static final String JOB = "SETKEEPER_BACKUP_RESTORE_TEST_JOB";

  /** The argument with which the backup program runs the tests that are due, and exits. */
  public static final String COMMAND = "restore-test";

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
