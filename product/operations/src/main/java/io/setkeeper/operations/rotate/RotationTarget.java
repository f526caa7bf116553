package io.setkeeper.operations.rotate;

import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Place;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.problem.Commands;
import java.util.Optional;
import java.util.function.Predicate;

/** The set whose secrets are replaced. */
public record RotationTarget(Kube kube, Place place, MongoSet set) {
  static final String WHEN_UNHEALTHY = "A rotation begins on a healthy set";

  String namespace() {
    return set.namespace();
  }

  /** The pod template, with mongod's config file if that is in a ConfigMap. */
  PodTemplate template() {
    Ref statefulSet = Ref.to(Kind.STATEFUL_SET, set.namespace(), set.name());
    return MongoSet.template(kube, kube.find(statefulSet).orElseThrow(set::gone));
  }

  SecretReaders otherReaders() {
    return new SecretReaders(set, kube.list(Kind.POD, set.namespace()));
  }

  /** The advice for the manifest of a changed Secret. */
  String kept(SecretEntry entry) {
    return "The entry %s of Secret %s has changed. If you keep its manifest, write the new content there, or the next apply brings the former one back: %s"
        .formatted(
            entry.key(),
            entry.secret(),
            new Commands(place, set.namespace()).secret(entry.secret(), entry.key()));
  }

  /**
   * Whether a secret is to be replaced. One of the user's own is the aim. Otherwise, the aim is any
   * other than the present one, or the end of a rotation that has begun.
   */
  static Predicate<String> isDue(Optional<String> wanted, boolean hasBegun, String present) {
    if (wanted.isPresent()) {
      return secret -> !secret.equals(wanted.get());
    }
    return hasBegun ? _ -> false : present::equals;
  }

  /**
   * Refuses to begin a rotation on a set that is not healthy. One that has begun may be the reason,
   * and goes on.
   *
   * @param remedy what to do about it
   */
  void checkHealthy(ObservedSet now, boolean hasBegun, String remedy) {
    if (!hasBegun && !now.status().healthy()) {
      throw Refusal.notHealthy(
          "%s is not healthy: %s".formatted(set.setName(), now.status().obstacle()), remedy);
    }
  }

  /** Refuses the stand-in. */
  static void checkReal(ObservedSet now) {
    if (now.status().mongodb().standIn()) {
      throw new Refusal(
          "The sandbox runs the stand-in, which has neither logins nor TLS",
          "Use a set with a real mongod: setkeeper up --mongod 7.0");
    }
  }
}
