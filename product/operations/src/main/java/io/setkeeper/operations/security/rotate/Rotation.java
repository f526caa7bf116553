package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.sharding.ClusterPlanReason;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ClusterReason;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.Optional;
import java.util.function.Function;

/**
 * The rotation of a secret that a replica set, or all parts of a sharded cluster, have in common.
 * It finds the secret, and opens the {@link RotationProcedure}.
 *
 * @param template that of the replica set, or of the config servers
 */
public record Rotation(OperationTarget target, PodTemplate template) {

  /**
   * Rotates the key with which the members authenticate to each other.
   *
   * @param key a key file with the new key; empty for a random one
   */
  public static Operation ofKeyFile(OperationTarget target, Optional<SecretInput> key) {
    return new Operation(() -> {
      target.admit(OperationKind.KEY_ROTATION, "rotate key-file");
      Optional<String> wanted = key.map(SecretInput::asKey);
      return new Rotation(target, target.template()).toKey(wanted);
    });
  }

  /**
   * Rotates the password of the sidecars' user.
   *
   * @param password the new one; empty for a random one
   */
  public static Operation ofPassword(OperationTarget target, Optional<SecretInput> password) {
    return new Operation(() -> {
      target.admit(OperationKind.PASSWORD_ROTATION, "rotate password");
      Optional<String> wanted = password.map(SecretInput::asPassword);
      return new Rotation(target, target.template()).toPassword(wanted);
    });
  }

  private SetProcedure toKey(Optional<String> wanted) {
    KeyFileEntry file = keyFile(template);
    requireShared(this::keyFile, true);
    MongodAccess given = new MongodAccess(Optional.empty(), target.access().tls());
    return procedure(
        members(given, Optional.of(file)), new KeyRotator(file, wanted, target.patches()));
  }

  private SetProcedure toPassword(Optional<String> wanted) {
    PasswordEntry password = PasswordEntry.of(target.kube(), target.set().namespace(), template);
    requireShared(it -> PasswordEntry.of(password.kube(), password.namespace(), it), false);
    MongodAccess own = target.access();
    // The sidecars' own user gets another password meanwhile.
    MongodAccess given =
        new MongodAccess(
            own.credentials().filter(it -> !it.user().equals(password.user())), own.tls());
    RotationMembers members = members(given, keyFileInsteadOf(given));
    return procedure(
        members, new PasswordRotator(password, wanted, members, target.patches(), target.clock()));
  }

  private RotationMembers members(MongodAccess given, Optional<KeyFileEntry> keyFile) {
    return new RotationClient(
        target, MemberTlsCredentials.of(target, template, given), keyFile, _ -> false);
  }

  public RotationProcedure<?, ?> procedure(RotationMembers members, Rotator<?, ?> rotator) {
    return new RotationProcedure<>(target, template, members, rotator);
  }

  /**
   * The key file, if the rotation authenticates with it. The users of a sharded cluster can't
   * authenticate to its shards.
   */
  public Optional<KeyFileEntry> keyFileInsteadOf(MongodAccess given) {
    return given.credentials().isEmpty() || target.isSharded()
        ? Optional.of(keyFile(template))
        : Optional.empty();
  }

  private KeyFileEntry keyFile(PodTemplate pod) {
    return KeyFileEntry.of(target.kube(), target.set().namespace(), pod);
  }

  /**
   * Checks that all parts have the secret from one place.
   *
   * @param runtime finds it in a template
   * @param withRouters whether the routers have it, too
   * @throws BlockedException if not
   */
  public void requireShared(Function<PodTemplate, Object> runtime, boolean withRouters) {
    for (ShardedCluster.Part part : target.parts()) {
      if ((withRouters || part.role() != ClusterRole.ROUTER)
          && !placeIn(part, runtime).equals(runtime.apply(target.template()))) {
        throw new BlockedException(
            ClusterReason.OTHER_SECRET.with(part.name(), target.set().name()));
      }
    }
  }

  private Object placeIn(ShardedCluster.Part part, Function<PodTemplate, Object> runtime) {
    try {
      return runtime.apply(MongoSet.template(target.kube(), part.statefulSet()));
    } catch (BlockedException e) {
      throw new BlockedException(ClusterPlanReason.IN_PART.with(part.name(), e.blocked().why()));
    }
  }
}
