package io.setkeeper.manifests.modernize;

import io.setkeeper.manifests.model.Step;

/**
 * A change to an object, in words.
 *
 * @param object its kind and name
 */
public record ObjectChange(String file, String object, String what, String why) {
  static ObjectChange of(Step step) {
    return new ObjectChange(step.item().file(), step.item().toString(), step.what(), step.why());
  }
}
