package io.setkeeper.operations.security.auth;

import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.AuthTransition;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ExternalServiceCheck;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.cluster.LockstepProcedure;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The operation that enables or disables authentication in a replica set or a sharded cluster. */
public final class AuthOperation {
  private AuthOperation() {}

  public static Operation of(OperationTarget target, AuthRequest request) {
    return new Operation(() -> open(target, request));
  }

  private static SetProcedure open(OperationTarget target, AuthRequest request) {
    target.admit(
        OperationKind.AUTHENTICATION,
        request.target(AuthMode.OFF) == AuthMode.OFF ? "auth off" : "auth on");
    List<List<PodTemplate>> parts =
        target.statefulSets().stream().map(AuthClient::templateAndPods).toList();
    List<PodTemplate> present = parts.stream().flatMap(List::stream).toList();
    AuthSecret secret =
        new AuthSecret(
            target.kube(),
            target.set().namespace(),
            secretName(present, request.secret()).orElse(target.deployment().name() + "-auth"));
    // A name of the user's may be mistyped, so only the usual Secret is created.
    if (request.secret().isPresent() && secret.read().isEmpty()) {
      throw new BlockedException(AuthReason.NO_SECRET.with(secret.name()));
    }
    AuthMode strictest = Collections.max(parts.stream().map(AuthOperation::mode).toList());
    if (strictest == AuthMode.REQUIRED && request.target(AuthMode.REQUIRED) != AuthMode.REQUIRED) {
      target.statefulSets().forEach(it -> ExternalServiceCheck.requireNone(it.kube(), it.set()));
    }
    if (request.target(strictest) != AuthMode.OFF && parts.size() > 1 && needsUnknownKey(present)) {
      throw new BlockedException(AuthReason.OPTIONS_ELSEWHERE.with());
    }
    return LockstepProcedure.of(
        target,
        it ->
            new AuthProcedure(
                new AuthClient(it), it.patches(), secret, request, request.target(strictest)));
  }

  /** Whether some pods lack a key that others have from somewhere else than a Secret. */
  private static boolean needsUnknownKey(List<PodTemplate> present) {
    return present.stream()
            .filter(it -> PodAuthentication.keyOf(it).isEmpty())
            .map(it -> PodAuthentication.modeOf(it) == AuthMode.OFF)
            .distinct()
            .count()
        > 1;
  }

  /** The mode of a set with this template and these pods. */
  static AuthMode mode(List<PodTemplate> present) {
    List<AuthMode> modes = present.stream().map(PodAuthentication::modeOf).toList();
    return AuthTransition.hasLostKey(modes.getFirst(), modes)
        ? AuthMode.REQUIRED
        : modes.getFirst();
  }

  /**
   * Members with the keys of two Secrets would refuse each other, so the one that is in use stays.
   */
  private static Optional<String> secretName(List<PodTemplate> present, Optional<String> wanted) {
    Optional<PodTemplate> withKey =
        present.stream().filter(pod -> PodAuthentication.modeOf(pod) != AuthMode.OFF).findFirst();
    Optional<String> used = withKey.flatMap(PodAuthentication::keyOf).map(SecretEntry::secret);
    if (withKey.isPresent() && wanted.isPresent() && !wanted.equals(used)) {
      throw new BlockedException(AuthReason.OTHER_KEY_IN_USE.with(wanted.get()));
    }
    return wanted.or(() -> used);
  }
}
