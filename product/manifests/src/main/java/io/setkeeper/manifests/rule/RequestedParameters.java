package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.option.MongodOptionEdit;
import io.setkeeper.manifests.option.OptionEditor;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The rule that sets server parameters of mongod. It removes an earlier value first, because mongod
 * does not start with a parameter that it gets twice.
 *
 * @param values by name. An empty one removes the parameter.
 */
public record RequestedParameters(Map<String, String> values) implements Rule.OfSet {
  private static final String FLAG = "--setParameter";

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return new TreeMap<>(values)
        .entrySet().stream().flatMap(it -> step(set, bundle, it.getKey(), it.getValue()).stream());
  }

  private static Optional<Step> step(DeclaredSet set, Bundle bundle, String name, String value) {
    String wanted = name + "=" + value;
    var present =
        set.member().options().stream()
            .filter(it -> it.flag().equals(FLAG) && it.value().startsWith(name + "="))
            .findFirst();
    if (present.isPresent() ? present.get().value().equals(wanted) : value.isEmpty()) {
      return Optional.empty();
    }
    OptionEditor editor = new OptionEditor(set.template(), set.member());
    Optional<MongodOptionEdit> edit =
        present.isPresent() ? editor.remove(present.get()) : editor.add(FLAG + "=" + wanted);
    if (edit.isEmpty() || !set.member().gaps().isEmpty()) {
      throw new UnusableManifest(
          "--set-parameter can't set %s, because the options of mongod in %s are not all in these files, or can't be edited there"
              .formatted(name, set.item()),
          "Name the files with all of them, or set it where the others are");
    }
    String what = present.isPresent() ? "without " + present.get().value() : "with " + wanted;
    return Optional.of(
        edit.get().step(set, bundle, "mongod " + what, "requested with --set-parameter"));
  }
}
