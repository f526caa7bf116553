package io.setkeeper.repository.isolated;

/**
 * The argument and the environment variables of the backup process for a pull. Manifests of
 * CronJobs have them, so they must not change. restic's own variables describe the source.
 */
public final class PullProtocol {
  public static final String COMMAND = "pull";

  /** The prefix of restic's variables for the isolated repository. */
  public static final String ISOLATED = "ISOLATED_";

  /** The retention. It has its own name, so that a copy of production's Secret can't set it. */
  public static final String KEEP = "SETKEEPER_PULL_KEEP";

  public static final String DEFAULT_KEEP = "30d";

  /** With {@code false}, no restore test runs. */
  public static final String RESTORE_TEST = "SETKEEPER_PULL_RESTORE_TEST";

  /** With {@code true}, the restore tests and the integrity check run even if they are not due. */
  public static final String VERIFY = "SETKEEPER_PULL_VERIFY";

  /** With {@code true}, the process only records that the source's present state is accepted. */
  public static final String ACKNOWLEDGE = "SETKEEPER_PULL_ACKNOWLEDGE";

  /** The work directory, if it is not the working directory. */
  public static final String WORK = "SETKEEPER_PULL_WORK";

  private PullProtocol() {}
}
