package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.KeyRotation;
import io.setkeeper.core.plan.KeyStep;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.mark.ExpectedMarks;
import java.util.List;

/** The task of {@code setkeeper rotate key-file}, with a key that the user has chosen. */
final class KeyChange implements Task<KeyStep> {
  private final SimulatedCluster cluster;
  private final MemberAccess access;
  private final String wanted;
  private boolean hasAdded;

  KeyChange(SimulatedCluster cluster, MemberAccess access, String wanted) {
    this.cluster = cluster;
    this.access = access;
    this.wanted = wanted;
  }

  @Override
  public OperationKind kind() {
    return OperationKind.KEY_ROTATION;
  }

  @Override
  public void call() {
    hasAdded = false;
  }

  @Override
  public List<KeyStep> left(SetState set) {
    return KeyRotation.steps(
        access.files().keys(), access.template().keyMark(), key -> !key.equals(wanted));
  }

  @Override
  public Next<KeyStep> next(SetState set, List<KeyStep> left) {
    return KeyRotation.next(set, left, hasAdded);
  }

  @Override
  public Write write(KeyStep step) {
    MemberKeys read = access.files().keys();
    return switch (step) {
      case ADD_KEY ->
          access.write(new MemberKeys(List.of(read.newest(), wanted))).and(() -> hasAdded = true);
      case REPLACE_PODS -> access.replacePods(it -> it.withKeyMark(KeyRotation.mark(read)));
      case REMOVE_FORMER_KEY ->
          access
              .write(MemberKeys.of(read.newest()))
              .and(() -> cluster.marks().reached(ExpectedMarks.FORMER_KEY_REMOVED));
    };
  }
}
