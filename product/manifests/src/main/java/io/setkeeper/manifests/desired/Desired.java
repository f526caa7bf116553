package io.setkeeper.manifests.desired;

import io.setkeeper.manifests.model.Item;
import java.util.function.Predicate;

/** A part of the desired state: an object that must exist, or objects that must not. */
public sealed interface Desired permits DesiredObject, Desired.Absence {
  /**
   * The objects in the set's namespace that the user no longer wants.
   *
   * @param what the removal, in one line
   */
  record Absence(Predicate<Item> matches, String what, String why) implements Desired {}
}
