package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.option.OptionEditor;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.Origin;
import java.util.Optional;
import java.util.stream.Stream;

/** The rule that makes mongod listen on all addresses. By default it listens only on loopback. */
final class BindAll implements Rule.OfSet {
  private static final String FLAG = "--bind_ip_all";
  private static final String UNREACHABLE = "no member would reach another";
  private static final String BY_DEFAULT =
      "from MongoDB 3.6 on it listens only on loopback by default, and " + UNREACHABLE;

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    if (set.member().listensForOthers()) {
      return Stream.empty();
    }
    OptionEditor editor = new OptionEditor(set.template(), set.member());
    // mongod refuses both on its command line, but there --bind_ip_all wins over a config file.
    Optional<MongodOption> loopback =
        set.member()
            .option("--bind_ip")
            .filter(option -> !(option.origin() instanceof Origin.ConfigFile));
    return loopback
        .map(
            option ->
                editor
                    .remove(option)
                    .map(
                        edit ->
                            edit.step(
                                set,
                                bundle,
                                "mongod without --bind_ip " + option.value(),
                                UNREACHABLE)))
        .orElseGet(
            () ->
                editor
                    .add(FLAG)
                    .map(edit -> edit.step(set, bundle, "mongod with " + FLAG, BY_DEFAULT)))
        .stream();
  }
}
