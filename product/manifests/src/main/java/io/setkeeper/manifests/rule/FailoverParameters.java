package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.option.OptionEditor;
import io.setkeeper.manifests.template.MongodSpec;
import java.util.stream.Stream;

/**
 * The rule that gives mongod the parameters with which a secondary soon gives up a silent primary.
 * A value of the user's stays. mongod does not start with a parameter that it does not know, or
 * that it gets twice. So a mongod before 5.0 gets none, nor does one whose options are not all in
 * the manifests.
 */
final class FailoverParameters implements Rule.OfSet {
  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    MongodSpec mongod = set.member();
    if (!mongod.gaps().isEmpty() || mongod.version().filter(v -> !v.isSince(5, 0)).isPresent()) {
      return Stream.empty();
    }
    return Stream.concat(
        add(
            set,
            bundle,
            "oplogNetworkTimeoutBufferSeconds",
            1,
            "a secondary would wait 4 s longer for a primary whose node has failed"),
        add(
            set,
            bundle,
            "oplogFetcherSteadyStateMaxFetcherRestarts",
            0,
            "a secondary would connect again to a primary whose node has failed"));
  }

  private static Stream<Step> add(
      DeclaredSet set, Bundle bundle, String name, int value, String why) {
    boolean isSet =
        set.member().options().stream()
            .anyMatch(
                it -> it.flag().equals("--setParameter") && it.value().startsWith(name + "="));
    String option = "--setParameter=%s=%d".formatted(name, value);
    return isSet
        ? Stream.empty()
        : new OptionEditor(set.template(), set.member())
            .add(option).map(edit -> edit.step(set, bundle, "mongod with " + option, why)).stream();
  }
}
