package io.setkeeper.restore.common;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.UserSnapshot;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.status.StatusReader;
import java.util.Comparator;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The users of a running original. The restoring container needs them to see what was revoked,
 * because the archive lags, and may have stopped.
 */
public record RunningUsers(MongoDeployment deployment) {
  /** Linux limits a variable to 128 KiB. This is enough for about 2,000 users with a role each. */
  private static final int LONGEST = 96 * 1024;

  /** Asks the members, and takes the one that is furthest ahead; empty if none lists its users. */
  public static Optional<UserSnapshot> read(StatusReader members) {
    return members.snapshot().pods().stream()
        .flatMap(pod -> members.send(pod, Mongods::userSnapshot).stream())
        .max(Comparator.comparing(UserSnapshot::at));
  }

  /** Gives a snapshot to a restoring container. */
  public static void pass(UserSnapshot users, JsonNode container) {
    String text = users.text();
    if (text.length() <= LONGEST) {
      PodEditor.env(container).put(PodEditor.variable(RestoreProtocol.RUNNING_USERS, text));
    }
  }

  /** Gives the users to the restoring container, if the object is a restored StatefulSet. */
  void addTo(ObjectNode object) {
    for (MongoSet set : deployment.replicaSets()) {
      if (Json.text(object, "kind").equals("StatefulSet")
          && Json.name(object).equals(set.name())
          && set.requiresAuth()) {
        PodTemplate.of(object).initContainers().stream()
            .filter(it -> it.name().equals(RestoringContainer.NAME))
            .forEach(container -> read(set).ifPresent(it -> pass(it, container.tree())));
      }
    }
  }

  /** A restore must work when no member can be reached. */
  private Optional<UserSnapshot> read(MongoSet set) {
    try (StatusReader members = StatusReader.open(deployment.open(set))) {
      var _ = members.read();
      return read(members);
    } catch (CommandException | ApiException unreachable) {
      return Optional.empty();
    }
  }
}
