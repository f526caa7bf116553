package io.setkeeper.manifests.modernize;

import io.setkeeper.manifests.model.Step;
import java.util.Optional;

/**
 * A change to an object, in words.
 *
 * @param object its kind and name
 * @param added the new object, if it adds one
 */
public record ObjectChange(
    String file, String object, String what, String why, Optional<String> added) {
  static ObjectChange of(Step step) {
    return new ObjectChange(
        step.item().file(), step.item().toString(), step.what(), step.why(), step.added());
  }
}
