package io.setkeeper.manifests.rule;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.ShellOfMongo;
import io.setkeeper.manifests.text.Edit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;

/**
 * The rule that removes mongod's probes and preStop hook if they call a client that the image does
 * not have. Such a probe always fails: the pod never gets ready, or is killed again and again. The
 * next rules add a probe and a hook that need no client.
 */
final class MissingShells implements Rule.OfSet {
  private static final List<List<String>> PLACES =
      List.of(
          List.of("readinessProbe"),
          List.of("livenessProbe"),
          List.of("startupProbe"),
          List.of("lifecycle", "preStop"));

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    return PLACES.stream().flatMap(place -> step(set, place).stream());
  }

  private static Optional<Step> step(DeclaredSet set, List<String> place) {
    Container mongod = set.mongod();
    String[] path = Stream.concat(place.stream(), Stream.of("exec")).toArray(String[]::new);
    return ShellOfMongo.missing(
            Fields.texts(Json.at(mongod.tree(), path), "command"), mongod.image())
        .map(shell ->
            Step.of(
                set.item(),
                new Edit.Remove(at(mongod, place)),
                "mongod without its %s that calls %s".formatted(place.getLast(), shell),
                "image %s has no %s, so it always fails".formatted(mongod.image(), shell)));
  }

  /** The path of the entry; that of {@code lifecycle} if the hook is all that it has. */
  private static JsonPointer at(Container mongod, List<String> place) {
    JsonPointer at = mongod.at();
    boolean alone = place.size() > 1 && mongod.tree().path(place.getFirst()).size() == 1;
    for (String name : alone ? place.subList(0, 1) : place) {
      at = at.appendProperty(name);
    }
    return at;
  }
}
