package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.option.OptionEditor;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.RemovedOptions;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rule that removes options with which a current mongod does not start. An option that is
 * refused only with some values is kept for an older image, to which it means something.
 */
final class RefusedOptions implements Rule.OfSet {
  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return set.member().options().stream().flatMap(option -> step(set, bundle, option).stream());
  }

  private static Optional<Step> step(DeclaredSet set, Bundle bundle, MongodOption option) {
    return RemovedOptions.of(option.flag(), option.value())
        .filter(removed ->
            (!removed.isValue() && RemovedOptions.isRefused(option, Optional.empty()))
                || RemovedOptions.isRefused(option, set.member().version()))
        .flatMap(removed ->
            new OptionEditor(set.template(), set.member())
                .remove(option)
                .map(edit ->
                    edit.step(
                        set,
                        bundle,
                        "mongod without " + name(option),
                        removed.reason() + "; a mongod with it does not start")));
  }

  private static String name(MongodOption option) {
    return switch (option.flag()) {
      case "--setParameter",
          "--storageEngine",
          "--enableMajorityReadConcern",
          "--timeStampFormat" ->
          option.flag() + " " + option.value();
      default -> option.flag();
    };
  }
}
