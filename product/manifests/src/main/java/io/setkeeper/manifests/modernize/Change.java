package io.setkeeper.manifests.modernize;

import io.setkeeper.manifests.model.Step;

/**
 * A change to an object, in words.
 *
 * @param object its kind and name
 */
public record Change(String file, String object, String what, String why) {
  static Change of(Step step) {
    return new Change(step.item().file(), step.item().toString(), step.what(), step.why());
  }
}
