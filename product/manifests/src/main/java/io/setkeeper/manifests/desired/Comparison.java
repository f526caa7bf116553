package io.setkeeper.manifests.desired;

import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.Patch;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/** The comparison of a set's desired state with the existing objects. Pure. */
public record Comparison(DeclaredSet set, Bundle existing) {
  private static final JsonPointer RULES = JsonPointer.compile("/rules");

  /**
   * The steps that create, update or remove objects.
   *
   * @throws UnusableManifest if an object of the user's has a reserved name
   */
  public Stream<Step> steps(Desired desired) {
    return switch (desired) {
      case DesiredObject object -> object.isCovered() ? Stream.empty() : stepsFor(object);
      case Desired.Absence(var matches, var what, var why) ->
          existing.items().stream()
              .filter(it -> existing.together(it, set.item()) && matches.test(it))
              .map(it -> Step.of(it, new Edit.Drop(), what, why));
    };
  }

  private Stream<Step> stepsFor(DesiredObject desired) {
    Optional<Item> found = existing.find(desired.kind(), desired.name(), set.item());
    if (found.isEmpty()) {
      return Stream.of(
          Step.adding(
              set.item(), desired.yaml(), desired.title(), desired.detail(), desired.why()));
    }
    desired.reservedFor().ifPresent(it -> requireLabel(found.get(), desired, it));
    if (desired.owned().isEmpty()) {
      return Stream.empty();
    }
    JsonNode tree = desired.tree();
    return desired.owned().stream().flatMap(it -> update(found.get(), desired, tree, it).stream());
  }

  private static void requireLabel(Item item, DesiredObject desired, String purpose) {
    Meta.labels(desired.head())
        .forEach((label, owner) -> {
          if (!Meta.labels(item.tree()).containsKey(label)) {
            throw new UnusableManifest(
                "%s in %s has a name that is reserved for %s".formatted(item, item.file(), purpose),
                "Rename it. If modernize may change it, give it the label %s: %s"
                    .formatted(label, owner));
          }
        });
  }

  private static Optional<Step> update(
      Item item, DesiredObject desired, JsonNode tree, OwnedFields fields) {
    Patch patch = fields.compare(item.tree(), tree);
    if (!patch.changes()) {
      return Optional.empty();
    }
    List<Edit> edits = item.is("Role") ? rewriteRules(item, desired) : List.copyOf(patch.edits());
    return Optional.of(new Step(item, edits, fields.what(), fields.why()));
  }

  /** The rules are written as in a new Role. Single edits would give each name a line. */
  private static List<Edit> rewriteRules(Item role, DesiredObject desired) {
    Edit put = new Edit.Put(JsonPointer.empty(), desired.body().get().strip(), Optional.empty());
    return role.tree().has("rules") ? List.of(new Edit.Remove(RULES), put) : List.of(put);
  }
}
