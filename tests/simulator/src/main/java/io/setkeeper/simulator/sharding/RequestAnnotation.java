package io.setkeeper.simulator.sharding;

/** An annotation that a person sets and removes. */
final class RequestAnnotation {
  /** The seconds after a change in which a command that was decided before it may still arrive. */
  static final int GRACE = 15;

  private boolean on;
  private int changed = -GRACE;

  boolean isOn() {
    return on;
  }

  void set(boolean value, int now) {
    changed = value == on ? changed : now;
    on = value;
  }

  /** Whether it has had this value for so long that no command may ignore it. */
  boolean hasBeen(boolean value, int now) {
    return on == value && now - changed >= GRACE;
  }
}
