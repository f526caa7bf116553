package io.setkeeper.e2e.history;

/** The faults that a {@link Schedule} draws. */
public enum FaultKind {
  KILLED_MONGOD(Reach.MEMBER),
  FROZEN_MONGOD(Reach.MEMBER),
  KILLED_SIDECAR(Reach.NO_MEMBER),
  KILLED_BACKUP_PROCESS(Reach.NO_MEMBER),
  DELETED_POD(Reach.MEMBER),
  STALLED_DISK(Reach.MEMBER),
  SLOW_DISK(Reach.NO_MEMBER),
  NODE_OFF(Reach.NODE),
  NODE_CUT_FROM_ALL(Reach.NODE),
  NODE_CUT_FROM_NODES(Reach.NODE),
  NODE_CUT_OUTGOING(Reach.NODE),
  NODE_CUT_INCOMING(Reach.NODE),
  NODE_CUT_FROM_API_SERVER(Reach.NO_MEMBER),
  API_SERVER_DOWN(Reach.NO_MEMBER),
  BUCKET_DOWN(Reach.NO_MEMBER);

  /** The mongods that a fault keeps from acknowledging writes. */
  public enum Reach {
    NO_MEMBER,
    MEMBER,
    NODE
  }

  private final Reach reach;

  FaultKind(Reach reach) {
    this.reach = reach;
  }

  public Reach reach() {
    return reach;
  }
}
