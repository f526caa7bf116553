package io.setkeeper.operations;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.ApiRefusal;
import io.setkeeper.status.problem.Problem;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A change of a running set that takes several steps, such as an upgrade. A front end shows its
 * {@link #plan}, and calls {@link #step} until the result is done or blocked. Used by one thread.
 *
 * <p>What is left to do follows from the state of the set. So a front end can stop at any time: the
 * set finishes the step that was begun, and a new operation goes on. Errors of the API server are
 * thrown as {@link ApiRefusal}.
 */
public final class Operation implements AutoCloseable {
  private final Supplier<Procedure> opener;
  private Optional<Procedure> procedure = Optional.empty();
  private Optional<ObservedSet> last = Optional.empty();
  private boolean hasBegun;
  private boolean isUrgent;
  private int furthest = Integer.MIN_VALUE;

  /**
   * @param opener is called by the first plan or step, which returns what blocks it
   */
  public Operation(Supplier<Procedure> opener) {
    this.opener = opener;
  }

  /** Reads the set, and returns the steps that are left. It changes nothing. */
  public Plan plan() {
    return orBlocked(() -> procedure().plan(read()), Plan::of);
  }

  /** Reads the set, and makes at most one change. It does not wait for the set. */
  public StepResult step() {
    try {
      return orBlocked(this::nextStep, blocked -> blocked);
    } catch (ApiRefusal e) {
      // Another client has changed an object since it was read. Then the change is not made.
      if (e.code() == HttpURLConnection.HTTP_CONFLICT) {
        return new StepResult.Waiting(OperationReason.CONFLICT.with());
      }
      throw e;
    }
  }

  /** Whether the next step should follow without the usual pause. */
  public boolean isUrgent() {
    return isUrgent;
  }

  private StepResult nextStep() {
    Optional<StepResult> urgent = procedure().urgentStep();
    isUrgent = urgent.isPresent();
    return urgent.orElseGet(() -> step(read()));
  }

  private StepResult step(ObservedSet set) {
    if (!hasBegun) {
      List<StepReason> notes = procedure().begin(set);
      hasBegun = true;
      return new StepResult.Begun(notes);
    }
    int progress = procedure().progress(set);
    if (progress < furthest) {
      return new StepResult.Blocked(OperationReason.TAKEN_BACK.with(), true, List.of());
    }
    furthest = progress;
    return procedure().step(set);
  }

  /** The problems that the set had at the last read. */
  public List<Problem> problems() {
    return last.map(set -> set.status().problems()).orElse(List.of());
  }

  /** What a person can do if the set makes no progress. */
  public List<StepReason> advice() {
    return last.map(set -> procedure().advice(set)).orElse(List.of());
  }

  private ObservedSet read() {
    ObservedSet set = procedure().read();
    last = Optional.of(set);
    return set;
  }

  private static <T> T orBlocked(Supplier<T> work, Function<StepResult.Blocked, T> blocked) {
    try {
      return work.get();
    } catch (BlockedException e) {
      return blocked.apply(e.blocked());
    } catch (Refusal e) {
      return blocked.apply(StepResult.Blocked.by(e));
    }
  }

  private Procedure procedure() {
    if (procedure.isEmpty()) {
      procedure = Optional.of(opener.get());
    }
    return procedure.orElseThrow();
  }

  @Override
  public void close() {
    procedure.ifPresent(Procedure::close);
  }
}
