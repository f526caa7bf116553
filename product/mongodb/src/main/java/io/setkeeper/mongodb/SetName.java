package io.setkeeper.mongodb;

/** The name of the replica set that a mongod was started for, as the mongod itself reports it. */
public sealed interface SetName {
  /** The name is known. */
  record Known(String name) implements SetName {}

  /** The mongod was started without a name, so it can't be a member. */
  record None() implements SetName {}

  /** The mongod does not answer, or does not report a name. It may do so later. */
  record NotYet(String why) implements SetName {}
}
