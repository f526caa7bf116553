package io.setkeeper.manifests.rule;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.OplogAnnotations;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.option.OptionEditor;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.text.TreeDiff;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rule that writes the requested {@link OplogAnnotations}, and gives mongod the option for the
 * declared retention.
 */
final class OplogSettings implements Rule.OfSet {
  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return annotate(set, options.oplog()).or(() -> retentionOption(set, bundle)).stream();
  }

  /**
   * Config servers have small volumes and few writes. They get only the retention, because change
   * streams read their oplog too.
   */
  private static Optional<Step> annotate(DeclaredSet set, OplogAnnotations wanted) {
    JsonNode before = set.item().tree();
    ObjectNode after = before.deepCopy().asObject();
    wanted.values().entrySet().stream()
        .filter(it -> !set.is(ClusterRole.CONFIG) || !it.getKey().equals(Annotations.OPLOG_SIZE))
        .forEach(it -> Json.with(after, "metadata", "annotations").put(it.getKey(), it.getValue()));
    return after.equals(before)
        ? Optional.empty()
        : Optional.of(
            new Step(
                set.item(),
                List.copyOf(TreeDiff.between(JsonPointer.empty(), before, after)),
                "annotations with the oplog settings",
                "the sidecars apply them to every member"));
  }

  /** Another value is removed first, because mongod refuses an option that it gets twice. */
  private static Optional<Step> retentionOption(DeclaredSet set, Bundle bundle) {
    Optional<String> missing = OplogAnnotations.of(set.item().tree()).missingOption(set.member());
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    OptionEditor editor = new OptionEditor(set.template(), set.member());
    Optional<MongodOption> outdated = set.member().option(OplogAnnotations.RETENTION_OPTION);
    return outdated.isPresent()
        ? editor
            .remove(outdated.get())
            .map(it ->
                it.step(
                    set,
                    bundle,
                    "mongod without its previous " + OplogAnnotations.RETENTION_OPTION,
                    "it differs from the declared retention"))
        : editor
            .add(missing.get())
            .map(it ->
                it.step(
                    set,
                    bundle,
                    "mongod with " + missing.get(),
                    "a restart would delete the oplog entries that only the retention keeps"));
  }
}
