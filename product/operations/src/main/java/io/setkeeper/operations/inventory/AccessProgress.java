package io.setkeeper.operations.inventory;

import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.plan.TlsTransition;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.engine.TemplateChange;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.progress.ProgressReason;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.MongodSpec;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The progress of {@code tls} and {@code auth}. Only a rollout shows in which direction they go.
 * Pure.
 */
final class AccessProgress {
  private AccessProgress() {}

  /** The changes that a set shows. A part of a sharded cluster gets the cluster's command. */
  static Stream<OperationProgress> of(TemplateChange change) {
    Optional<String> cluster = change.set().view().cluster();
    return Stream.concat(tls(change).stream(), auth(change).stream())
        .map(it -> cluster.map(it::inCluster).orElse(it));
  }

  private static Optional<OperationProgress> tls(TemplateChange change) {
    return change
        .present(MongodSpec::tlsMode)
        .flatMap(mode ->
            change
                .former(MongodSpec::tlsMode)
                .map(former -> tls(former, mode))
                .or(() -> tlsAtRest(mode, change.set().view())));
  }

  private static Optional<OperationProgress> tlsAtRest(TlsMode mode, StatefulSetObject set) {
    return mode == TlsMode.ALLOW
        ? Optional.of(
            OperationProgress.of(
                    OperationKind.TLS,
                    ProgressReason.TLS_HALFWAY.with(),
                    steps(List.of(mode, TlsMode.PREFER)),
                    1,
                    false)
                .settled()
                .continuedBy("tls on")
                .noting(
                    ProgressReason.OR_TLS_OFF,
                    set.cluster().map("cluster/"::concat).orElse(set.name())))
        : Optional.empty();
  }

  private static OperationProgress tls(TlsMode former, TlsMode mode) {
    boolean isOn = mode.compareTo(former) > 0;
    TlsMode goal = isOn ? Collections.max(List.of(mode, TlsMode.PREFER)) : TlsMode.DISABLED;
    TlsMode start = isOn ? TlsMode.DISABLED : Collections.max(List.of(former, TlsMode.PREFER));
    List<TlsMode> way =
        TlsTransition.steps(TlsUse.of(start), goal).stream().map(TlsUse::mode).toList();
    OperationProgress progress =
        OperationProgress.of(
            OperationKind.TLS,
            (isOn ? ProgressReason.TLS_ON : ProgressReason.TLS_OFF).with(),
            steps(way),
            way.indexOf(mode),
            true);
    if (mode == goal) {
      return progress;
    }
    return mode == TlsMode.PREFER
        ? progress.continuedBy("tls off").noting(ProgressReason.UNLESS_FOR_CLIENTS)
        : progress.continuedBy(isOn ? "tls on" : "tls off");
  }

  private static List<StepReason> steps(List<TlsMode> modes) {
    return modes.stream().map(ProgressReason.PODS_WITH_TLS::with).toList();
  }

  private static Optional<OperationProgress> auth(TemplateChange change) {
    AuthMode mode = change.present(MongodSpec::authMode).orElse(AuthMode.OFF);
    Optional<AuthMode> former = change.former(MongodSpec::authMode);
    boolean isHalfway = mode == AuthMode.TRANSITION;
    if (former.isEmpty() && !isHalfway) {
      return Optional.empty();
    }
    boolean isOn = former.filter(it -> it.compareTo(mode) > 0).isEmpty();
    ProgressReason direction = isOn ? ProgressReason.AUTH_ON : ProgressReason.AUTH_OFF;
    OperationProgress progress =
        OperationProgress.of(
            OperationKind.AUTHENTICATION,
            (former.isEmpty() ? ProgressReason.AUTH_HALFWAY : direction).with(),
            List.of(
                ProgressReason.PODS_ACCEPT_AUTH.with(),
                (isOn ? ProgressReason.PODS_REQUIRE_AUTH : ProgressReason.PODS_WITHOUT_AUTH)
                    .with()),
            isHalfway && former.isPresent() ? 0 : 1,
            former.isPresent());
    if (former.isEmpty()) {
      progress = progress.settled();
    }
    if (!isHalfway) {
      return Optional.of(progress);
    }
    return Optional.of(
        isOn
            ? progress.continuedBy("auth on", "--require").noting(ProgressReason.CLIENTS_FIRST)
            : progress.continuedBy("auth off").noting(ProgressReason.UNLESS_FOR_CLIENTS));
  }
}
