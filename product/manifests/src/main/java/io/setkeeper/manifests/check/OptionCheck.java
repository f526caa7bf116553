package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.RemovedOptions;
import java.util.stream.Stream;

/** The check for options with which the image's mongod does not start. */
final class OptionCheck implements Check {
  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return set.member().options().stream()
        .filter(option -> RemovedOptions.isRefused(option, set.member().version()))
        .map(option -> finding(set, option));
  }

  private static Diagnostic finding(DeclaredSet set, MongodOption option) {
    String reason =
        RemovedOptions.of(option.flag(), option.value())
            .map(RemovedOptions.Removed::reason)
            .orElse("");
    return CheckCode.REMOVED_OPTION.error(
        set.item(),
        "container %s: mongod does not start with %s %s: %s"
            .formatted(set.mongod().name(), option.flag(), option.value(), reason)
            .replace(" :", ":"),
        "Remove it from %s: setkeeper modernize does that".formatted(option.origin().described()));
  }
}
