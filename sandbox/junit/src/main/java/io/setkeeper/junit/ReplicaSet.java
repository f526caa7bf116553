package io.setkeeper.junit;

import java.util.List;

/**
 * A running replica set. Its members have the names of their pods, such as {@code mongo-0}. What a
 * test does to them is repaired before the next test.
 */
public final class ReplicaSet {
  private final Deployment deployment;

  ReplicaSet(Deployment deployment) {
    this.deployment = deployment;
  }

  /**
   * The set of a class with {@link MongoReplicaSet}, for code that gets no parameter, such as a
   * method with Spring's {@code @DynamicPropertySource}. It is started if it does not run.
   *
   * <p>The application may stay connected from one class to the next. So this set runs until the
   * JVM has ended, and after each class it is {@linkplain #reset reset} instead of losing its
   * databases.
   *
   * @throws IllegalStateException if the class lacks the annotation, or if the set does not start
   */
  public static ReplicaSet of(Class<?> testClass) {
    return Deployment.of(Wanted.by(testClass, ReplicaSet.class)).keep().as(ReplicaSet.class);
  }

  /** Whether the members are stand-ins, which have no transactions and no change streams. */
  public boolean isStandIn() {
    return deployment.warning().isPresent();
  }

  /** Deletes all documents, and restores the seed data. Collections and their indexes stay. */
  public void reset() {
    deployment.reset();
  }

  /**
   * The connection string, with the database and the credentials, for any client on this machine.
   */
  public String uri() {
    return deployment.uri();
  }

  /** The names of the members. */
  public List<String> members() {
    return deployment.names("members");
  }

  /** The name of the primary. If there is none now, this waits for the next election. */
  public String primary() {
    return deployment.ask("primary");
  }

  /**
   * Kills a member, as if its machine had lost power. It starts again with its data.
   *
   * @throws IllegalStateException if there is no such member
   */
  public void kill(String member) {
    deployment.disturb("kill " + member);
  }

  /**
   * Restarts a member in an orderly way, as a rolling update does. A primary steps down first.
   *
   * @throws IllegalStateException if there is no such member
   */
  public void restart(String member) {
    deployment.disturb("restart " + member);
  }

  /**
   * Cuts a member off: neither clients nor the other members get an answer from it. The member
   * stands still meanwhile. When it resumes, it still believes what it knew before.
   *
   * @return the partition, which ends when it is closed
   * @throws IllegalStateException if there is no such member
   */
  public Partition partition(String member) {
    return deployment.partition(member);
  }

  /** A network partition. */
  @FunctionalInterface
  public interface Partition extends AutoCloseable {
    /** Ends it. */
    @Override
    void close();
  }

  /** Waits until there is a primary, and all members follow it. Partitions end. */
  public void awaitHealthy() {
    deployment.awaitHealthy();
  }
}
