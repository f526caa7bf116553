package io.setkeeper.operations.restore;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.operations.BlockedException;
import io.setkeeper.operations.StepResult;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.ApiRefusal;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The restore of a replica set, or of a sharded cluster, into a new one. The original stays as it
 * is.
 *
 * <p>A front end calls {@link #start}, and then {@link #step} until the result is done or blocked.
 * Unlike an {@link io.setkeeper.operations.Operation}, a restore is not continued: a front end that
 * stops early calls {@link #delete}. Only that method may be called by another thread. Errors of
 * the API server are thrown as {@link ApiRefusal}.
 */
public final class Restore {
  private final RestorePlan plan;
  private final InstantSource clock;
  private final Instant asked;
  private final Destination destination;
  private final List<String> log = new ArrayList<>();
  private volatile List<RestoredPart> parts = List.of();
  private volatile Optional<MongoSet> subject = Optional.empty();

  /**
   * @param kube the cluster that gets the restored set
   * @param zone the user's, for the name of the namespace and for the times in the log
   */
  public Restore(
      Kube kube, RestoreSource source, RestoreRequest request, InstantSource clock, ZoneId zone) {
    this(new SetPlan(kube, source, request, zone), new Destination(kube, request), clock);
  }

  /** The same for all sets of a sharded cluster, with its routers. */
  public Restore(
      Kube kube, ClusterSource source, RestoreRequest request, InstantSource clock, ZoneId zone) {
    this(new ClusterPlan(kube, source, request, zone), new Destination(kube, request), clock);
  }

  private Restore(RestorePlan plan, Destination destination, InstantSource clock) {
    this.plan = plan;
    this.clock = clock;
    this.asked = clock.instant();
    this.destination = destination;
  }

  /**
   * Checks the original and the destination, and changes nothing. The result is begun or blocked.
   */
  public StepResult start() throws InterruptedException {
    try {
      return new StepResult.Begun(plan.check());
    } catch (BlockedException e) {
      return e.blocked();
    } catch (Refusal e) {
      return StepResult.Blocked.by(e);
    }
  }

  /** Makes one step. The result is done when the first member of each set has the data. */
  public StepResult step() throws InterruptedException {
    try {
      if (!destination.isOpen()) {
        return open();
      }
      return copy().isEmpty() ? create() : read();
    } catch (BlockedException e) {
      return e.blocked();
    } catch (Refusal e) {
      return StepResult.Blocked.by(e);
    }
  }

  private StepResult open() throws InterruptedException {
    if (parts.isEmpty()) {
      Optional<RestorePlan.Chosen> chosen = plan.choose(asked, clock.instant());
      if (chosen.isEmpty()) {
        return new StepResult.Waiting(RestoreReason.ARCHIVE_PENDING.with());
      }
      parts = chosen.get().parts();
      if (chosen.get().note().isPresent()) {
        return new StepResult.Applied(chosen.get().note().get());
      }
    }
    return destination.open(parts.getFirst().manifests());
  }

  private StepResult create() {
    List<String> report = new ArrayList<>();
    for (RestoredPart part : parts) {
      subject = Optional.of(part.original());
      report.addAll(part.create(destination));
    }
    return new StepResult.Applied(RestoreReason.OBJECTS_CREATED.with(String.join("\n", report)));
  }

  /** The first failure of a part, or else the first wait. */
  private StepResult read() {
    StepResult all = new StepResult.Done(List.of());
    for (RestoredPart part : parts) {
      String prefix = parts.size() == 1 ? "" : part.original().name() + ": ";
      StepResult result = part.read(line -> log.add(prefix + line));
      if (result instanceof StepResult.Blocked) {
        subject = Optional.of(part.original());
        return result;
      }
      all = all instanceof StepResult.Done ? result : all;
    }
    return all;
  }

  /** The original set that the last result is about. */
  public MongoSet subject() {
    return subject.orElseGet(plan::subject);
  }

  private Stream<RestoredPart> sets() {
    return parts.stream().filter(part -> part.copy().isPresent());
  }

  /**
   * Looks for a restored pod whose volume had data before. The further members may start only after
   * the restore is done, so a front end also asks while it waits for them.
   */
  public Optional<StepReason> otherData() {
    Optional<RestoredPart> found = sets().filter(it -> it.otherData().isPresent()).findFirst();
    found.ifPresent(it -> subject = Optional.of(it.original()));
    return found.flatMap(RestoredPart::otherData);
  }

  /**
   * Ends the pods' check for {@link #otherData}. A front end calls it when all members are healthy.
   *
   * @return whether the check has ended
   */
  public boolean complete() {
    return sets().map(RestoredPart::complete).reduce(Boolean::logicalAnd).orElse(false);
  }

  /**
   * The Secrets with the user's credentials for the repository, which a healthy set does not need.
   */
  public List<Ref> credentials() {
    return sets().flatMap(it -> it.credentials().stream()).toList();
  }

  /**
   * Deletes the Secrets of {@link #credentials}.
   *
   * @return whether they are gone
   */
  public boolean deleteCredentials() {
    return sets().map(RestoredPart::deleteCredentials).reduce(true, Boolean::logicalAnd);
  }

  /** The log of the containers that restore the data, as of the last step. */
  public List<String> log() {
    return List.copyOf(log);
  }

  /** The restored set, or the config servers of a cluster; empty until its objects are created. */
  public Optional<MongoSet> copy() {
    return parts.stream().findFirst().flatMap(RestoredPart::copy);
  }

  /**
   * Deletes what this restore has created, with the restored data. If a volume has {@link
   * #otherData}, only the credentials go: the deletion of a claim, or of its StatefulSet, can
   * delete that data.
   *
   * @return whether that is all; if not, pods are still ending, and the front end calls it again
   */
  public boolean delete() {
    if (otherData().isPresent()) {
      var _ = deleteCredentials();
      return true;
    }
    return destination.delete();
  }
}
