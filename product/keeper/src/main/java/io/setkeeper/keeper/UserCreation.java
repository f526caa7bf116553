package io.setkeeper.keeper;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.join.SourcePrimary;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.keeper.loop.ControlLoop;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A listener that creates the first user of a new set that requires authentication, as soon as this
 * pod's mongod is primary. Until the user exists, nobody can log in. From then on, nobody gets in
 * without authentication.
 *
 * <p>During a migration, it creates the sidecar's user on the source's primary instead.
 */
final class UserCreation implements ControlLoop.Listener {
  private static final Logger log = LoggerFactory.getLogger(UserCreation.class);

  /** The outcome in place of a creation that would bring back a former password. */
  static final Outcome OUTDATED =
      new Outcome.Refused(
          "its user has another password, so the key file is used instead: check MONGODB_USERNAME and MONGODB_PASSWORD",
          Outcome.Refused.Subject.CREDENTIALS);

  private final BooleanSupplier lacksUser;
  private final Supplier<Outcome> create;
  private final Function<HostPort, Optional<Outcome>> addToSource;
  private final Consumer<String> writeEvent;
  private String lastReported = "";

  /**
   * @param lacksUser whether this pod's mongod requires authentication and has no user at all
   * @param create creates the user from the settings on this pod's mongod
   * @param addToSource creates that user on a primary; empty if the primary accepts it already
   * @param writeEvent writes the Event about a rejected password; it does not block
   */
  UserCreation(
      BooleanSupplier lacksUser,
      Supplier<Outcome> create,
      Function<HostPort, Optional<Outcome>> addToSource,
      Consumer<String> writeEvent) {
    this.addToSource = addToSource;
    this.writeEvent = writeEvent;
    this.lacksUser = lacksUser;
    this.create = create;
  }

  @Override
  public void taken(Reconciliation step, Instant begun) {
    Optional<Join> join = step.snapshot().join();
    if (join.isPresent()
        && !(step.snapshot().ownMongod() instanceof Mongod.InSet own && own.writable())) {
      SourcePrimary.managedBy(step.snapshot())
          .filter(_ -> mayAct(step) && !join.get().added().isEmpty())
          .flatMap(primary -> addToSource.apply(primary.address()))
          .ifPresent(outcome -> report(outcome, "the sidecar's user on the source"));
    } else if (mayBePrimary(step.snapshot().ownMongod())
        && lacksUser.getAsBoolean()
        && mayAct(step)) {
      report(create.get(), "the first user of this set");
    }
  }

  /**
   * Without a user, only the key file gives access to the config, so the sidecar may not know yet
   * that this mongod is in a set. If the mongod is not primary yet, the creation itself reports
   * that.
   */
  private static boolean mayBePrimary(Mongod own) {
    return own instanceof Mongod.Unknown || (own instanceof Mongod.InSet in && in.writable());
  }

  private static boolean mayAct(Reconciliation step) {
    return step.snapshot().statefulSet() instanceof StatefulSetView.Known set && !set.paused();
  }

  private void report(Outcome outcome, String user) {
    boolean isRejected =
        outcome instanceof Outcome.Refused it
            && it.subject() == Outcome.Refused.Subject.CREDENTIALS;
    String text =
        switch (outcome) {
          case Outcome.Refused(String why, _) when isRejected ->
              "MongoDB rejects the sidecar's password: " + why;
          case Outcome.Done done -> "Created " + user;
          case Outcome.Stale(String why) -> "Waiting to create " + user + ": " + why;
          case Outcome.Refused(String why, _) -> "Can't create " + user + ": " + why;
          case Outcome.Unknown(String why) ->
              "No answer when creating " + user + ", it may exist now: " + why;
        };
    if (!text.equals(lastReported)) {
      lastReported = text;
      if (isRejected) {
        log.warn("{}", text);
        writeEvent.accept(text);
      } else {
        log.info("{}", text);
      }
    }
  }
}
